/** Anomalies get the names that Adya and Jepsen give them. */

import { concurrent, fail, info, ok, serial } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { Phenomenon } from "../../src/wording/phenomena.ts";
import { checkListAppend, checkRwRegister } from "../checkers-with-findings.ts";
import { TxnRunBuilder } from "./txn-run-builder.ts";

function explainLists(history: readonly Operation[], model = "serializable") {
  return checkListAppend(runOfHistory(history), { consistencyModels: [model] }).findings;
}

const WRITE_SKEW = serial(ok("[[:r 1 nil] [:append 2 1]]"), ok("[[:r 2 nil] [:append 1 1]]"));

const EXAMPLES: Readonly<Record<Exclude<Phenomenon, "stale-read">, readonly Operation[]>> = {
  "write-cycle": concurrent(
    ok("[[:append 1 1] [:append 2 1]]"),
    ok("[[:append 1 2] [:append 2 2]]"),
    ok("[[:r 1 [1 2]] [:r 2 [2 1]]]"),
  ),
  "aborted-read": serial(fail("[[:append 1 1]]"), ok("[[:r 1 [1]]]")),
  "intermediate-read": concurrent(ok("[[:append 1 1] [:append 1 2]]"), ok("[[:r 1 [1]]]")),
  "circular-information-flow": concurrent(ok("[[:append 1 1] [:r 2 [1]]]"), ok("[[:append 2 1] [:r 1 [1]]]")),
  "single-anti-dependency": concurrent(
    ok("[[:append 1 1]]"),
    ok("[[:r 1 [1]] [:append 2 1]]"),
    ok("[[:r 2 [1]] [:r 1 nil]]"),
  ),
  "anti-dependency-cycle": concurrent(
    ok("[[:r 2 nil] [:append 1 1]]"),
    ok("[[:r 3 nil] [:append 2 1]]"),
    ok("[[:r 1 nil] [:append 3 1]]"),
  ),
  "read-skew": concurrent(ok("[[:append 1 1] [:append 2 1]]"), ok("[[:r 1 [1]] [:r 2 nil]]")),
  "lost-update": concurrent(ok("[[:r 1 nil] [:append 1 1]]"), ok("[[:r 1 nil] [:append 1 2]]")),
  "write-skew": WRITE_SKEW,
  "non-repeatable-read": concurrent(ok("[[:append 1 1]]"), ok("[[:r 1 nil] [:r 1 [1]]]")),
  internal: serial(ok("[[:append 1 1] [:r 1 nil]]")),
  "future-read": serial(ok("[[:r 1 [1]] [:append 1 1]]")),
  "garbage-read": serial(ok("[[:r 1 [7]]]")),
  "duplicate-element": serial(ok("[[:append 1 1]]"), ok("[[:r 1 [1 1]]]")),
  "incompatible-order": concurrent(
    ok("[[:append 1 1]]"),
    ok("[[:append 1 2]]"),
    ok("[[:r 1 [1 2]]]"),
    ok("[[:r 1 [2 1]]]"),
  ),
};

test.each(Object.entries(EXAMPLES))("%s is named, in a single finding", (phenomenon, history) => {
  const definitions = explainLists(history).map(({ story }) => story.phrases.quotes[0]);
  expect(definitions).toEqual([{ id: "detail-phenomenon", params: { phenomenon } }]);
});

test("write skew is shown as a cycle, without a rule about real time", () => {
  const story = explainLists(WRITE_SKEW)[0]?.story;
  expect(story?.headline).toBe(
    "Write skew: process 0 and process 1 missed each other's writes (keys 1 and 2).",
  );
  expect(story?.because).not.toContain("later read");
  expect(story?.quotes?.slice(1)).toEqual([
    "T1 -rw-> T3: T1's read of key 1 missed T3's value 1.",
    "T3 -rw-> T1: T3's read of key 2 missed T1's value 1.",
  ]);
});

test("two transactions that read different versions of a key are not a lost update", () => {
  const history = concurrent(ok("[[:r 9 nil] [:append 9 2]]"), ok("[[:append 9 1] [:r 9 [1]]]"));
  expect(explainLists(history).map(({ story }) => story.phrases.headline.id)).toEqual(["txn-cycle"]);
});

test("a future read is named, and not the cycles that it causes", () => {
  const history = serial(ok("[[:w 9 3]]"), ok("[[:r 9 4] [:w 9 4]]"), ok("[[:r 9 4] [:w 9 7]]"));
  const { findings } = checkRwRegister(runOfHistory(history));
  expect(findings.map(({ story }) => story.headline)).toEqual([
    "Future read: process 1 received value 4 for key 9, which the same transaction writes only after that read.",
  ]);
});

test("an intermediate read shows both writes, and does not call an indeterminate writer confirmed", () => {
  const history = serial(info("[[:w 9 1] [:w 9 2]]"), ok("[[:r 9 1]]"));
  const [finding] = checkRwRegister(runOfHistory(history)).findings;
  expect(finding?.story.steps.map(({ sentence }) => sentence).slice(0, 2)).toEqual([
    "process 0 writes 1 to key 9, writes 2 to it",
    "process 0 receives no reply",
  ]);
});

test("a failed transaction that timed out is shown as unanswered, not as aborted", () => {
  const history = EXAMPLES["aborted-read"].map((op) =>
    op.type === "fail" ? { ...op, error: keyword("net-timeout") } : op,
  );
  const steps = explainLists(history)[0]?.story.steps ?? [];
  const silences = steps.filter(({ role }) => role === "silence");
  expect(silences.map(({ phrase }) => phrase.id)).toEqual(["step-no-reply"]);
});

test("a read that comes back as a write is blamed on the node, not on the clients", () => {
  const run = new TxnRunBuilder();
  run.execute("n0", ["w", 7, 1]);
  run.commit(run.begin("n0", ["r", 7, null]), ["w", 7, 1]);
  run.execute("n0", ["r", 7, 1]);
  expect(run.diagnoseUnder("serializable")[0]?.story.headline).toMatch(/^n0 replied to /);
});
