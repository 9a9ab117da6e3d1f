import { checkUniqueIds } from "@gossip-glomers/checkers";
import {
  type BlockedHandler,
  type DataRace,
  type LockCall,
  NS_PER_MS,
  runOfEvents,
  type SourceLine,
  type ThreadWait,
} from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { type Call, RunBuilder, summarize } from "../../test/run-builder.ts";
import { findOverlongStories } from "../../test/story-limits.ts";
import { applyExperiments, type Trial } from "../experiments/experiments.ts";
import type { Finding } from "../finding/finding.ts";

const line = (number: number): SourceLine => ({ file: "main.go", line: number, text: `code of ${number}` });

const lock = (goroutine: number, mutex: string, number: number, more: Partial<LockCall> = {}): LockCall => ({
  goroutine,
  mutex,
  source: line(number),
  message: null,
  isRead: false,
  age: 0,
  ...more,
});

const generate = (run: RunBuilder, node = "n0"): Call => run.call(node, { type: "generate" });

function answer(run: RunBuilder, call: Call, id: number): void {
  run.reply(call, { type: "generate_ok", id }, { type: "ok", value: id });
}

/** A run that is valid so far. */
function startRun(): RunBuilder {
  const run = new RunBuilder();
  answer(run, generate(run), 0);
  return run;
}

/** Describes a handler that has waited for the client's whole timeout. */
const waitingSince = ({ request }: Call) => [{ message: request, age: 5_000 * NS_PER_MS }];

const explain = (run: RunBuilder) => summarize(run.diagnose(checkUniqueIds));

function race(readLine: number, expression = "s.next"): DataRace {
  return {
    fault: "data-race",
    isMap: false,
    first: { kind: "read", expression, source: line(readLine), message: null },
    second: { kind: "write", expression, source: line(10), message: null },
  };
}

describe("a data race", () => {
  test("is an error that names and quotes both lines", () => {
    const run = startRun();
    run.fault("n0", race(20));
    const [finding] = run.diagnose(checkUniqueIds);
    expect(finding).toMatchObject({ kind: "data-race", severity: "error" });
    expect(finding?.story.headline).toBe(
      "Data race on s.next: main.go:10 writes it while main.go:20 reads it.",
    );
    expect(finding?.story.quotes).toEqual(["main.go:10: code of 10", "main.go:20: code of 20"]);
    expect(finding?.story.because).not.toContain("preempted");
  });

  test.each([false, true])(
    "has advice on RLock only if the writer holds a read lock: %s",
    (holdsReadLock) => {
      const run = startRun();
      const fault = race(20);
      run.fault("n0", { ...fault, second: { ...fault.second, holdsReadLock } });
      expect(explain(run).join().includes("not RLock")).toBe(holdsReadLock);
    },
  );

  test("shows the requests that raced, and no call that another goroutine may have made", () => {
    const run = startRun();
    const reader = generate(run);
    const writer = generate(run);
    run.wait(2).send("n0", "lin-kv", { type: "write", key: "other", value: 1, msg_id: 1 });
    run.send("lin-kv", "n0", { type: "error", code: 11, in_reply_to: 1 });
    const { first, second, ...fault } = race(20);
    run.fault("n0", {
      ...fault,
      first: { ...first, message: reader.request },
      second: { ...second, message: writer.request },
    });
    answer(run, reader, 1);
    answer(run, writer, 2);
    const steps = run.diagnose(checkUniqueIds)[0]?.story.steps ?? [];
    expect(steps.flatMap(({ message }) => message ?? [])).toEqual([reader.request, writer.request]);
    expect(steps.at(-1)).toMatchObject({ isRootCause: true, visit: { line: 10 } });
  });

  test("is only a warning in Maelstrom's verdict", () => {
    const run = startRun();
    run.fault("n0", race(20));
    expect(run.diagnose(checkUniqueIds, { maelstromCompat: true })).toMatchObject([
      { kind: "data-race", severity: "warning" },
    ]);
  });

  test("is one finding per variable, with each pair of lines once", () => {
    const run = startRun();
    run.fault("n0", race(20));
    run.fault("n1", race(20));
    run.fault("n1", race(30));
    run.fault("n1", race(40, "s.peers"));
    const races = run.diagnose(checkUniqueIds).filter(({ kind }) => kind === "data-race");
    expect(races.map(({ story }) => story.count)).toEqual([2, 1]);
  });
});

