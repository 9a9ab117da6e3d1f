/** The commands, with the Go programs of the package `guests`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { parseTrace } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { glomers, useTempDirectories } from "./glomers.ts";

const FIXTURES = join(import.meta.dirname, "../../guests/test/fixtures");
const FOLDER = join(FIXTURES, "go-node");
const PROGRAM = join(FIXTURES, "go-races");
const TEST = ["-w", "unique-ids", "--module", FOLDER, "--node-count", "1", "--time-limit", "2"];
const QUIET = "--node-count 1 --rate 1 --time-limit 7";

const createDirectory = useTempDirectories();

/** Returns the number of the line that is marked `// at: name`. */
function findLine(file: string, name: string): number {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.findIndex((line) => line.endsWith(`// at: ${name}`)) + 1;
}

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
      PROGRAM,
      "--seeds",
      "3",
      "--time-limit",
      "3",
      "--budget",
      "0",
    ];
    const { code, out } = await glomers(createDirectory().path, "sweep", ...args, "--", "missing-lock");
    expect(code).toBe(1);
    expect(out).toContain(
      `Data race on s.next: two goroutines write it at faulty.go:${findLine(join(PROGRAM, "faulty.go"), "unlocked-increment")}.`,
    );
    expect(out).toMatch(/--preempt \d+/);
  });

  test(
    "is reported with the author's line after a panic, and its trace has no absolute path",
    async () => {
      const directory = createDirectory();
      const { code, out } = await glomers(directory.path, "test", ...TEST, "--", "panic");
      expect(code).toBe(exitCode.crashed);
      expect(out).toContain("assignment to entry in nil map");
      expect(out).toContain(`main.go:${findLine(join(FOLDER, "main.go"), "panic")}`);
      const trace = directory.readCurrentRun("trace.jsonl");
      expect(trace).toContain("goroutine ");
      expect(trace).not.toMatch(/"\\t\//);
      expect(trace).not.toContain(FOLDER);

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
      expect([code, out]).toEqual([exitCode.badArguments, ""]);
      expect(err).toContain("undefined: missing");
    },
    GO_BUILD_TIMEOUT_MS,
  );
});
