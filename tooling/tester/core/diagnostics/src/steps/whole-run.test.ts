import { checkCounter } from "@gossip-glomers/checkers";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import type { Story } from "../finding/story.ts";
import { expandToWholeRun } from "./whole-run.ts";

/** n0 and n1 add 1 and 2, exchange their totals, and then `between` runs. In the end n0 answers 7. */
function expand(between: (run: RunBuilder) => void): Story | undefined {
  const run = new RunBuilder();
  run.reply(run.callAdd("n0", 1), { type: "add_ok" });
  run.reply(run.callAdd("n1", 2), { type: "add_ok" });
  run.send("n0", "n1", { type: "state", total: 1 });
  run.send("n1", "n0", { type: "state", total: 2 });
  between(run);
  const read = run.wait(5000).call("n0", { type: "read" });
  run.reply(read, { type: "read_ok", value: 7 }, { type: "ok", value: 7, final: true });
  // This is sent in the same instant as the wrong reply.
  run.send("n0", "n1", { type: "afterwards" });
  const [finding] = run.diagnose(checkCounter);
  if (finding === undefined) throw new Error("the run is valid");
  return expandToWholeRun(runOfEvents(run.events), finding, "screen")?.story;
}

function listSentences(between: (run: RunBuilder) => void): readonly string[] | undefined {
  return expand(between)?.steps.map(({ sentence }) => sentence);
}

test("every operation and message up to the failure is drawn", () => {
  expect(listSentences(() => {})).toMatchInlineSnapshot(`
    [
      "c0 asks n0 to add 1; n0 replies ok",
      "c2 asks n1 to add 2; n1 replies ok",
      "n0 sends n1 "state": total 1",
      "n1 sends n0 "state": total 2",
      "c4 asks n0 to read",
      "n0 returns 7",
    ]
  `);
});

test("equal messages take one step, and a lost one is not counted among them", () => {
  const sentences = listSentences((run) => {
    for (let count = 0; count < 50; count++) run.wait(10).send("n0", "n1", { type: "state", total: 1 });
    run.drop(run.sendInFlight("n0", "n1", { type: "state", total: 1 }));
  });
  expect(sentences?.filter((sentence) => sentence.startsWith("n0 sends"))).toMatchInlineSnapshot(`
    [
      "n0 sends n1 "state": total 1; 50 more times until 0.502 s",
      "n0 sends n1 "state": total 1, but the message is lost",
    ]
  `);
});

test("gossip whose values drift keeps its first values and its last", () => {
  const sentences = listSentences((run) => {
    for (let tick = 1; tick <= 50; tick++) run.wait(10).send("n0", "n1", { type: "clock", tick });
  });
  expect(sentences?.filter((sentence) => sentence.includes("clock"))).toMatchInlineSnapshot(`
    [
      "n0 sends n1 "clock": tick 1",
      "n0 sends n1 "clock": tick 2; 47 similar steps until 0.492 s",
      "n0 sends n1 "clock": tick 50",
    ]
  `);
});

test("a run that does not fit is not shown in part", () => {
  const sentences = listSentences((run) => {
    for (let type = 0; type < 30; type++) run.send("n0", "n1", { type: `type${type}` });
  });
  expect(sentences).toBeUndefined();
});

test.each([
  ["n0", "n1"],
  // The selected steps omit n2's messages, because those do not lead to the wrong reply.
  ["n2", "n3"],
])("a msg_id that %s used twice is named once", (node, peer) => {
  const story = expand((run) => {
    run.send(node, peer, { type: "relay", value: 1, msg_id: 9 });
    run.send(node, peer, { type: "relay", value: 2, msg_id: 9 });
    run.send(peer, node, { type: "relay_ok", in_reply_to: 9 });
  });
  expect(story?.quotes?.filter((quote) => quote.includes("msg_id"))).toEqual([
    `${node} used msg_id 9 for 2 different requests, among them message 6.`,
  ]);
});

test("drifting values are folded only if the run would not fit, also across a read, and both ends are shown", () => {
  function listClocks(count: number): readonly string[] | undefined {
    const sentences = listSentences((run) => {
      for (let tick = 1; tick <= count; tick++) {
        run.wait(10).send("n0", "n1", { type: "clock", tick });
        if (tick !== 3) continue;
        run.reply(run.call("n1", { type: "read" }), { type: "read_ok", value: 3 }, { type: "ok", value: 3 });
      }
    });
    return sentences?.flatMap((sentence) => /tick .*/.exec(sentence) ?? []);
  }
  expect(listClocks(6)).toHaveLength(6);
  expect(listClocks(30)).toEqual(["tick 1", expect.stringMatching(/^tick 2; 27 similar/), "tick 30"]);
});

test("a repeated read is counted at its request and at its reply, with the share of other clients", () => {
  const sentences = listSentences((run) => {
    for (let count = 0; count < 3; count++) {
      const call = run.wait(10).call("n1", { type: "read" });
      run.send("n1", "n0", { type: "ping" });
      run.reply(call, { type: "read_ok", value: 3 }, { type: "ok", value: 3 });
    }
  });
  expect(sentences?.slice(4, -2)).toEqual([
    "c4 asks n1 to read; 2 more times until 0.035 s, 2 with 2 other clients",
    'n1 sends n0 "ping"; 2 more times until 0.035 s',
    "n1 returns 3; 2 more times until 0.035 s, 2 with 2 other clients",
  ]);
});

test("equal writes keep their steps, and a refusal says what was asked", () => {
  const sentences = listSentences((run) => {
    for (const from of [1, 2]) {
      run.reply(run.callAdd("n1", 0), { type: "add_ok" });
      run.send("n1", "lin-kv", { type: "cas", key: "sum", from, to: from + 1, msg_id: from });
      run.send("lin-kv", "n1", { type: "error", code: 20, in_reply_to: from });
    }
  });
  expect(sentences?.slice(4, -2)).toEqual([
    "c4 asks n1 to add 0; n1 replies ok",
    `lin-kv rejects n1's cas from 1 to 2: "sum" does not exist`,
    "c6 asks n1 to add 0; n1 replies ok",
    `lin-kv rejects n1's cas from 2 to 3: "sum" does not exist`,
  ]);
});

test("a message that differs in more than its round number keeps its step", () => {
  const story = expand((run) => {
    for (let round = 1; round <= 33; round++)
      run.wait(10).send("n0", "n1", { type: "share", state: { round, count: round === 12 ? 21 : 3 } });
  });
  const shares = story?.steps.map(({ sentence }) => sentence).filter((text) => text.includes("share"));
  expect(shares?.filter((text) => /similar|"count":21/.test(text))).toEqual([
    expect.stringContaining("10 similar"),
    expect.stringMatching(/"count":21[^;]*$/),
    expect.stringContaining("20 similar"),
  ]);
});

test("repeats at the time of their step do not say until when", () => {
  const sentences = listSentences((run) => run.send("n0", "n1", { type: "state", total: 1 }));
  expect(sentences).toContain('n0 sends n1 "state": total 1; 1 more time');
});
