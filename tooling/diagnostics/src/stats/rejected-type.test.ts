import { keyword, runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder, summarize } from "../../test/run-builder.ts";
import { explainRejectedTypes } from "./rejected-type.ts";

interface Outcomes {
  readonly type: string;
  readonly code: number;
  readonly errors: number;
  readonly successes?: number;
}

function addRequests(run: RunBuilder, { type, code, errors, successes = 0 }: Outcomes): RunBuilder {
  for (let count = 0; count < successes; count++) run.reply(run.call("n0", { type }), { type: `${type}_ok` });
  for (let count = 0; count < errors; count++) {
    const outcome = { type: "fail", error: [keyword("some-error"), "no"] } as const;
    run.reply(run.call("n0", { type }), { type: "error", code, text: "no" }, outcome);
  }
  return run;
}

/** A run in which every `send` succeeds. */
function createRun(outcomes: Outcomes): RunBuilder {
  const run = addRequests(new RunBuilder(), { type: "send", code: 0, errors: 0, successes: 5 });
  return addRequests(run, outcomes);
}

function explain({ events }: RunBuilder): readonly string[] {
  const findings = explainRejectedTypes(runOfEvents(events));
  expect(verifyFactsOf(findings, events)).toEqual([]);
  return summarize(findings);
}

test("warns of a listing that always fails on a missing key", () => {
  expect(explain(createRun({ type: "list_committed_offsets", code: 20, errors: 4 }))).toEqual([
    'warning rejected-type: All 4 list_committed_offsets requests returned error 20. The last such error was "no".',
  ]);
});

test("warns of a type that nearly always fails", () => {
  expect(explain(createRun({ type: "poll", code: 13, errors: 19, successes: 1 }))).toEqual([
    'warning rejected-type: 19 of 20 poll requests returned error 13. The last such error was "no".',
  ]);
});

test.each<[string, Outcomes]>([
  ["few requests", { type: "poll", code: 13, errors: 2 }],
  ["occasional errors", { type: "poll", code: 13, errors: 8, successes: 2 }],
  ["failed preconditions", { type: "cas", code: 22, errors: 20 }],
  ["reads of missing registers", { type: "read", code: 20, errors: 20 }],
  ["conflicts", { type: "txn", code: 30, errors: 20 }],
])("does not warn of %s", (_, outcomes) => {
  expect(explain(createRun(outcomes))).toEqual([]);
});

test("does not single out a type if none works", () => {
  expect(explain(addRequests(new RunBuilder(), { type: "poll", code: 11, errors: 20 }))).toEqual([]);
});

test.each([
  [11, 0],
  [10, 1],
])("after an injected fault, error %i gets %i warnings", (code, warningCount) => {
  const run = createRun({ type: "poll", code, errors: 20 });
  run.kill("n1");
  expect(explain(run)).toHaveLength(warningCount);
});
