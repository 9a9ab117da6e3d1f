import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PLAIN_CRASH } from "../crash.ts";
import {
  type AttemptFacts,
  type Conditions,
  DEFAULT_REAL_TIME_FACTS,
  DEFAULT_VIRTUAL_TIME_FACTS,
  getFirstConditions,
  type RealTimeFacts,
  type VirtualTimeFacts,
} from "./attempt.ts";
import { type Played, settleWith } from "./attempts.fixture.ts";
import { doesPartMove, getNextConditions } from "./settle.ts";
import { ATTEMPT_TABLE } from "./table.ts";

const VIRTUAL = getFirstConditions("virtual", true);
const VIRTUAL_ONLY = getFirstConditions("virtual");
const REAL = getFirstConditions("real");

const STOPPED = { ...PLAIN_CRASH, kind: "stopped" } as const;

function inVirtual(facts: AttemptFacts, changes: Partial<VirtualTimeFacts>): AttemptFacts {
  return { ...facts, virtual: { ...DEFAULT_VIRTUAL_TIME_FACTS, ...facts.virtual, ...changes } };
}

function inReal(facts: AttemptFacts, changes: Partial<RealTimeFacts>): AttemptFacts {
  return { ...facts, real: { ...DEFAULT_REAL_TIME_FACTS, ...changes } };
}

const pass: AttemptFacts = { hasFailed: false, requests: 100 };
const failure: AttemptFacts = { hasFailed: true };
const crash: AttemptFacts = { ...failure, crash: PLAIN_CRASH, isProven: true, failedAfter: 30 };
const endlessLoop: AttemptFacts = { ...crash, crash: { ...STOPPED, hasExceededLimit: true } };
const noStart: AttemptFacts = { ...crash, crash: { ...PLAIN_CRASH, kind: "setup" }, failedAfter: 0 };
const impossible: AttemptFacts = { ...failure, obstacle: "no process" };
const delayed: AttemptFacts = { ...failure, mayBeStuck: true, wait: "900 ms" };
const overloaded: AttemptFacts = { ...failure, mayBeStuck: true, overload: "300 MB" };
const unsupported: AttemptFacts = {
  ...failure,
  crash: STOPPED,
  realTimeNeed: { cause: "lack", reason: "a socket" },
};
const overBudget: AttemptFacts = {
  ...failure,
  crash: STOPPED,
  realTimeNeed: { cause: "budget", reason: "too much" },
};
const shimError: AttemptFacts = inVirtual(
  { ...failure, symptom: "never-succeeded" },
  { mayHaveHitShimError: true },
);
const lostValue: AttemptFacts = inReal(failure, { mayNeedLongerRecovery: true });

/** Attempts beyond the given ones pass. */
function play(first: Conditions, facts: readonly AttemptFacts[]): Played {
  return settleWith(first, (index) => facts[index] ?? pass);
}

function describeEnd({ counted, environmentProblem, replaced }: Played): string {
  if (environmentProblem !== null) return `not judged: ${environmentProblem.cause}`;
  const words = [`${counted.facts.hasFailed ? "failed" : "passed"} in ${counted.conditions.clock}`];
  if (replaced.some(({ isExplained }) => !isExplained)) words.push("warned");
  return words.join(", ");
}

