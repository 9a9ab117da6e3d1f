import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder, summarize } from "../../test/run-builder.ts";
import { explainRejectedTypes } from "./rejected-type.ts";

interface Outcomes {
  readonly type: string;
  readonly code: number;
  readonly errors: number;
  readonly successes?: number;
  readonly node?: string;
  /** The offsets of a poll or commit. By default, each request names a new key. */
  readonly offsets?: { readonly [key: string]: number };
}

function addRequests(run: RunBuilder, outcomes: Outcomes): RunBuilder {
  const { type, code, errors, successes = 0, node = "n0", offsets } = outcomes;
  const call = () => run.call(node, { type, offsets: offsets ?? { [run.events.length]: 1 } });
  for (let count = 0; count < successes; count++) run.reply(call(), { type: `${type}_ok` });
  for (let count = 0; count < errors; count++) {
    const outcome = { type: "fail", error: [keyword("some-error"), "no"] } as const;
    run.reply(call(), { type: "error", code, text: "no" }, outcome);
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

test.each([
  ["poll", 13, ["20 of 120 poll requests to n1 returned error 13"]],
  ["commit_offsets", 22, ["All 20 commit_offsets requests to n1 returned error 22"]],
  ["write", 11, []],
])("if only n1 rejects each %s with error %i, the warnings are %j", (type, code, headlines) => {
  const run = createRun({ type, code, errors: 0, successes: 20 });
  addRequests(run, { node: "n1", type: "send", code, errors: 0, successes: 5 });
  addRequests(run, { node: "n1", type: "poll", code, errors: 0, successes: 100, offsets: {} });
  addRequests(run, { node: "n1", type, code, errors: 20 });
  expect(explain(run)).toEqual(headlines.map((headline) => expect.stringContaining(headline)));
});

test("does not warn of refused commits that advance nothing", () => {
  const run = createRun({ type: "commit_offsets", code: 22, errors: 20, successes: 1, offsets: { k: 1 } });
  expect(explain(run)).toEqual([]);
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
