import { keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { findBrokenFunctions } from "./unexplained-failures.ts";

type Step = readonly Omit<Operation, "index" | "time">[];

function call(f: string, type: Operation["type"]): Step {
  const invocation = { type: "invoke", process: 0, f, value: null } as const;
  return [invocation, { ...invocation, type }];
}

function injectFault(f: string, value: Operation["value"]): Step {
  const operation = { type: "info", process: "nemesis", f, value } as const;
  return [operation, operation];
}

const write = call("write", "ok");
const read = call("read", "ok");
const failedCas = call("cas", "fail");

/** A cas that fails with this error while the other request is in progress. */
function failDuring(other: Step, error: string): Step {
  const cas = failedCas.map((operation) => ({ ...operation, process: 1, error: [keyword(error), "no"] }));
  return [...other.slice(0, 1), ...cas, ...other.slice(1)];
}

const cut = injectFault("start-partition", [keyword("isolated"), new Map([["n0", new Set(["n1"])]])]);
const heal = injectFault("stop-partition", keyword("network-healed"));

test.each<[string, readonly Step[], readonly string[]]>([
  ["before the node has served any request", [failedCas, write], []],
  ["in a conflict", [write, failDuring(write, "txn-conflict")], []],
  ["in a conflict with a failing read", [read, failDuring(call("read", "fail"), "txn-conflict")], []],
  ["with a conflict error, but alone", [write, failDuring([], "txn-conflict")], ["cas"]],
  ["with a crash, beside another request", [write, failDuring(write, "crash")], ["cas"]],
  ["during a partition", [write, cut, write, failedCas, heal], []],
  ["after a heal, before any success", [write, cut, heal, failedCas], []],
  ["after a heal and a success", [write, cut, heal, write, failedCas], ["cas"]],
  ["before a partition", [write, failedCas, cut, heal], ["cas"]],
  ["once, and then succeeds", [write, failedCas, call("cas", "ok")], []],
])("a cas that fails %s", (_, steps, broken) => {
  const history = steps.flat().map((operation, index) => ({ ...operation, index, time: index }));
  expect([...findBrokenFunctions(runOfHistory(history), () => false)]).toEqual(broken);
});
