/** Tests the CLI commands on the fixtures from `languages/go`. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { describeExecution, describeFact } from "@gossip-glomers/report/terminal";
import { type LineFact, parseTrace } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { BUILD_NOTICE } from "../../src/program/show-build.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories } from "../utils/glomers.ts";
import { testAndCheck } from "../utils/go-programs.ts";
import { listReportedRuns, verifyPrintedReports } from "../utils/verify-printed-reports.ts";
import { ANY_NUMBER, ANY_PHRASE, ANY_TIME, ANY_WORD, toPattern } from "../utils/wording.ts";

const FOLDER = join(GO_FIXTURES, "go-node");
const PROGRAM = join(GO_FIXTURES, "go-races");
const TEST = ["-w", "unique-ids", "--module", FOLDER, "--node-count", "1", "--time-limit", "2"];
const QUIET = "--node-count 1 --rate 1 --time-limit 7";

const NO_REPLY = `return ▲ ${describeFact({ kind: "no-reply" })}`;

/** The title of a handler's listing, up to the id of its message. */
const HANDLER = describeExecution({ node: "n0", message: ANY_NUMBER, at: 0 }, null);

/** The title of a timer's listing. Its time depends on preemptions, which differ between releases of Go. */
const TIMER = describeExecution({ node: "n0", message: null, at: ANY_TIME }, null);

const createDirectory = useTempDirectories();

/** Returns the number of the line that is marked `// at: name`. */
function findLine(file: string, name: string): number {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.findIndex((line) => line.endsWith(`// at: ${name}`)) + 1;
}

verifyPrintedReports();

