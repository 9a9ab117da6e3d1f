import { checkEcho, runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { judgeAndDiagnose } from "../../test/checkers-with-findings.ts";

/** An echo that was answered after 19.7 s, by a machine whose timers were as late as said. */
function told(lateness: number, isAnswered = true) {
  const script = new Script();
  script.operation(10, 1, "n0", "echo", "a", { at: 5_010, type: "info", error: keyword("net-timeout") });
  if (isAnswered) script.fault(19_710, "n0", { fault: "late-reply", line: "{}", client: "c1", request: 1 });
  else
    script.operation(9_000, 1, "n0", "echo", "b", {
      at: 9_003,
      type: "ok",
      value: { type: "echo_ok", echo: "b" },
      reply: { type: "echo_ok", echo: "b", in_reply_to: 2 },
    });
  const options = { maelstromCompat: false, availability: "total", lateness } as const;
  const { findings } = judgeAndDiagnose(runOfEvents(script.events), checkEcho, options);
  return findings.map(({ severity, story }) => `${severity}: ${story.headline}`);
}

test("where the workbench's own timers were as late, the machine is blamed and not the node", () => {
  expect(told(15e9)).toEqual([
    "error: This machine was too busy for the test: its own timers were 15.000 s late.",
  ]);
});

test("a client that waited in vain while the machine stood still is no fault of the node either", () => {
  expect(told(7e9, false)).toEqual([
    "error: This machine was too busy for the test: its own timers were 7.000 s late.",
  ]);
  expect(told(600e6, false)).toEqual(["error: 1 operation of 2 failed, though every one must succeed."]);
});

test("where they were not, the node is", () => {
  expect(told(600e6)).toEqual(["error: n0 took 19.7 s to answer an echo."]);
});
