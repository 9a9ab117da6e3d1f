/** The lines that reports cite for a Rust program, in an optimized build of a workspace. */

import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { readRecordedCode } from "@gossip-glomers/runner/store/code-file";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import { hasPlace, type SourceLocation } from "@gossip-glomers/trace";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createTempDirectory, fixture, glomers, type TempDirectory } from "../utils/glomers.ts";
import { isSupported, listSenders, locate } from "../utils/rust-programs.ts";
import { verifyPrintedReports } from "../utils/verify-printed-reports.ts";
import { expectShown, findPhrases, readFindings } from "../utils/wording.ts";

const SOURCES = {
  "src/main.rs": readFileSync(fixture("rust-reports/main.rs"), "utf8"),
  "wire/src/lib.rs": readFileSync(fixture("rust-reports/wire.rs"), "utf8"),
};

const describePackage = (name: string): string =>
  `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "2021"\n`;

const FEW_REQUESTS = ["--concurrency", "1", "--rate", "10", "--time-limit", "1"];
const CONTENTION = ["--concurrency", "4", "--rate", "300", "--time-limit", "5"];

verifyPrintedReports();

describe.runIf(isSupported)("a report on Rust", () => {
  let folder: TempDirectory;
  beforeAll(() => {
    folder = createTempDirectory();
    writeFiles(folder.path, {
      ...SOURCES,
      "Cargo.toml": `${describePackage("node")}[dependencies]\nwire = { path = "wire" }\n[workspace]\n`,
      "wire/Cargo.toml": describePackage("wire"),
    });
  });
  afterAll(() => folder.remove());

  async function run(mistake: string, load: readonly string[]) {
    const options = [
      "-w",
      "unique-ids",
      "--node-count",
      "1",
      "--availability",
      "total",
      "--seed",
      "2",
      ...load,
    ];
    const { code, out, err } = await glomers(folder.path, "test", ...options, "--module", ".", "--", mistake);
    return { code, text: (out + err).replace(/\s+/g, " ") };
  }

  it("names the sender in a closure of an async function and in a library crate, and not their helper", async () => {
    const { text } = await run("alike", FEW_REQUESTS);
    expect(text).toContain(locate("answers", SOURCES));
    expect(listSenders(folder.path)).toEqual([
      `init_ok ${locate("greets", SOURCES)}`,
      `generate_ok ${locate("answers", SOURCES)}`,
    ]);
  });

  it("cites no line for a message that a writer's thread has printed, and lists it where it was printed", async () => {
    await run("writer", FEW_REQUESTS);
    expect(listSenders(folder.path)).toEqual([`init_ok ${locate("greets", SOURCES)}`, "generate_ok none"]);
    const lines =
      readRecordedCode(join(folder.path, "store/latest"))?.executions.flatMap(({ lines }) => lines) ?? [];
    const senders = lines.filter(({ messages }) => messages.length > 0);
    expect(new Set(senders.map(hasPlace))).toEqual(new Set([true]));
  });

  it("lists for each request the lines that a main loop has executed for it, and no others", async () => {
    const { text } = await run("reuse", [...FEW_REQUESTS, "--preempt", "0"]);
    const labels = ["decides", "first-only", "reuses"];
    const toLabels = ({ file, line }: SourceLocation): string[] =>
      labels.filter((label) => locate(label, SOURCES) === `${file}:${line}`);
    const executions = readRecordedCode(join(folder.path, "store/latest"))?.executions ?? [];
    // Skip the start of the node, and `init`, which is message 0.
    const requests = executions.filter(({ message }) => message !== null && message > 0);
    const [first, ...later] = requests.map(({ lines }) => lines.flatMap(toLabels).join(" "));
    expect(first).toBe("decides first-only reuses");
    expect(new Set(later)).toEqual(new Set(["decides reuses"]));
    expect(text).toContain(basename(locate("decides", SOURCES)));
  });

  it("takes no stacks in a run that passes", async () => {
    expect(await run("gap", FEW_REQUESTS)).toMatchObject({ code: exitCode.valid });
    expect(listSenders(folder.path)).toEqual(["init_ok none", "generate_ok none"]);
  });

  it("names the line at which a thread was paused between two locks", { tags: "nightly" }, async () => {
    const { text } = await run("gap", CONTENTION);
    const findings = await readFindings(folder.path);
    const line = expect.toBeOneOf([locate("reads", SOURCES), locate("writes", SOURCES)]);
    expectShown(text, findings, "handler-overtaken", { line });
    // Source lines come from a repeat of the run. The repeat must reproduce the trace, including all pauses.
    expect(listSenders(folder.path)).toContain(`init_ok ${locate("greets", SOURCES)}`);
  });

  it("leads with a line of a deadlock, and lists the other", async () => {
    const { text } = await run("order", CONTENTION);
    const lines = [locate("second-next", SOURCES), locate("second-issued", SOURCES)];
    const wait = { on: "mutex", line: expect.toBeOneOf(lines) };
    expectShown(text, await readFindings(folder.path), "handler-blocked", wait);
    for (const line of lines) expect(text).toContain(basename(line));
    // The listing must reach the blocked line, although it is in the middle of a basic block.
    expect(text).toMatch(/<second-(next|issued)> \/\/ still waiting after [\d.]+ s ▲/);
    expect(text).not.toContain("goroutine");
  });

  it("leads with the main loop for which requests are queued, and not with a bystander", {
    tags: "nightly",
  }, async () => {
    const { text } = await run("timer", FEW_REQUESTS);
    const findings = await readFindings(folder.path);
    expectShown(text, findings, "handler-blocked", { on: "mutex", line: locate("main-loop", SOURCES) });
    const bystander = { on: "mutex", unit: "thread", count: 1, line: locate("bystander", SOURCES) };
    expectShown(text, findings, "goroutines-blocked", bystander);
  });

  it("does not blame the idle workers of a pool for a request that they have ignored", {
    tags: "nightly",
  }, async () => {
    const { code } = await run("pool", FEW_REQUESTS);
    expect(code).toBe(exitCode.invalid);
    const findings = await readFindings(folder.path);
    expect(findPhrases(findings, "handler-blocked")).toEqual([]);
    expect(findPhrases(findings, "goroutines-blocked")).toEqual([]);
  });

  it.each([
    ["panic", "panics"],
    ["file", "lacks"],
  ])("names the line of a %s", async (mistake, label) => {
    expect((await run(mistake, FEW_REQUESTS)).text).toContain(locate(label, SOURCES));
  });
});
