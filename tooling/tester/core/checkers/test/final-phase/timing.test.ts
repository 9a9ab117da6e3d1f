/** The rules of the final phase that depend on when a call began, and when it ended. */
import { NS_PER_MS, type Run, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkFinalPhase, listFinalCalls } from "../../src/final-phase/final-phase.ts";
import { findRefusedType } from "../../src/final-phase/refusals.ts";
import { inspectFinalReads } from "../../src/final-phase/transactions.ts";
import { Script } from "../script.ts";
import { historyOf } from "../script-lines.ts";

const NODES = ["n0", "n1", "n2"];

/** The lines are one millisecond apart. */
const toFinalHistory = (lines: readonly string[]) =>
  historyOf(lines.map((line) => `${line} final`).join("\n"));

/** Process 0 asks n0, and so on. */
function toRun(lines: readonly string[]): Run {
  const script = new Script();
  for (const node of NODES) script.message(0, "c9", node, { type: "init", node_id: node, node_ids: NODES });
  for (const op of toFinalHistory(lines)) {
    script.events.push({ kind: "op", at: op.time, op, client: `c${op.process}`, node: `n${op.process}` });
  }
  return runOfEvents(script.events);
}

describe("a final read that lacks a final write", () => {
  const WRITE_BEGINS = "0 invoke txn [[:w 1 5]]";
  const WRITE_ENDS = "0 ok txn [[:w 1 5]]";
  const READ_BEGINS = "1 invoke txn [[:r 1 nil]]";
  const READ_ENDS = "1 ok txn [[:r 1 nil]]";

  function listOmissions(lines: readonly string[]): readonly string[] {
    const calls = listFinalCalls(toFinalHistory(lines));
    const findOmission = inspectFinalReads(toFinalHistory(lines), { concurrency: 2, nodeCount: 2 });
    return calls.flatMap((call) => findOmission(call)?.kind ?? []);
  }

  test("is an omission if it began after the write had ended", () => {
    expect(listOmissions([WRITE_BEGINS, WRITE_ENDS, READ_BEGINS, READ_ENDS])).toEqual(["unread-write"]);
  });

  test("is no omission if the two overlap", () => {
    expect(listOmissions([WRITE_BEGINS, READ_BEGINS, WRITE_ENDS, READ_ENDS])).toEqual([]);
  });
});

describe("a read that returns an older value than n0's overwrite", () => {
  const write = (node: number, value: number) => [
    `${node} invoke txn [[:w 1 ${value}]]`,
    `${node} ok txn [[:w 1 ${value}]]`,
  ];
  const read = (node: number, value: number) => [
    `${node} invoke txn [[:r 1 nil]]`,
    `${node} ok txn [[:r 1 ${value}]]`,
  ];

  test.each([
    { kind: "lost-write", why: "n0 had returned that value", writer: 1, heldByN0: 1, heldByN1: 1 },
    { kind: "lost-write", why: "n0 had written that value", writer: 0, heldByN0: 2, heldByN1: 1 },
    { kind: undefined, why: "n0 may never have received that value", writer: 1, heldByN0: 2, heldByN1: 1 },
    { kind: undefined, why: "that value arrived after the overwrite", writer: 0, heldByN0: 2, heldByN1: 2 },
  ])("is $kind if $why", ({ kind, writer, heldByN0, heldByN1 }) => {
    const finalLines = [...read(0, heldByN0), ...read(1, heldByN1), ...write(0, 3), ...read(1, 1)];
    const lines = [...write(writer, 1), ...write(0, 2), ...finalLines.map((line) => `${line} final`)];
    const history = historyOf(lines.join("\n"));
    const findOmission = inspectFinalReads(history, { concurrency: 2, nodeCount: 2 });
    expect(listFinalCalls(history).map(findOmission).at(-1)?.kind).toBe(kind);
  });
});

describe("a node that refuses", () => {
  const REFUSAL = ["2 invoke read nil", "2 fail read nil"];
  const options = { patience: NS_PER_MS, concurrency: NODES.length, maelstromCompat: false };
  const judgeWithLeader = (lines: readonly string[]) =>
    checkFinalPhase(toRun(lines), { ...options, allowsSingleLeader: true }).valid;

  test("may be a follower if the other nodes serve one after the other", () => {
    const served = ["0 invoke read nil", "0 ok read 1", "1 invoke read nil", "1 ok read 1"];
    expect(judgeWithLeader([...served, ...REFUSAL])).toBe(true);
  });

  test.each([
    ["crosses", ["0 invoke read nil", "1 invoke read nil", "0 ok read 1", "1 ok read 1"]],
    ["encloses", ["0 invoke read nil", "1 invoke read nil", "1 ok read 1", "0 ok read 1"]],
  ])("fails if one node's success %s another's, which shows that followers serve", (_, served) => {
    expect(judgeWithLeader([...served, ...REFUSAL])).toBe(false);
  });

  test("has the whole patience, from the start of its first attempt to the end of its last", () => {
    const run = toRun([...REFUSAL, ...REFUSAL]);
    expect(checkFinalPhase(run, { ...options, patience: 3 * NS_PER_MS }).valid).toBe(false);
    expect(checkFinalPhase(run, { ...options, patience: 3 * NS_PER_MS + 1 }).valid).toBe(true);
  });
});

test("a type counts as refused only if the last attempt began a whole patience after the first began", () => {
  const attempt = ["0 invoke ask-again nil", "0 fail ask-again nil"];
  const calls = listFinalCalls(toFinalHistory([...attempt, ...attempt])).map((call) => ({
    ...call,
    node: "n0",
  }));
  expect(findRefusedType(calls, ["n0"], { patience: 2 * NS_PER_MS })).toMatchObject([{ attemptCount: 2 }]);
  expect(findRefusedType(calls, ["n0"], { patience: 2 * NS_PER_MS + 1 })).toEqual([]);
});