it.each<[string, Conditions, AttemptFacts[], string]>([
  ["a failure that no rule explains stands", REAL, [failure], "failed in real"],
  ["an unsupported feature moves its run", VIRTUAL, [unsupported, pass], "passed in real"],
  ["a process that fails after a move counts", VIRTUAL, [unsupported, failure], "failed in real"],
  [
    "a run that cannot move has no verdict",
    VIRTUAL_ONLY,
    [unsupported, impossible],
    "not judged: unsupported feature",
  ],
  [
    "nor has one whose process does not start",
    VIRTUAL,
    [unsupported, noStart],
    "not judged: unsupported feature",
  ],
  [
    "a server that waits for real I/O moves",
    VIRTUAL,
    [inVirtual(failure, { mayAwaitRealIo: true }), unsupported, pass],
    "passed in real",
  ],
  [
    "a server that is only stuck fails",
    VIRTUAL,
    [inVirtual(failure, { mayAwaitRealIo: true }), failure],
    "failed in virtual",
  ],
  [
    "a run that has shown a bug does not move",
    VIRTUAL,
    [inVirtual(overBudget, { hasShownBug: true }), failure],
    "failed in virtual",
  ],
  ["a run over its budget moves", VIRTUAL, [overBudget, pass], "passed in real"],
  ["without a process, it has no budget", VIRTUAL, [overBudget, impossible, pass], "passed in virtual"],
  [
    "but it keeps its limits",
    VIRTUAL,
    [{ ...overBudget, crash: { ...STOPPED, hasExceededLimit: true } }, impossible],
    "not judged: budget",
  ],
  ["a crash that a process avoids is ours", VIRTUAL, [crash, crash, pass], "passed in real in full"],
  ["not if the process got less far", VIRTUAL, [crash, crash, { ...pass, requests: 29 }], "not judged: shim"],
  [
    "not even after a further repeat",
    VIRTUAL,
    [crash, crash, delayed, { ...pass, requests: 29 }],
    "not judged: shim",
  ],
  ["a crash on both clocks keeps its report", VIRTUAL, [crash, crash, crash], "failed in virtual"],
  [
    "a crash that needs a fault is the node's",
    VIRTUAL,
    [inVirtual(crash, { hasFaults: true }), pass],
    "failed in virtual",
  ],
  ["so is one that needs its seed", VIRTUAL, [crash, pass], "failed in virtual"],
  [
    "so is one in a storm",
    VIRTUAL,
    [{ ...crash, crash: { ...STOPPED, isStorm: true } }],
    "failed in virtual",
  ],
  ["so is any under --virtual", VIRTUAL_ONLY, [crash], "failed in virtual"],
  [
    "an endless loop only silences a process",
    VIRTUAL,
    [endlessLoop, { ...failure, mayBeStuck: true }],
    "failed in virtual",
  ],
  ["a busy machine cannot confirm one", VIRTUAL, [endlessLoop, delayed], "not judged: shim"],
  [
    "a shim error that the real runtime lacks is ours",
    VIRTUAL,
    [shimError, failure, pass],
    "passed in real in full",
  ],
  [
    "a failure that needs a fault or a race is not a shim error",
    VIRTUAL,
    [shimError, pass],
    "failed in virtual",
  ],
  [
    "a control that ends before the node uses its disk proves nothing",
    VIRTUAL,
    [inVirtual(shimError, { hasUsedDisk: true }), pass, pass],
    "passed in real in full",
  ],
  [
    "but no process excuses a failure that may need a fault",
    VIRTUAL,
    [inVirtual(shimError, { hasUsedDisk: true, hasFaults: true }), pass],
    "failed in virtual",
  ],
  [
    "the same failure on both clocks keeps its report",
    VIRTUAL,
    [shimError, failure, shimError],
    "failed in virtual",
  ],
  [
    "a bug behind a shim error is reported from the process",
    VIRTUAL,
    [shimError, failure, { ...failure, symptom: "lost-element" }],
    "failed in real in full",
  ],
  ["a shim error is not looked for under --virtual", VIRTUAL_ONLY, [shimError], "failed in virtual"],
  ["a pass is not asked about", VIRTUAL, [pass], "passed in virtual"],
  [
    "nor is an attempt that says nothing",
    REAL,
    [inReal(impossible, { hasOverlapped: true })],
    "not judged: obstacle",
  ],
  [
    "a storm experiment may cause a failure",
    REAL,
    [inReal(failure, { hasDelayedMessages: true }), pass],
    "passed in real, warned",
  ],
  ["so may a short recovery", REAL, [lostValue, pass], "passed in real, warned"],
  [
    "nodes that still send needed the time",
    REAL,
    [lostValue, inReal(pass, { sendsLate: true })],
    "passed in real",
  ],
  [
    "a missing reply did not",
    REAL,
    [{ ...lostValue, hasMissingReply: true }, inReal(pass, { sendsLate: true })],
    "passed in real, warned",
  ],
  [
    "a carried file leaves no verdict",
    REAL,
    [inReal(crash, { mayCarryFile: true }), { ...failure, carriedFile: "n0" }],
    "not judged: old files",
  ],
  [
    "a file that no cluster carries over does not excuse a failure",
    REAL,
    [inReal(crash, { mayCarryFile: true }), pass],
    "failed in real",
  ],
  [
    "a mistake beside another cluster is not withdrawn",
    REAL,
    [inReal(crash, { hasOverlapped: true }), pass],
    "not judged: overlap",
  ],
  [
    "nor by a repeat that cannot run",
    REAL,
    [inReal(crash, { hasOverlapped: true }), impossible],
    "not judged: overlap",
  ],
  [
    "a node that cannot start beside another cluster is repeated",
    REAL,
    [inReal(noStart, { hasOverlapped: true }), pass],
    "passed in real, warned",
  ],
  ["a failure under load is repeated", REAL, [delayed, pass], "passed in real, warned"],
  ["but only once", REAL, [delayed, delayed], "not judged: load"],
  ["a crash under load is not", REAL, [{ ...crash, wait: "900 ms" }], "failed in real"],
  ["our overload leaves no verdict, and is not repeated", REAL, [overloaded], "not judged: overload"],
  [
    "unless a busy machine may have caused it",
    REAL,
    [{ ...overloaded, ...delayed }, pass],
    "passed in real, warned",
  ],
  ["it excuses no crash", REAL, [{ ...crash, overload: "300 MB" }], "failed in real"],
  ["it confirms no endless loop", VIRTUAL, [endlessLoop, overloaded], "not judged: overload"],
])("%s", (_, first, facts, end) => {
  const played = play(first, facts);
  expect([describeEnd(played), played.attempts.length]).toEqual([end, facts.length]);
});

