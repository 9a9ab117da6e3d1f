/** The checks for races and locks, on one Go program whose argument selects a bug or a correct variant. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { verifyFindings } from "@gossip-glomers/diagnostics/testing/proofs";
import { parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { listMisplacedReplies } from "@gossip-glomers/host/testing/misplaced-replies";
import { listStalledLines } from "@gossip-glomers/host/testing/stalled-lines";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { traceLine } from "@gossip-glomers/trace";
import { beforeAll, describe, expect, test } from "vitest";
import { buildGoProgram } from "../src/build/build.ts";
import { buildInstrumented } from "../src/build/build-instrumented.ts";
import { createInstrumenter } from "../src/instrumenter.ts";
import { loadProgram, type Program } from "../src/worker.ts";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "./toolchains/go.ts";

const PROGRAM = join(import.meta.dirname, "fixtures/go-races");
const STALLS = join(PROGRAM, "stalls");

/**
 * Sends a few hundred requests so quickly that another request overtakes most paused handlers. One seed is
 * therefore enough.
 */
const BUSY = "--node-count 1 --concurrency 4 --rate 300 --time-limit 2 --preempt 10";
/** Long enough for a client to give up. */
const QUIET = "--node-count 1 --rate 1 --time-limit 7";

/** Finds the line that is marked `// at: name`. */
function locate(name: string): string {
  for (const file of ["faulty.go", "store/table.go"]) {
    const lines = readFileSync(join(PROGRAM, file), "utf8").split("\n");
    const index = lines.findIndex((line) => line.endsWith(`// at: ${name}`));
    if (index >= 0) return `${file}:${index + 1}`;
  }
  throw new Error(`no line is marked ${name}`);
}

