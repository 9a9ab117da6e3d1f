/** Go programs in virtual time that need a build of their own, a long run, or a limit on real time. */

import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { describe, expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, glomersInChild, useTempDirectories } from "../utils/glomers.ts";
import { testAndCheck } from "../utils/go-programs.ts";
import { verifyPrintedReports } from "../utils/verify-printed-reports.ts";
import { ANY_NUMBER, ANY_PHRASE, ANY_TEXT, ANY_WORD, regex, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

verifyPrintedReports();

describe.skipIf(!hasGo)("a Go program in virtual time", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  test("fails a challenge for its wrong result, with its race beneath, or else for the race", async () => {
    const { path } = createDirectory();
    copyFileSync(fixture("racing_broadcast.go"), join(path, "main.go"));
    writeFileSync(join(path, "go.mod"), "module racing\n\ngo 1.21\n");
    // With this seed, the run that loses a value also has the race.
    const run = (mode: string) =>
      glomers(path, "challenges", "3c", "--module", ".", "--seed", "2", "--", mode);

    const lost = phrase("value-missing", {
      nodes: [ANY_WORD],
      nodeCount: ANY_NUMBER,
      value: ANY_WORD,
      absence: "never-received",
      isAcknowledged: true,
    });
    const lines = { expression: "values", writeLine: ANY_WORD, otherLine: ANY_TEXT };
    const races = [
      phrase("data-race", { ...lines, otherKind: "read" }),
      phrase("data-race", { ...lines, otherKind: "write" }),
      phrase("data-race", { ...lines, otherKind: "write", otherLine: lines.writeLine }),
    ];

    const losing = await run("once");
    expect(losing.out).toMatch(regex`(^|\n)✗ 3c +${lost}[^]*Also found: ${races}`);
    expect(losing.out).toMatch(/^ +main\.go:\d+: values = append\(values, value\)$/m);
    expect(losing.code).toBe(1);

    const racing = await run("resend");
    expect(racing.out).toMatch(regex`(^|\n)✗ 3c +${races}`);
    expect(racing.out).not.toContain("Also found");
    expect(racing.code).toBe(1);
  });

  test("keeps the cause of a lost value if the run without faults has only a race", async () => {
    const { path } = createDirectory();
    copyFileSync(fixture("racing_broadcast.go"), join(path, "main.go"));
    writeFileSync(join(path, "go.mod"), "module racing\n\ngo 1.21\n");
    const options = "-w broadcast --module . --node-count 3 --rate 500 --time-limit 3 --latency 2 --seed 1";
    const faults = ["--nemesis", "partition", "--nemesis-interval", "1"];
    const { out } = await glomers(path, "test", ...options.split(" "), ...faults, "--", "once");
    const checked = await glomers(path, "check", "store/latest");
    for (const report of [out, checked.out]) {
      expect(report).toMatch(toPattern(phrase("races-without-faults")));
      expect(/^▶ .*/m.exec(report)?.[0]).toMatch(toPattern(phrase("step-but-lost", { step: ANY_PHRASE })));
    }
  });

  test("is told that a dependency must not poll, and where it does", async () => {
    const { path } = createDirectory();
    mkdirSync(join(path, "lib"));
    const files = {
      "go.mod": "module node\ngo 1.19\nrequire lib v0.0.0\nreplace lib => ./lib\n",
      "main.go": 'package main\nimport "lib"\nfunc main() { lib.Wait() }\n',
      "lib/go.mod": "module lib\ngo 1.19\n",
      "lib/lib.go": "package lib\nvar Done bool\n//go:noinline\nfunc Wait() { for !Done {} }\n",
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
    const args = ["test", "-w", "echo", "--module", "."];
    const { code, err } = await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, path, ...args);
    expect(err).toMatch(/at lib\.Wait.*only loops in the program's own module may poll/s);
    expect(code).toBe(exitCode.crashed);
  });

  test("shows the loop that drives a storm", async () => {
    const storm = regex`${phrase("message-storm", { count: ANY_NUMBER })}|${phrase("standstill-storm", { count: ANY_NUMBER })}`;
    for (const report of await testAndCheck("go-node", "storm", "-w unique-ids --time-limit 2")) {
      expect(report).toMatch(storm);
      expect(report.search(storm)).toBeLessThan(report.indexOf("Also found"));
      expect(report).toMatch(/stored\.\(int\).*▲ stored is float64, not int\./);
      expect(report.match(/▲/g)).toHaveLength(1);
    }
  });
});
