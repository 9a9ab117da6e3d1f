/** Rust programs under the shim. All tests are in one file, so that each fixture is compiled once. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { RunOutcome } from "@gossip-glomers/engine";
import { SharedCore } from "@gossip-glomers/host/process/shared-core";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { canPin, expectSharedCore, LONG_RUN } from "@gossip-glomers/host/testing/expect-shared-core";
import { describeEnd, readReports } from "@gossip-glomers/host/testing/outcomes";
import { listStalledLines } from "@gossip-glomers/host/testing/stalled-lines";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { traceLine } from "@gossip-glomers/trace";
import { beforeAll, describe, expect, test } from "vitest";
import type { RustProgram } from "../src/program.ts";
import { buildCrates, canTestRust, compileFixture, load, type Run, runWithBudget } from "./run-rust.ts";

const BUILD_TIMEOUT_MS = 600_000;

/** Sends requests so quickly that another request overtakes most paused handlers. */
const BUSY = "--concurrency 4 --rate 300 --time-limit 3 --preempt 5 --availability total";
const FAULTY = "--node-count 3 --rate 100 --preempt 5 --faults kill,pause,clock --nemesis-interval 0.2";

/** Pairs each variant of `unsupported.rs` with its description in the report. */
const UNSUPPORTED_CALLS: readonly (readonly [variant: string, action: string])[] = [
  ["file", "writes to the file log.txt"],
  ["file-in-c", "writes to the file log.txt"],
  ["folder", "changes files"],
  ["data", "uses its data directory"],
  ["urandom", "opens /dev/urandom"],
  ["dev-stdin", "opens /dev/stdin"],
  ["copy", "polls, copies or closes a standard stream"],
  ["socket", "opens a socket"],
  ["process", "starts a process"],
  ["alarm", "makes Linux's system call 37"],
  ["spin", "loops without any call"],
];

const createDirectory = useTempDirectories();

function listTrace({ events }: RunOutcome): string[] {
  return events.map(traceLine);
}

/** Tries several seeds. Preemption sites vary by compiler, so no single seed always finds a race. */
async function findFailure(run: Run): Promise<string> {
  for (let seed = 1; seed <= 20; seed++) {
    const end = describeEnd(await run(BUSY, seed));
    if (end !== "valid") return end;
  }
  return "valid";
}

function expectUnsupported(outcome: RunOutcome, reason: string): void {
  expect(outcome).toMatchObject({ realTimeNeed: { cause: "lack", reason: expect.stringContaining(reason) } });
}

/** Leaves out the id of a thread, which a panic prints. */
function normalizeLog(lines: readonly string[]): string[] {
  return lines.filter((line) => line !== "").map((line) => line.replace(/ \(\d+\)/, ""));
}