it("a pass that got less far says by how much", () => {
  const { environmentProblem } = play(VIRTUAL, [
    { ...crash, failedAfter: 28_002 },
    crash,
    { ...pass, requests: 27_016 },
  ]);
  expect(environmentProblem?.reason).toBe(
    "a run as a process passed, but no node got more than 27,016 of the 28,002 requests that led to the failure",
  );
});

describe("the next run of a part", () => {
  it.each([
    ["follows a first run that needs a feature", "lack", true, true],
    ["follows a first run that crashes only in virtual time", "crash", true, true],
    ["does not follow a later run", "lack", false, false],
    ["does not follow a run that is over its budget", "budget", true, false],
  ] as const)("%s", (_, cause, isFirstRun, follows) => {
    expect(doesPartMove(cause, isFirstRun)).toBe(follows);
  });

  it("has the clock of its part", () => {
    const { counted } = play(VIRTUAL, [crash, crash]);
    expect([true, false].map((hasMoved) => getNextConditions(VIRTUAL, counted, hasMoved).clock)).toEqual([
      "real",
      "virtual",
    ]);
  });

  it("has a budget again, but no shortcut that a repeat has dropped", () => {
    expect(getNextConditions(VIRTUAL, play(VIRTUAL, [overBudget, impossible]).counted, false)).toEqual(
      VIRTUAL,
    );
    expect(getNextConditions(REAL, play(REAL, [lostValue]).counted, false)).toEqual({
      ...REAL,
      hasShortRecovery: false,
    });
  });
});