describe.skipIf(!hasGo)("a Go program in virtual time", () => {
  let program: Program;
  let stalls: Program;

  beforeAll(async () => {
    program = await buildInstrumented(PROGRAM, [], { directory: PROGRAM, notify: expect.unreachable });
    stalls = await buildInstrumented(STALLS, [], { directory: PROGRAM, notify: expect.unreachable });
  }, GO_BUILD_TIMEOUT_MS);

  async function run(variant: string, flags: string, recorder?: Recorder, built: Program = program) {
    const options = parseTestArguments(["-w", "unique-ids", "--module", PROGRAM, ...flags.split(" ")]);
    const loaded = loadProgram({ ...built, args: [variant] });
    const recorded = recorder && (await loaded.prepareRecording?.(options, recorder));
    const createNodes = recorded ?? loaded.prepareRun(options, false);
    const { environment } = createNodes(() => {});
    const outcome = await runAndJudge({
      options,
      seed: 1,
      environment,
      ...(recorder && { trace: recorder }),
    });
    if (outcome.kind === "crashed") throw new Error(outcome.reason);
    expect(verifyFindings(outcome.judged.findings, outcome.events, () => []).problems).toEqual([]);
    return { ...outcome.judged, events: outcome.events };
  }

  const busyRuns = new Map<string, ReturnType<typeof run>>();

  /** Shares one run of a variant among the tests that only read its result. */
  function runBusy(variant: string): ReturnType<typeof run> {
    return busyRuns.getOrInsertComputed(variant, () => run(variant, BUSY));
  }

  test.each([
    ["missing-lock", "data-race", ["unlocked-increment"]],
    ["map-under-read-lock", "data-race", ["map-write"]],
    ["unlocked-read", "data-race", ["locked-append", "unlocked-len"]],
    ["write-after-call", "data-race", ["write-after-call"]],
    ["shared-loop-variable", "data-race", ["loop-head", "loop-capture"]],
    ["map-in-body", "data-race", ["locked-map-write", "publish"]],
    ["reused-batch", "data-race", ["overwriting-append", "marshal-batch"]],
    ["printed-map", "data-race", ["printed-map-write", "print-map"]],
    ["unlocked-sort", "data-race", ["sort"]],
    ["leaked-mutex", "deadlock", ["leaked-lock"]],
    ["lock-order", "deadlock", ["first-of-even", "second-of-even", "first-of-odd", "second-of-odd"]],
    ["locked-twice", "deadlock", ["outer-lock", "table-read-lock"]],
    ["recursive-read-lock", "deadlock", ["outer-read-lock", "table-lock", "table-read-lock"]],
  ])(
    "with the bug %s is invalid, and its first finding is a %s with the lines",
    async (variant, kind, marks) => {
      const { valid, findings } = await runBusy(variant);
      expect(valid).toBe(false);
      // Ignore the note about Maelstrom's verdict. Maelstrom accepts the run unless a deadlock blocked every
      // request.
      const aboutNode = findings.filter((finding) => finding.kind !== "verdicts-differ");
      const consequences = kind === "deadlock" ? ["no-final-answer"] : [];
      expect(aboutNode.map((finding) => finding.kind)).toEqual([kind, ...consequences]);
      for (const mark of marks) expect(findings[0]?.story.quotes?.join("\n")).toContain(`${locate(mark)}: `);
    },
  );

  test("has a race on a map that is written only once", { timeout: GO_BUILD_TIMEOUT_MS }, async () => {
    const config = { directory: PROGRAM, notify: expect.unreachable };
    const { findings } = await run(
      "",
      BUSY,
      undefined,
      await buildInstrumented(join(PROGRAM, "registry"), [], config),
    );
    expect(findings[0]?.kind).toBe("data-race");
    expect(findings[0]?.story.quotes?.join("\n")).toContain("registry[id] = true");
  });

  test.each(["check-then-act-in-helpers", "check-then-act"])(
    "with the bug %s gives out an id twice",
    async (variant) => {
      const { valid, findings } = await runBusy(variant);
      expect([valid, ...findings.map(({ kind }) => kind)]).toEqual([false, "duplicate-id"]);
    },
  );

  test.each([
    ["no-receiver", { on: "send" }, "send"],
    ["missing-done", { on: "wait-group" }, "wait-group"],
    ["no-signal", { on: "cond" }, "cond"],
    ["unanswered-rpc", { on: "call", callee: "Call" }, "rpc"],
    ["endless-polling", { on: "loop" }, "polling"],
  ])("with the bug %s has a handler that waits: %j", async (variant, wait, mark) => {
    const { findings } = await run(variant, QUIET);
    expect(findings.map(({ story }) => story.phrases.headline)).toMatchObject([
      { id: "handler-blocked", params: { node: "n0", type: "generate", line: locate(mark), ...wait } },
      { id: "final-request-unanswered" },
    ]);
  });

  test.each([
    "mutex",
    "readers-and-writers",
    "lock-in-dependency",
    "channel-as-lock",
    "lock-within-statement",
    "short-circuit",
    "neighbouring-fields",
    "handed-over-mutex",
    "cond",
    "spin-lock",
    "copy-in-body",
    "locking-marshalers",
    "language",
    ...includeIfNightly(
      "one-critical-section",
      "one-lock-order",
      "idle-worker",
      "sent-under-lock",
      "sort-of-sorted",
      "swapped-map",
      "append-only-slice",
      "unencoded-fields",
      "size-of-operand",
    ),
  ])("that is correct (%s) has no finding, although its handlers overtake each other", async (variant) => {
    const { valid, findings, events } = await runBusy(variant);
    expect(findings).toEqual([]);
    expect(valid).toBe(true);
    expect(events.some((event) => event.kind === "preempt" && event.preemption.overtakenBy.length > 0)).toBe(
      true,
    );
  });

  test.each(["waits-after-reply", "idle-worker"])("may wait forever by design (%s)", async (variant) => {
    expect((await run(variant, QUIET)).findings).toEqual([]);
  });

  test("takes no time in loops that compute, and lets time pass in loops that poll", async () => {
    const { events } = await run("loops", "--node-count 1 --rate 1 --time-limit 2 --preempt 0");
    expect(events.flatMap((event) => (event.kind === "log" ? [event.line] : []))).toEqual([
      "counter: 0 ms",
      "counter under a lock: 0 ms",
      "break on a counter: 0 ms",
      "methods: 0 ms",
      "standard library: 0 ms",
      "atomic flag: 100 ms",
      "plain flag: 100 ms",
      "swap under a lock: 100 ms",
      "select: 100 ms",
      "clock: 100 ms",
    ]);
  });

  test.each(["language", ...includeIfNightly("copy-in-body")])(
    "has the same trace while it is recorded (%s)",
    async (variant) => {
      const recorder = new Recorder();
      const recorded = await run(variant, BUSY, recorder);
      const plain = await runBusy(variant);
      expect(recorded.events.map(traceLine)).toEqual(plain.events.map(traceLine));
      expect(recorder.select({ messages: new Set([2, 3, 4]), visits: [] })).not.toEqual([]);
    },
  );

  test.each([
    ["reader-sleeps", ["stood at time.Sleep(backoff())"]],
    ["reader-ends", ["ended after return"]],
    ["reader-feeds-sleeper", []],
    ["waits-after-reply", []],
  ])("names the line of a reader only if that holds up the messages (%s)", async (variant, expected) => {
    const recorder = new Recorder();
    const built = variant.startsWith("reader-") ? stalls : program;
    await run(variant, "--node-count 1 --rate 10 --time-limit 4", recorder, built);
    expect(listStalledLines(recorder, PROGRAM)).toEqual(expected);
  });

  test("records each turn of a preempted worker apart from other messages", {
    timeout: GO_BUILD_TIMEOUT_MS,
  }, async () => {
    const config = { directory: PROGRAM, notify: expect.unreachable };
    const recorder = new Recorder();
    const { events } = await run(
      "",
      BUSY,
      recorder,
      await buildInstrumented(join(PROGRAM, "owner"), [], config),
    );
    expect(listMisplacedReplies(recorder, events)).toEqual([]);
  });

  test("is preempted at the same lines for the same seed", async () => {
    const first = await runBusy("check-then-act");
    const second = await run("check-then-act", BUSY);
    expect(second.events.map(traceLine)).toEqual(first.events.map(traceLine));
  });

  test.each([
    ["map-under-read-lock", true],
    ["missing-lock", false],
  ])("with the bug %s is advised against RLock: %s", async (variant, isAdvised) => {
    const { findings } = await runBusy(variant);
    expect(findings[0]?.story.phrases.because.some(({ id }) => id === "advice-write-needs-lock")).toBe(
      isAdvised,
    );
  });

  test("that passes a shared map to a dependency is told who read it, and to copy it", async () => {
    const [finding] = (await runBusy("map-in-body")).findings;
    expect(finding?.story.phrases.because.map(({ id }) => id)).toContain("advice-copy-under-lock");
    expect(finding?.story.steps.map(({ phrase }) => phrase.params)).toContainEqual(
      expect.objectContaining({
        kind: "read",
        expression: "s.seen",
        line: locate("publish"),
        reader: expect.stringMatching(/^encoding\/json/),
      }),
    );
  });

  test("takes no time with --preempt 0, and its deadlocks are still found", async () => {
    const { findings, run: trace } = await run("leaked-mutex", `${BUSY} --preempt 0`);
    expect(findings.map(({ kind }) => kind)).toEqual(["deadlock", "no-final-answer", "verdicts-differ"]);
    expect(trace.events.filter(({ kind }) => kind === "preempt")).toEqual([]);
  });

  test("keeps Maelstrom's verdict with --maelstrom-compat", async () => {
    const { valid, findings } = await run("missing-lock", `${BUSY} --maelstrom-compat`);
    expect(valid).toBe(true);
    expect(findings).toMatchObject([{ kind: "data-race", severity: "warning" }]);
  });
});

describe.skipIf(!hasGo)("the instrumenter", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  const createDirectory = useTempDirectories();

  /** Builds a single file without go.mod, and returns the notices. */
  async function build(declaration: string): Promise<readonly string[]> {
    const path = join(createDirectory().path, "main.go");
    writeFileSync(path, `package main\n\nvar ${declaration}\n\nfunc main() {\n\tfor {\n\t}\n}\n`);
    const notices: string[] = [];
    await buildGoProgram(
      path,
      [],
      createInstrumenter((notice) => notices.push(notice)),
    );
    return notices;
  }

  test("needs no module", async () => {
    expect(await build("count int")).toEqual([]);
  });

  test("gives a notice if it fails, and the program is built as it is", async () => {
    expect(await build("_glomers int")).toEqual([
      expect.stringMatching(/could not be instrumented.*_glomers/),
    ]);
  });
});
