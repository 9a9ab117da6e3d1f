import { parseTestArguments } from "@gossip-glomers/engine";
import { keyword, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { withScript } from "./changes.ts";
import { extractScript } from "./extract-script.ts";
import { compareSizes, measureRun } from "./size.ts";

test("a run with random kills has as many faults as the script that repeats it", () => {
  const value = new Map([["n0", keyword("killed")]]);
  // Each operation of the nemesis has an invocation and a completion.
  const names = ["kill", "start", "kill", "start"].flatMap((f) => [f, f]);
  const events = names.map((f, index): TraceEvent => {
    return { kind: "op", at: index, op: { index, time: index, type: "info", process: "nemesis", f, value } };
  });
  const run = runOfEvents(events);
  const random = parseTestArguments(["-w", "echo", "--bin", "./echo", "--faults", "kill", "--loss", "0.1"]);
  const scripted = withScript(random, extractScript(run, random));
  expect([measureRun(run, random).faults, measureRun(run, scripted).faults]).toEqual([3, 3]);
});

test("messages decide the order only if two runs have equally many parts", () => {
  const size = { nodes: 3, operations: 4, faults: 1, messages: 100 };
  expect(compareSizes({ ...size, faults: 0, messages: 900 }, size)).toBeLessThan(0);
  expect(compareSizes({ ...size, messages: 99 }, size)).toBeLessThan(0);
});
