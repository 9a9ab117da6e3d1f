/** If a failure has no proven cause, `challenges` and `test` shrink it and show the whole shrunk run. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { parseTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { readTitle } from "@gossip-glomers/report/html";
import { describeShrunkRun } from "@gossip-glomers/report/terminal";
import { explainFailure } from "@gossip-glomers/runner/explain/explain-failure";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { readTrace } from "@gossip-glomers/trace/store";
import { afterAll, expect, test, vi } from "vitest";
import { SHRINKING } from "../../src/print/progress.ts";
import { COUNTER, PROGRAM } from "../utils/automatic-shrinking.ts";
import {
  createTempDirectory,
  fixture,
  glomers,
  glomersAtHeight,
  glomersInterruptedAt,
} from "../utils/glomers.ts";
import { expectShown } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

const latest = (...path: readonly string[]): string => join(directory.path, "store", "latest", ...path);

test.each([[["test", ...COUNTER]], ...includeIfNightly([["challenges", "4", ...PROGRAM]])])(
  "%j shows the two adds that conflict, and keeps the original run",
  async (args) => {
    const { code, out } = await glomersAtHeight(10, directory.path, ...args);
    expect(code).toBe(1);
    const { header } = readTrace(latest("shrunk"));
    expect(header.nodes).toHaveLength(2);
    expect(out).toContain(describeShrunkRun({ header }));
    const deltas = [...out.matchAll(/\bn\d .*?\badd (\d+)/g)].map(([, delta]) => delta);
    expect(deltas).toHaveLength(2);
    expect(new Set([...deltas, "0"]).size).toBe(3);
    expect(out.match(/"state": stamp 1,/g)).toHaveLength(2);
    expect(out).not.toMatch(/^Again .*--at/m);

    const [, headline = "no headline"] = /^(?:✗ 4|INVALID) +(.*)$/m.exec(out) ?? [];
    // The report is taller than the terminal, so the headline is repeated beneath it.
    expect(out.lastIndexOf(headline)).toBeGreaterThan(out.indexOf(headline));
    expect(readTitle(readFileSync(latest("page.html"), "utf8"))).toContain(headline);
    expect((await glomers(directory.path, "check", "store/latest")).out).toContain(headline);
    // `check` has written the page anew.
    expect(readFileSync(latest("page.html"), "utf8")).toContain(describeShrunkRun({ header }));
    expect((await glomers(directory.path, "check", "store/latest/shrunk")).out).toContain(
      `INVALID  ${headline}`,
    );
  },
);

test.each([[["challenges", "4", ...PROGRAM]], ...includeIfNightly([["test", ...COUNTER]])])(
  "Ctrl-C while %j shrinks is an interruption, and still explains and stores the original run",
  async (args) => {
    const { code, out } = await glomersInterruptedAt(SHRINKING, directory.path, ...args);
    expect(code).toBe(130);
    const checked = await glomers(directory.path, "check", "store/latest", "--json");
    expectShown(out, JSON.parse(checked.out).findings, "wrong-total");
    expect(existsSync(latest("page.html"))).toBe(true);
    expect(existsSync(latest("shrunk"))).toBe(false);
    expect(checked.code).toBe(1);
  },
);

test("a failure with a proven cause is not shrunk", async () => {
  const args = [
    "-w",
    "broadcast",
    "--module",
    fixture("send-once.mjs"),
    "--nemesis",
    "partition",
    "--seed",
    "1",
  ];
  const load = ["--node-count", "2", "--time-limit", "4", "--nemesis-interval", "1"];
  const { code } = await glomers(directory.path, "test", ...args, ...load);
  expect(code).toBe(1);
  expect(existsSync(latest("shrunk"))).toBe(false);
});

test("an interruption, such as a save under --watch, ends the shrinking and stores nothing", async () => {
  const options = parseTestArguments(COUNTER);
  const subject = await resolveSubject(options.subject, directory.path);
  const found = await runTest(createBuiltInTest(subject, options, 1));
  const empty = createTempDirectory();
  const controller = new AbortController();
  const repeat = vi.spyOn(Trials.prototype, "repeat");
  let filesAtStart: readonly string[] = [];
  function onStart(): void {
    filesAtStart = readdirSync(empty.path);
    setImmediate(() => controller.abort());
  }
  const { shrunk } = await explainFailure(found, {
    signal: controller.signal,
    store: () => ({ folder: empty.path }),
    smallRun: { version: "0", onStart },
  });
  expect(shrunk).toBeNull();
  expect(controller.signal.aborted).toBe(true);
  expect(repeat).toHaveBeenCalledOnce();
  expect(readdirSync(empty.path)).toEqual(filesAtStart);
  empty.remove();
});
