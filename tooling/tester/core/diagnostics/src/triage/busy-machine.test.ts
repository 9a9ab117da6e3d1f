import { checkEcho } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, NS_PER_MS, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { judgeAndDiagnose } from "../../test/checkers-with-findings.ts";

/** A client sends n0 an echo at 10 ms, and times out five seconds later. */
function scriptTimeout(): Script {
  const script = new Script();
  script.operation(10, 1, "n0", "echo", "a", { at: 5_010, type: "info", error: keyword("net-timeout") });
  return script;
}

/** n0 replies to that echo after 19.7 s. */
function scriptLateReply(): Script {
  const script = scriptTimeout();
  script.fault(19_710, "n0", { fault: "late-reply", line: "{}", client: "c1", request: 1 });
  return script;
}

/** n0 never replies to that echo, but promptly to the next. */
function scriptMissingReply(): Script {
  const script = scriptTimeout();
  script.operation(9_000, 1, "n0", "echo", "b", {
    at: 9_003,
    type: "ok",
    value: { type: "echo_ok", echo: "b" },
    reply: { type: "echo_ok", echo: "b", in_reply_to: 2 },
  });
  return script;
}

/** `latenessMs` is how late the tester's own timers fired. */
function listHeadlines({ events }: Script, { latenessMs }: { readonly latenessMs: number }) {
  const options = {
    maelstromCompat: false,
    availability: "total",
    lateness: latenessMs * NS_PER_MS,
  } as const;
  const { findings } = judgeAndDiagnose(runOfEvents(events), checkEcho, options);
  return findings.map(({ severity, story }) => `${severity}: ${story.headline}`);
}

test("a late reply is blamed on the machine if its timers were about as late", () => {
  expect(listHeadlines(scriptLateReply(), { latenessMs: 15_000 })).toEqual([
    "error: This machine was too busy for the test: the tester's timers fired 15.000 s late.",
  ]);
});

test("a late reply is blamed on the node if the timers were only slightly late", () => {
  expect(listHeadlines(scriptLateReply(), { latenessMs: 600 })).toEqual([
    "error: n0 took 19.7 s to reply to an echo request.",
  ]);
});

test("a timeout is blamed on the machine if it stalled for longer than the client waited", () => {
  expect(listHeadlines(scriptMissingReply(), { latenessMs: 7_000 })).toEqual([
    "error: This machine was too busy for the test: the tester's timers fired 7.000 s late.",
  ]);
});

test("a timeout is blamed on the node if the timers were only slightly late", () => {
  expect(listHeadlines(scriptMissingReply(), { latenessMs: 600 })).toEqual([
    "error: 1 of 2 operations did not succeed, but all must succeed.",
  ]);
});
