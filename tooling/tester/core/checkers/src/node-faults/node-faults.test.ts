import { keyword, type NodeFault, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { Script } from "../../test/script.ts";
import { checkNodeFaults } from "./node-faults.ts";

test.each<[fault: NodeFault, valid: boolean]>([
  [{ fault: "not-json", line: "hello", reason: "no" }, false],
  [{ fault: "malformed-message", line: "{}", reason: "/time must not be there" }, false],
  [{ fault: "unknown-address", line: "{}", address: "n99" }, false],
  [{ fault: "late-reply", line: "{}", client: "c4", request: null }, false],
  [{ fault: "trailing-text", line: "{}{}", text: "{}" }, true],
  [{ fault: "flood", stream: "stderr", line: "x", reason: "too many lines" }, true],
])("after %j, valid is %s, and always true for Maelstrom's verdict", (fault, valid) => {
  const script = new Script();
  script.fault(5, "n0", fault);
  const run = runOfEvents(script.events);
  expect(checkNodeFaults(run, { maelstromCompat: false })).toMatchObject({
    valid,
    analysis: { faults: run.nodeFaults },
  });
  expect(checkNodeFaults(run, { maelstromCompat: true }).valid).toBe(true);
});

test("a late reply is delayedByLoad only if the tester's own timers were equally late", () => {
  const script = new Script();
  script.operation(10, 1, "n0", "echo", "a", { at: 5_010, type: "info", error: keyword("net-timeout") });
  script.fault(19_710, "n0", { fault: "late-reply", line: "{}", client: "c1", request: 1 });
  const run = runOfEvents(script.events);
  expect(checkNodeFaults(run, { maelstromCompat: false, lateness: 15e9 })).toMatchObject({
    valid: true,
    analysis: { faults: [], delayedByLoad: new Set(run.nodeFaults) },
  });
  expect(checkNodeFaults(run, { maelstromCompat: false, lateness: 600e6 }).valid).toBe(false);
});

test.each([
  { stalledAtMs: 100, valid: true },
  { stalledAtMs: 8_000, valid: false },
])("a late reply is delayedByLoad only after a straggler: %j", ({ stalledAtMs, valid }) => {
  const script = new Script();
  script.fault(7_000, "n0", { fault: "late-reply", line: "{}", client: "c1", request: 1 });
  const time = stalledAtMs * 1e6;
  const value = [["n0", "n1", 3_000, 1]];
  const op = { index: 0, time, type: "info", process: "nemesis", f: "stall-links", value } as const;
  const run = runOfEvents([...script.events, { kind: "op", at: time, op }]);
  expect(checkNodeFaults(run, { maelstromCompat: false }).valid).toBe(valid);
});