describe("a report of Go's race detector", () => {
  const frame = (name: string, location: string) => [`  ${name}()`, `      ${location} +0x5a`];
  const MARSHAL = [
    ...frame("encoding/json.Marshal", "/usr/lib/go/src/encoding/json/encode.go:160"),
    ...frame("github.com/jepsen-io/maelstrom/demo/go.(*Node).Reply", "/my node/maelstrom/node.go:140"),
  ];
  const READ = [...MARSHAL, ...frame("main.(*server).read", "/my node/main.go:68")];
  const WRITE = frame("main.(*server).add", "/my node/main.go:49");

  const report = (read: readonly string[], write: readonly string[]) => [
    "==================",
    "WARNING: DATA RACE",
    "Read at 0x00c0000b4018 by goroutine 7:",
    ...read,
    "",
    "Previous write at 0x00c0000b4018 by main goroutine:",
    ...write,
    "",
    "Goroutine 7 (running) created at:",
    ...frame("main.main", "/my node/main.go:22"),
    "==================",
  ];

  test("is an error with the user's two lines, once for all nodes", () => {
    const run = startRun();
    run.log("n0", ...report(READ, WRITE));
    run.log("n1", ...report(READ, WRITE));
    const findings = run.diagnose(checkUniqueIds);
    expect(summarize(findings)).toEqual([
      "error logged-data-race: Data race between a write at main.go:49 and a read at main.go:68. " +
        "Go's race detector reported it in n0's log. Hold the same mutex for both accesses.",
      expect.stringContaining("verdicts-differ"),
    ]);
    expect(findings[0]?.story.count).toBe(1);
  });

  test("keeps races apart whose files have the same name in different packages", () => {
    const run = startRun();
    for (const name of ["log", "peers"]) {
      const access = frame(`node/${name}.Update`, `/my node/${name}/store.go:12`);
      run.log("n0", ...report(access, access));
    }
    expect(run.diagnose(checkUniqueIds)[0]?.story.count).toBe(2);
  });

  test("does not take the line that started a goroutine for an access", () => {
    const run = startRun();
    run.log("n0", ...report(MARSHAL, ["  [failed to restore the stack]"]));
    expect(explain(run)[0]).toContain("a write elsewhere and a read at encode.go:160.");
  });

  test("is ignored if it was cut short before the second access", () => {
    const run = startRun();
    run.log("n0", ...report(READ, WRITE).slice(0, 5));
    expect(explain(run)).toEqual([]);
  });
});