describe.skipIf(!hasGo)("a Go program in virtual time", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  test("is preempted by default, and the stored trace says so", async () => {
    const directory = createDirectory();
    const args = ["-w", "unique-ids", "--module", PROGRAM, ...QUIET.split(" "), "--seed", "1", "--", "mutex"];
    expect((await glomers(directory.path, "test", ...args)).code).toBe(0);
    const { header, events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
    expect(header.options.preempt).toBe(20);
    expect(events.some(({ kind }) => kind === "preempt")).toBe(true);
  });

  test("shows its race in a sweep without any option for it", async () => {
    const args = [
      "-w",
      "unique-ids",
      "--module",
      "go-races",
      "--store",
      createDirectory().path,
      "--seeds",
      "3",
      "--time-limit",
      "3",
      "--budget",
      "0",
    ];
    const { code, out } = await glomers(GO_FIXTURES, "sweep", ...args, "--", "missing-lock");
    expect(code).toBe(1);
    const line = `go-races/faulty.go:${findLine(join(PROGRAM, "faulty.go"), "unlocked-increment")}`;
    const race = { expression: "s.next", writeLine: line, otherLine: line, otherKind: "write" } as const;
    expect(out).toMatch(toPattern(phrase("data-race", race)));
    expect(out).toMatch(/--preempt \d+/);
  });

  async function testFromAbove(
    variant: string,
    timeLimit = "1",
    workload = "unique-ids",
    ...flags: string[]
  ): Promise<string> {
    const args = [
      "-w",
      workload,
      "--module",
      "go-node",
      "--node-count",
      "1",
      "--time-limit",
      timeLimit,
      "--seed",
      "1",
      ...flags,
    ];
    const { out } = await glomers(
      GO_FIXTURES,
      "test",
      ...args,
      "--store",
      createDirectory().path,
      "--",
      variant,
    );
    return out.replace(/\s+/g, " ");
  }

  test("shows what its failed handler did, with facts, and names its line and not that of a helper", async () => {
    const out = await testFromAbove("slips");
    expect(out).toContain(`go-node/slips.go:${findLine(join(FOLDER, "slips.go"), "transmit")})`);
    const facts: readonly [note: string, fact: LineFact][] = [
      ["state = {NextID:0}", { kind: "not-decoded", name: "next_id" }],
      ["offset = 0", { kind: "assertion-fails", name: "step", actual: "float64", expected: "int" }],
      ["", { kind: "not-encoded", name: "serial" }],
    ];
    for (const [note, fact] of facts) expect(out).toMatch(toPattern(`${note} ▲ ${describeFact(fact)}`));
    expect(out).toMatch(/ignored error = "the disk is full" (?!▲)/);
    expect(out).not.toContain("maelstrom.Reply");
  });

  test("shows where a handler returned without a reply", async () => {
    const out = await testFromAbove("no-reply");
    expect(listReportedRuns()).not.toEqual([]);
    expect(out).toContain('sizes = {"queue":2}');
    expect(out).toContain(NO_REPLY);
    expect(out).toMatch(/\d+ "generate" \(client → node\)/);
  });

  // A client of echo leaves after a timeout, and one of unique-ids stays.
  test.each(["echo", ...includeIfNightly("unique-ids")])(
    "does not call a late reply missing in %s",
    async (workload) => {
      const out = await testFromAbove("late-reply", "12", workload, "--no-final-phase");
      expect(out).toContain(`▲ ${describeFact({ kind: "late-reply" })}`);
      // Remove the late-reply sentence first, because it may start with the same words as the missing-reply
      // sentence.
      const rest = out.replaceAll(render(phrase("step-no-reply", { node: "n0", isLate: true })), "");
      const claims = [
        describeFact({ kind: "no-reply" }),
        describeFact({ kind: "unanswered" }),
        phrase("step-no-reply", { node: "n0" }),
        phrase("sent-no-reply", { node: "n0", isLate: false }),
        phrase("rpc-not-answered", { type: ANY_WORD, to: ANY_WORD }),
        phrase("request-unanswered", { node: ANY_WORD, type: ANY_WORD, client: ANY_WORD }),
        phrase("never-replied", { node: ANY_WORD }),
        phrase("retries-never-answered", { type: ANY_WORD }),
      ];
      for (const claim of claims) expect(rest).not.toMatch(toPattern(claim));
    },
  );

  test("shows the pass of a loop that panics", async () => {
    const out = await testFromAbove("overrun");
    expect(out).toMatch(/index := offset \+ passes \/\/ index = 50 ▶ \S+ squares\[index\] = /);
    expect(out).not.toContain("index = 0");
  });

  test("shows how a goroutine that handles no message got from its Lock to its deadlock", async () => {
    const out = await testFromAbove("background-deadlock");
    const lockAt = (mark = ""): string => `${TIMER}, in skipUnlock ${mark} ${ANY_WORD} mu.Lock()`;
    expect(out).toMatch(toPattern(lockAt(), "continue", lockAt("▶")));
    // The goroutine wakes every 300 ms, so these are its first two ticks.
    const seconds = Array.from(out.matchAll(/([\d.]+) s, in skipUnlock/g), ([, time]) => Number(time));
    expect(seconds.slice(0, 2)).toEqual([expect.closeTo(0.3, 1), expect.closeTo(0.6, 1)]);
  });

  const BUSY = "-w unique-ids --concurrency 4 --rate 300 --time-limit 2 --preempt 10";

  test("shows both lines of a data race among those that ran", async () => {
    for (const report of await testAndCheck("go-races", "unlocked-read", BUSY)) {
      const start = report.search(toPattern(HANDLER));
      const listing = report.slice(start);
      expect(listing).toContain("// at: locked-append");
      expect(listing).toContain("// at: unlocked-len");
      const request = toPattern(
        phrase("step-requests", { client: ANY_WORD, node: "n0", request: ANY_PHRASE }),
      );
      const listIds = (text: string, source: string) =>
        [...text.matchAll(new RegExp(source, "g"))].map(([, id]) => id);
      const raced = listIds(report.slice(0, start), `${request.source}.*?message (\\d+)`);
      expect(listIds(listing, toPattern(HANDLER).source)).toEqual(raced);
    }
  });

  test("shows what its handler did if it cannot be set up", async () => {
    for (const report of await testAndCheck("go-node", "no-reply", "-w broadcast")) {
      expect(report).toMatch(toPattern(HANDLER, ": topology", NO_REPLY));
    }
  });

  test("names a preemption once the run has passed without it", async () => {
    for (const report of await testAndCheck("go-races", "check-then-act", BUSY)) {
      expect(report).toMatch(toPattern(phrase("passes-without-preemption")));
    }
  });

  test(
    "is reported with the user's line after a panic, and its trace has no absolute path",
    async () => {
      const directory = createDirectory();
      const { code, out } = await glomers(directory.path, "test", ...TEST, "--", "panic");
      expect(code).toBe(exitCode.crashed);
      expect(out).toContain("assignment to entry in nil map");
      expect(out).toContain(`main.go:${findLine(join(FOLDER, "main.go"), "panic")}`);
      const trace = directory.readCurrentRun("trace.jsonl");
      expect(trace).toContain("goroutine ");
      expect(trace).not.toMatch(/"\\t\//);
      expect(trace).not.toContain(`"${FOLDER}`);
      expect(out).toMatch(toPattern(HANDLER, "counts[request.Src]++"));

      const { err } = await glomers(directory.path, "debug", "store/latest");
      expect(err).toContain("--log-stderr");
      expect(err).not.toContain("--inspect-brk");
    },
    GO_BUILD_TIMEOUT_MS,
  );

  test(
    "is a bad argument to challenges if it does not compile",
    async () => {
      const { path } = createDirectory();
      writeFileSync(join(path, "main.go"), "package main\n\nfunc main() { missing() }\n");
      const { code, out, err } = await glomers(path, "challenges", "1", "--module", ".");
      expect([code, out]).toEqual([exitCode.badArguments, "Program  --module .\n"]);
      // A build that takes long also prints its progress.
      const errors = err.replaceAll(new RegExp(`^${BUILD_NOTICE}.*\\n`, "gm"), "");
      expect(errors).toMatch(/^main\.go:3:15: undefined: missing\n +3 \| func main/);
    },
    GO_BUILD_TIMEOUT_MS,
  );
});