describe("for any facts", async () => {
  /** Most flags are false, so that the later rules of the table are reached too. */
  const flag = fc.nat(3).map((number) => number === 0);
  const rarely = <Value>(value: fc.Arbitrary<Value>) =>
    fc.tuple(flag, value).map(([isSet, given]) => (isSet ? given : undefined));
  const anyFacts = fc.record<Required<AttemptFacts>>({
    hasFailed: flag.map((isSet) => !isSet),
    obstacle: rarely(fc.constant("no process")),
    isProven: fc.boolean(),
    requests: fc.nat(3),
    failedAfter: rarely(fc.nat(3)),
    crash: fc.oneof(
      fc.constant(undefined),
      fc.record({ kind: fc.constantFrom("exit", "setup", "stopped"), isStorm: flag, hasExceededLimit: flag }),
    ),
    mayBeStuck: flag,
    hasMissingReply: flag,
    symptom: rarely(fc.constantFrom("invalid", "too short")),
    realTimeNeed: rarely(fc.record({ cause: fc.constantFrom("lack", "budget"), reason: fc.constant("") })),
    carriedFile: rarely(fc.constant("n0")),
    virtual: fc.record({
      hasFaults: flag,
      hasShownBug: flag,
      mayAwaitRealIo: flag,
      mayHaveHitShimError: flag,
      hasUsedDisk: flag,
    }),
    real: fc.record({
      hasDelayedMessages: flag,
      mayNeedLongerRecovery: flag,
      sendsLate: flag,
      mayCarryFile: flag,
      hasOverlapped: flag,
    }),
    wait: rarely(fc.constant("900 ms")),
    overload: rarely(fc.constant("300 MB")),
  });
  const sequenceLength = ATTEMPT_TABLE.length + 1;
  const sequences = await fc.sample(
    fc.tuple(
      fc.constantFrom(VIRTUAL, VIRTUAL_ONLY, REAL),
      fc.array(anyFacts, { minLength: sequenceLength, maxLength: sequenceLength }),
    ),
    { numRuns: 2_000 },
  );
  const games = sequences.map(([first, facts]) => play(first, facts));

  it("each rule of the table is asked for in some sequence", () => {
    for (const { cause, change } of ATTEMPT_TABLE) {
      if (change === null) continue;
      const isAskedFor = games.some(({ requests, attempts }) =>
        requests.some(
          (request, index) =>
            request.cause === cause &&
            Object.entries(change).every(
              ([key, value]) => Reflect.get(attempts[index + 1]?.conditions ?? {}, key) === value,
            ),
        ),
      );
      expect(isAskedFor, `${cause}: ${JSON.stringify(change)}`).toBe(true);
    }
  });

  it("attempts end, even if each fails as the first did", () => {
    for (const [first, [facts = pass]] of sequences) {
      expect(settleWith(first, () => facts).attempts.length).toBeLessThanOrEqual(sequenceLength);
    }
    for (const { next } of games) expect(next).toBeNull();
  });

  it("no failure disappears without a named cause of ours, or a warning", () => {
    for (const { requests, counted, replaced, attempts } of games) {
      const failures = [attempts[0], ...requests.map(({ failed }) => failed)].filter(
        ({ facts }) => facts.hasFailed,
      );
      for (const failed of failures.filter((attempt) => attempt !== counted)) {
        const replacement = replaced.find((each) => each.failed === failed);
        expect(replacement).toBeDefined();
        if (!replacement?.isExplained) continue;
        // A failure may be dropped without a warning only if virtual time hit a limitation, or the nodes
        // demonstrably needed more time.
        const isMissingTime = replacement.cause === "short recovery" && !failed.facts.hasMissingReply;
        expect(isMissingTime || ["unsupported feature", "budget", "shim"].includes(replacement.cause)).toBe(
          true,
        );
      }
    }
  });

  it("no repeat turns a proven mistake of a process into a pass", () => {
    for (const { counted, requests } of games) {
      const hasMistake = requests.some(
        ({ failed: { facts, conditions } }) =>
          conditions.clock !== "virtual" && facts.isProven && facts.crash?.kind !== "setup",
      );
      if (hasMistake) expect(counted.facts.hasFailed).toBe(true);
    }
  });

  it("a pass excuses a failure only if it got at least as far", () => {
    for (const { counted, requests } of games.filter((game) => !game.counted.facts.hasFailed)) {
      for (const { failed } of requests) {
        expect(counted.facts.requests).toBeGreaterThanOrEqual(failed.facts.failedAfter ?? 0);
      }
    }
  });

  it("load and overload never excuse a crash or a wrong answer", () => {
    for (const [index, [first, facts]] of sequences.entries()) {
      const onIdleMachine = facts.map((each) =>
        each.isProven ? { ...each, wait: undefined, overload: undefined } : each,
      );
      expect(describeEnd(play(first, onIdleMachine))).toBe(describeEnd(games[index] ?? play(first, [])));
    }
  });

  it.each([crash, endlessLoop, unsupported, overBudget, shimError])(
    "load never causes a failure, after %j",
    (inVirtualTime) => {
      for (const [first, facts] of sequences.filter(([conditions]) => conditions !== VIRTUAL_ONLY)) {
        const { counted, environmentProblem } = settleWith(first, (index, { clock }) =>
          clock === "virtual"
            ? inVirtualTime
            : { ...pass, ...facts[index], obstacle: undefined, isProven: false, wait: "900 ms" },
        );
        expect(!counted.facts.hasFailed || environmentProblem !== null).toBe(true);
      }
    },
  );

  it("the table asks only about failures", () => {
    for (const { requests } of games)
      expect(requests.filter(({ failed }) => !failed.facts.hasFailed)).toEqual([]);
  });

  it("an attempt changes one thing", () => {
    for (const { requests, attempts } of games) {
      for (const [index, { failed }] of requests.entries()) {
        const before = { ...failed.conditions, control: null };
        const after = Object.entries(attempts[index + 1]?.conditions ?? {});
        expect(after.filter(([key, value]) => Reflect.get(before, key) !== value).length).toBeLessThanOrEqual(
          1,
        );
      }
    }
  });
});