describe("a deadlock", () => {
  const ACCEPTED_BY_MAELSTROM = expect.stringMatching(/^warning verdicts-differ: Maelstrom misses/);

  test("leads the report, and the timeouts that follow are not listed", () => {
    const run = startRun();
    const call = generate(run);
    const waiter = lock(2, "s.mu", 20, { message: call.request });
    const blocker = lock(1, "s.mu", 10);
    run.fault("n0", { fault: "deadlock", cause: "leak", waits: [{ waiter, blocker, isQueued: false }] });
    run.timeOut(call, generate(run));
    const wait: ThreadWait = { on: "mutex", callee: "", age: 5_001 * NS_PER_MS, source: line(20) };
    const holder = { lock: blocker, hasEnded: true, wait: null };
    run.fault("n0", { fault: "blocked-handler", handlers: waitingSince(call), wait, holder });
    expect(explain(run)).toEqual([
      "error deadlock: Deadlock in n0: main.go:10 locked s.mu, and its goroutine ended without unlocking. " +
        "Another goroutine waits for it forever at main.go:20. Unlock before every return, or use defer s.mu.Unlock().",
      ACCEPTED_BY_MAELSTROM,
    ]);
  });

  test.each([
    {
      name: "two mutexes",
      waits: [
        { waiter: lock(1, "b", 11), blocker: lock(2, "b", 20), isQueued: false },
        { waiter: lock(2, "a", 21), blocker: lock(1, "a", 10), isQueued: false },
      ],
      expected:
        "main.go:11 waits for b, locked at main.go:20. main.go:21 waits for a, locked at main.go:10. Take",
    },
    {
      name: "one goroutine",
      waits: [{ waiter: lock(1, "a", 11), blocker: lock(1, "a", 10), isQueued: false }],
      expected: "main.go:11 waits for a, which its goroutine locked at main.go:10.",
    },
    {
      name: "a recursive read lock",
      waits: [
        { waiter: lock(1, "a", 11, { isRead: true }), blocker: lock(2, "a", 20), isQueued: true },
        { waiter: lock(2, "a", 20), blocker: lock(1, "a", 10, { isRead: true }), isQueued: false },
      ],
      expected:
        "main.go:11 waits for a behind the writer at main.go:20. main.go:20 waits for a, locked at main.go:10.",
    },
  ])("shows every edge of a cycle of $name", ({ waits, expected }) => {
    const run = startRun();
    run.fault("n0", { fault: "deadlock", cause: "cycle", waits });
    expect(explain(run)).toEqual([expect.stringContaining(expected), ACCEPTED_BY_MAELSTROM]);
  });
});

describe("a blocked handler", () => {
  const waitFor = (on: ThreadWait["on"], callee = ""): ThreadWait => ({
    on,
    callee,
    age: 5_000 * NS_PER_MS,
    source: line(30),
  });

  /** Sends a request from the line at which the handler will wait. */
  function sendRpc(run: RunBuilder, isLost: boolean): void {
    const id = run.send("n0", "n1", { type: "sync", msg_id: 7 });
    const [send, receive] = run.events.splice(-2);
    if (send?.kind !== "send" || receive === undefined) throw new Error("the message is not in the trace");
    run.events.push(
      { ...send, source: line(30) },
      isLost ? { kind: "drop", at: send.at, id, reason: "loss" } : receive,
    );
  }

  test("is a warning that replaces the timeout", () => {
    const run = startRun();
    const call = generate(run);
    run.timeOut(call);
    run.fault("n0", {
      fault: "blocked-handler",
      handlers: waitingSince(call),
      wait: waitFor("send"),
      holder: null,
    });
    expect(explain(run)).toEqual([
      'warning blocked-handler: n0 did not reply to "generate": its handler waits to send on a channel at main.go:30. ' +
        "It had waited 5.0 s when the run ended.",
    ]);
  });

  test("leads with the main loop behind which a request is queued, and lists the other threads that wait for a lock", () => {
    const run = startRun();
    const call = generate(run);
    run.timeOut(call);
    const waitAt = (number: number): BlockedHandler => ({
      fault: "blocked-handler",
      handlers: [{ message: null, age: 5_000 * NS_PER_MS }],
      wait: { ...waitFor("mutex"), unit: "thread", source: line(number) },
      holder: null,
    });
    run.fault("n0", waitAt(10));
    run.fault("n0", { ...waitAt(20), queued: [call.request] });
    run.fault("n0", waitAt(40));
    const [finding] = run.diagnose(checkUniqueIds);
    expect(finding?.story).toMatchObject({
      headline: 'n0 did not reply to "generate": its handler waits for a lock at main.go:20.',
      because: expect.stringContaining("1 thread in n0 waited for a lock at main.go:10 until the run ended"),
      failedAt: [{ line: 20 }, { line: 10 }, { line: 40 }],
    });
  });

  test("is not mentioned if it has replied", () => {
    const run = startRun();
    const call = generate(run);
    answer(run, call, 1);
    run.wait(5_000);
    run.fault("n0", {
      fault: "blocked-handler",
      handlers: waitingSince(call),
      wait: waitFor("select"),
      holder: null,
    });
    expect(explain(run)).toEqual([]);
  });

  test("is not mentioned while its node is still losing messages", () => {
    const run = startRun();
    const call = generate(run);
    run.timeOut(call);
    sendRpc(run, true);
    run.fault("n0", {
      fault: "blocked-handler",
      handlers: waitingSince(call),
      wait: waitFor("wait-group"),
      holder: null,
    });
    expect(run.diagnose(checkUniqueIds).map(({ kind }) => kind)).not.toContain("blocked-handler");
  });

  test.each([
    [true, 'Its "sync" request to n1 was lost.'],
    [false, 'n1 never replied to its "sync" request.'],
  ])("names the RPC that it waits for (lost: %s)", (isLost, expected) => {
    const run = startRun();
    const call = generate(run);
    sendRpc(run, isLost);
    run.timeOut(call);
    const wait = waitFor("call", "SyncRPC");
    run.fault("n0", { fault: "blocked-handler", handlers: waitingSince(call), wait, holder: null });
    expect(explain(run)).toEqual([expect.stringContaining(expected)]);
  });

  test.each([
    [
      waitFor("receive"),
      "The goroutine that locked s.mu at main.go:10 waits to receive from a channel at main.go:30.",
    ],
    [null, "main.go:10 locked s.mu, and that goroutine has ended."],
  ])("names the holder of the mutex that it waits for", (holderWait, expected) => {
    const run = startRun();
    const call = generate(run);
    run.timeOut(call);
    const holder = { lock: lock(1, "s.mu", 10), hasEnded: holderWait === null, wait: holderWait };
    run.fault("n0", {
      fault: "blocked-handler",
      handlers: waitingSince(call),
      wait: waitFor("mutex"),
      holder,
    });
    expect(explain(run)).toEqual([expect.stringContaining(expected)]);
  });
});

