/** `glomers serve` stays open while runs are written, and its list and pages must follow every step. */

import {
  appendFileSync,
  cpSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { readJudgedRun } from "@gossip-glomers/engine/stored";
import { type RunSummary, readSummary } from "@gossip-glomers/report";
import { renderRunRows } from "@gossip-glomers/report/html";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { expect, onTestFinished, test } from "vitest";
import { createTestDirectory, fixture, glomers, spawnGlomers } from "../utils/glomers.ts";

const MAELSTROM_RUN = join(import.meta.dirname, "crashed-maelstrom-runs/no-gnuplot");

interface Served {
  readonly read: (path: string) => Promise<string>;
  /** Expects the list to contain just this run, and to agree with its page. Returns the page's summary. */
  readonly readOnlyRun: (name: string) => Promise<RunSummary>;
}

async function serve(directory: string, store: string): Promise<Served> {
  const cli = spawnGlomers(directory, ["serve", store, "--port", "0"]);
  onTestFinished(async () => {
    cli.kill("SIGINT");
    await cli.finished;
  });
  const [url] = /http:\S+/.exec(await cli.waitForOutput("Ctrl-C")) ?? [];

  async function read(path: string): Promise<string> {
    const response = await fetch(new URL(path, url));
    const text = await response.text();
    expect(response.status, text.slice(0, 200)).toBe(200);
    return text;
  }

  async function readOnlyRun(name: string): Promise<RunSummary> {
    const rows = await read(`/rows?check=${name}`);
    const summary = readSummary(await read(`/run/${name}/`));
    if (summary === null) throw new Error("the page has no summary");
    expect(rows).toBe(renderRunRows([{ name, status: summary }]));
    return summary;
  }

  return { read, readOnlyRun };
}

/** Creates an empty run folder, and points `store/current` to it. */
function startRun(directory: string, name: string): string {
  const run = join(directory, "store", name);
  mkdirSync(run, { recursive: true });
  symlinkSync(name, join(directory, "store/current"));
  return run;
}

/** Copies a file in two steps, and calls `onHalfWritten` between them. */
async function writeInHalves(from: string, to: string, onHalfWritten: () => Promise<unknown>): Promise<void> {
  const bytes = readFileSync(from);
  const half = Math.floor(bytes.length / 2);
  writeFileSync(to, bytes.subarray(0, half));
  await onHalfWritten();
  appendFileSync(to, bytes.subarray(half));
}

test("follows a run that Maelstrom writes: the log, the journal, the history and then the results", async () => {
  const { path } = createTestDirectory();
  const { read, readOnlyRun } = await serve(path, "store");
  expect(await read("/rows")).toBe(renderRunRows([]));

  const run = startRun(path, "echo/1");
  const expectRunning = async () => expect((await readOnlyRun("echo/1")).outcome).toBe("running");
  const log = readFileSync(join(MAELSTROM_RUN, "jepsen.log"), "utf8").split(/(?<=\n)/);
  const analysisLine = log.findIndex((line) => line.includes("Run complete"));
  for (const line of log.slice(0, analysisLine)) {
    appendFileSync(join(run, "jepsen.log"), line);
    await expectRunning();
  }
  mkdirSync(join(run, "net-journal"));
  const journal = [0, 1, 2, 3].map((index) => `net-journal/${index}.fressian`);
  for (const file of [...journal, "history.edn"]) {
    await writeInHalves(join(MAELSTROM_RUN, file), join(run, file), expectRunning);
    await expectRunning();
  }

  // The list must not keep what it made of half of the results.
  await writeInHalves(join(MAELSTROM_RUN, "results.edn"), join(run, "results.edn"), () =>
    read("/rows?check=echo/1"),
  );
  appendFileSync(join(run, "jepsen.log"), log.slice(analysisLine).join(""));
  const { summary } = JSON.parse((await glomers(path, "check", "--json", run)).out);
  expect(await readOnlyRun("echo/1")).toMatchObject({ outcome: "valid", headline: summary.headline });
});

test("stops calling a run running once Maelstrom has been silent for a while", async () => {
  const { path } = createTestDirectory();
  const log = join(startRun(path, "echo/1"), "jepsen.log");
  cpSync(join(MAELSTROM_RUN, "jepsen.log"), log);
  const { readOnlyRun } = await serve(path, "store");
  expect((await readOnlyRun("echo/1")).outcome).toBe("running");
  utimesSync(log, 0, 0);
  expect((await readOnlyRun("echo/1")).outcome).toBe("unknown");
});

test("follows a run that glomers writes, and then shrinks", async () => {
  const { path } = createTestDirectory();
  const settings = "-w kafka --node-count 1 --time-limit 3 --rate 100 --seed 2";
  await glomers(path, "test", "--module", fixture("polls-by-position.mjs"), ...settings.split(" "));
  const finished = join(path, "finished");
  renameSync(realpathSync(join(path, "store/latest")), finished);
  rmSync(join(path, "store"), { recursive: true });
  const finalSummary = readSummary(readFileSync(join(finished, "page.html"), "utf8"));

  const run = startRun(path, "kafka/1");
  const { readOnlyRun } = await serve(path, "store");
  const expectRunning = async () => expect((await readOnlyRun("kafka/1")).outcome).toBe("running");
  await writeInHalves(join(finished, "history.edn"), join(run, "history.edn"), expectRunning);
  await expectRunning();

  const laterFiles = ["shrunk", "page.html"].map((name) => join(finished, name));
  cpSync(finished, run, { recursive: true, filter: (file) => !laterFiles.includes(file) });
  const beforeShrinking = await readOnlyRun("kafka/1");
  expect(beforeShrinking.outcome).toBe("invalid");
  expect(beforeShrinking.headline).not.toBe(finalSummary?.headline);

  renameSync(join(finished, "shrunk"), join(run, "shrunk"));
  expect((await readOnlyRun("kafka/1")).headline).toBe(finalSummary?.headline);
  writePage(run, readJudgedRun(run, disk));
  expect((await readOnlyRun("kafka/1")).headline).toBe(finalSummary?.headline);
});

test("serves store/latest as a run with its usual name, and follows the link to the next run", async () => {
  const { path } = createTestDirectory();
  const latest = join(path, "store/latest");
  cpSync(join(MAELSTROM_RUNS, "echo"), join(path, "store/echo"), { recursive: true });
  symlinkSync("echo/012", latest);
  const { readOnlyRun } = await serve(path, "store/latest");
  expect((await readOnlyRun("echo/012")).outcome).toBe("valid");
  rmSync(latest);
  symlinkSync("echo/015", latest);
  expect((await readOnlyRun("echo/015")).outcome).toBe("invalid");
});
