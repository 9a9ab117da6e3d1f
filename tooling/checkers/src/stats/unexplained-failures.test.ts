import { keyword, type Operation, runOfHistory } from "@gossip-glomers/history";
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
const failedCas = call("cas", "fail");

/** A cas that fails with this error while a write is in progress. */
function failDuringWrite(error: string): Step {
  const cas = failedCas.map((operation) => ({ ...operation, process: 1, error: [keyword(error), "no"] }));
  return [...write.slice(0, 1), ...cas, ...write.slice(1)];
}

const cut = injectFault("start-partition", [keyword("isolated"), new Map([["n0", new Set(["n1"])]])]);
const heal = injectFault("stop-partition", keyword("network-healed"));

test.each<[string, readonly Step[], readonly string[]]>([
  ["before the node has served any request", [failedCas, write], []],
  ["in a conflict", [write, failDuringWrite("txn-conflict")], []],
  ["with a crash, beside another request", [write, failDuringWrite("crash")], ["cas"]],
  ["during a partition", [write, cut, write, failedCas, heal], []],
  ["after a heal, before any success", [write, cut, heal, failedCas], []],
  ["after a heal and a success", [write, cut, heal, write, failedCas], ["cas"]],
  ["before a partition", [write, failedCas, cut, heal], ["cas"]],
  ["once, and then succeeds", [write, failedCas, call("cas", "ok")], []],
])("a cas that fails %s", (_, steps, broken) => {
  const history = steps.flat().map((operation, index) => ({ ...operation, index, time: index }));
  expect([...findBrokenFunctions(runOfHistory(history), () => false)]).toEqual(broken);
});