describe("a preemption", () => {
  function diagnoseAfter(withoutPreemption: Trial | null, run: RunBuilder): readonly Finding[] {
    const experiments = { withoutFaults: null, needed: [], unofficial: [], withoutPreemption };
    const findings = applyExperiments(runOfEvents(run.events), run.diagnose(checkUniqueIds), experiments);
    expect([...verifyFactsOf(findings, run.events), ...findOverlongStories(findings)]).toEqual([]);
    return findings;
  }

  /** The second request overtakes the first, and gets the id 1. */
  function interleave(firstId: number): RunBuilder {
    const run = startRun();
    const first = generate(run);
    const second = generate(run);
    answer(run, second, 1);
    run.wait(2);
    const duration = 3 * NS_PER_MS;
    const preemption = {
      age: duration,
      duration,
      source: line(12),
      message: first.request,
      overtakenBy: [second.request],
    };
    run.events.push({ kind: "preempt", at: first.invocation.time + duration, node: "n0", preemption });
    answer(run, first, firstId);
    return run;
  }

  test("is named with its line if the run without it passes", () => {
    const [finding] = diagnoseAfter("passed", interleave(1));
    expect(finding?.story.quotes?.join("\n")).toMatch(/n0 was preempted at \S+:12 /);
  });

  test.each([null, "failed", "undecided"] as const)("is not named if the run without it is %s", (trial) => {
    const [finding] = diagnoseAfter(trial, interleave(1));
    expect(finding?.kind).toBe("duplicate-id");
    expect(JSON.stringify(finding?.story)).not.toContain("preempt");
  });

  test("is not shown with an anomaly that involves only one of them", () => {
    const [finding] = diagnoseAfter("passed", interleave(0));
    expect(finding?.kind).toBe("duplicate-id");
    expect(JSON.stringify(finding?.story)).not.toContain("preempted");
  });

  test("is no finding by itself", () => {
    expect(explain(interleave(2))).toEqual([]);
  });
});