describe.runIf(canTestRust)("a Rust program", () => {
  let threads: RustProgram;

  beforeAll(async () => {
    threads = await compileFixture("threads", createDirectory().path);
  }, BUILD_TIMEOUT_MS);

  test.each([
    ["reader-sleeps", ["stood at thread::sleep(HOUR);"]],
    ["main-loop-sleeps", ["stood at thread::sleep(2 * HOUR);"]],
    ["worker-sleeps", []],
  ])("names the line of a thread only if that holds up the messages (%s)", async (variant, expected) => {
    const flags = "--rate 10 --time-limit 4 --preempt 0";
    const recorder = new Recorder();
    await load(threads, "stall", variant)(flags, 1, recorder);
    expect(listStalledLines(recorder, threads.root)).toEqual(expected);
  });

  describe("with std's threads", () => {
    test("sees an ordinary machine, whose time is virtual", async () => {
      const outcome = await load(threads, "probe", "")();
      expect(describeEnd(outcome)).toBe("valid");
      expect(readReports(outcome)).toMatchObject({
        sleep: "30",
        condvar: "20",
        timestamps: "100",
        destructor: "ran",
        panic: "true",
        panicking: "false, false",
        zeroed: "true",
        grown: "124999750000",
        processors: "8",
        variables: '["TZ", "GLOMERS_DATA_DIR"]',
        text: "é\t🦀",
        raw: "written",
      });
    });

    test.runIf(canPin)("shares one core with the simulator during a long run", async () => {
      await expectSharedCore(SharedCore.prototype, () => load(threads, "probe", "")(LONG_RUN));
    });

    test("has the same trace for a seed, after other runs and under another fork server", async () => {
      const used = load(threads, "probe", "");
      const other = await used(FAULTY, 2);
      const first = await used(FAULTY, 1);
      expect(listTrace(await load(threads, "probe", "")(FAULTY, 1))).toEqual(listTrace(first));
      expect(readReports(other).order).not.toBe(readReports(first).order);
    });

    test("has other random numbers, other addresses and another process id in each node", async () => {
      const outcome = await load(threads, "probe", "")("--node-count 2");
      expect(readReports(outcome, "n0").order).not.toBe(readReports(outcome, "n1").order);
      expect(readReports(outcome, "n0").address).not.toBe(readReports(outcome, "n1").address);
      expect(readReports(outcome, "n0").pid).not.toBe(readReports(outcome, "n1").pid);
    });

    test("tells whether the program has read the wall clock", async () => {
      expect(await load(threads, "probe", "")()).toMatchObject({ judged: { wallClockDay: "2031-06-26" } });
      const withoutReading = await load(threads, "race", "one-section")();
      expect(withoutReading).toMatchObject({ judged: { wallClockDay: undefined } });
    });

    test("keeps only two servers between runs, to fork and to describe, also after kills", async () => {
      await load(threads, "race", "one-section", "counted")(FAULTY);
      const countProcesses = (): number =>
        execFileSync("ps", ["-A", "-ww", "-o", "args="], { encoding: "utf8" })
          .split("\n")
          .filter((line) => line.startsWith(threads.executable) && line.endsWith("counted")).length;
      await expect.poll(countProcesses).toBe(2);
    });
  });

  describe("whose threads are paused", () => {
    test.each([
      ["two-sections", "duplicate-id"],
      ["read-then-write", "duplicate-id"],
      ["load-then-store", "duplicate-id"],
      ["either-order", "blocked-handler"],
    ])("fails if it has a race (%s), and passes without pauses", async (variant, finding) => {
      const run = load(threads, "race", variant);
      expect(await findFailure(run)).toContain(finding);
      expect(describeEnd(await run(`${BUSY} --preempt 0`))).toBe("valid");
    });

    test.each(["one-section", "one-order"])("passes if it has none (%s)", async (variant) => {
      const outcome = await load(threads, "race", variant)(BUSY);
      expect(describeEnd(outcome)).toBe("valid");
      expect(outcome.events.some(({ kind }) => kind === "preempt")).toBe(true);
    });
  });

  test.each([
    "return",
    "exit",
    "_exit",
    "panic",
    "abort",
    "overflow",
    "overflow-in-thread",
    "sigterm",
    "sigill",
  ])("ends as a real process does (%s)", async (variant) => {
    const script = 'ulimit -c 0; exec "$@"';
    const real = spawnSync("/bin/sh", ["-c", script, "sh", threads.executable, "end", variant], {
      env: {},
      encoding: "utf8",
    });
    const { events } = await load(threads, "end", variant)();
    const fault = events.find((event) => event.kind === "fault")?.fault;
    expect(fault).toMatchObject({ fault: "exited", code: real.status, signal: real.signal });
    const log = events.flatMap((event) => (event.kind === "log" ? [event.line] : []));
    expect(normalizeLog(log)).toEqual(normalizeLog(real.stderr.split("\n")));
  });

  test.each(["clock", "yield", "sleep", "round", "lock", "atomic", "channel", "allocation"])(
    "passes without a warning beside a loop that only waits (%s)",
    async (variant) => {
      const outcome = await load(threads, "loop", variant)("--rate 20");
      expect(outcome).toMatchObject({ judged: { valid: true, findings: [] } });
    },
  );

  test("repeats its trace with a paused loop that only waits, also under another fork server", async () => {
    const run = (): Promise<RunOutcome> => load(threads, "loop", "channel")("--rate 50 --preempt 5");
    expect(listTrace(await run())).toEqual(listTrace(await run()));
  });

  test.each(["handoff", "rounds"])(
    "passes with a warning beside a loop that may work (%s)",
    async (variant) => {
      const outcome = await runWithBudget(threads, "loop", variant);
      expect(outcome).toMatchObject({ judged: { valid: true } });
      expect(listTrace(outcome).join()).toContain("polls at full speed");
    },
  );

  test.each(["work-in-static", "work-on-heap"])("is not slowed while it computes (%s)", async (variant) => {
    const outcome = await load(threads, "loop", variant)("--rate 20");
    expect(outcome).toMatchObject({ judged: { valid: true, findings: [] } });
    expect(readReports(outcome).elapsed).toBe("0");
  });

  describe("needs real time, and is not blamed,", () => {
    test.each(UNSUPPORTED_CALLS)(
      "for an unsupported call, which is named with its line and has no effect (%s)",
      async (variant, action) => {
        const lines = threads.sources.get(join(threads.root, "unsupported.rs"))?.text.split("\n") ?? [];
        const line = 1 + lines.findIndex((text) => text.includes(`"${variant}" =>`));
        expectUnsupported(
          await load(threads, "unsupported", variant)(),
          `${action} at unsupported.rs:${line}, which cannot work`,
        );
        expect(existsSync(join(threads.directory, "log.txt"))).toBe(false);
      },
    );

    test.each([
      ["timerfd", "uses a timer of the kernel"],
      ["kernel", "waits in native code"],
      ["rdtsc", "crashed in native code"],
    ])("if it bypasses the shim (%s)", async (variant, reason) => {
      expectUnsupported(await load(threads, "unsupported", variant)(), reason);
    });

    test("if a spinning thread makes virtual time slower than real time", async () => {
      const reason = expect.stringContaining("n0 polls at full speed at loops.rs:");
      const outcome = await runWithBudget(threads, "loop", "text");
      expect(outcome).toMatchObject({ isNodesFault: false, realTimeNeed: { cause: "budget", reason } });
    });

    test("for a timeout while its work is slowed as if it polled", async () => {
      expectUnsupported(await load(threads, "loop", "work")(), "polls at full speed at loops.rs:");
    });

    test.each([
      ["ends", "race", "one-section"],
      ["spins", "unsupported", "spin"],
    ])("if the shim does not load, and the program %s", async (_behaviour, ...args) => {
      const program = { ...threads, shim: join(threads.root, "missing.so") };
      expectUnsupported(await load(program, ...args)(), "cannot run in virtual time");
    });
  });

  describe("on tokio, crossbeam, parking_lot, rand and uuid", () => {
    let crates: RustProgram;

    beforeAll(async () => {
      crates = await buildCrates(createDirectory().path);
    }, BUILD_TIMEOUT_MS);

    test.each(["current-thread", "multi-thread", "pool"])(
      "passes with pauses and faults, and repeats its trace (%s)",
      async (runtime) => {
        const run = load(crates, runtime);
        expect(describeEnd(await run(`${BUSY} --time-limit 1`))).toBe("valid");
        const outcome = await run(FAULTY);
        expect(outcome).toMatchObject({ judged: { valid: true } });
        expect(listTrace(await load(crates, runtime)(FAULTY))).toEqual(listTrace(outcome));
      },
    );
  });
});
