/** Nodes with one bug each: the findings must name the bug, and everything that they state must be true. */
import { checkSetFull } from "@gossip-glomers/checkers";
import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import type { Finding } from "../../src/finding/finding.ts";
import type { PhraseId } from "../../src/wording/phrase.ts";
import { judgeAndDiagnose } from "../checkers-with-findings.ts";
import { decodeSetValues } from "../proofs/value-decoders.ts";
import { verifyFindings } from "../proofs/verify-findings.ts";
import { RunBuilder } from "../run-builder.ts";
import { type Scenario, simulateCluster } from "./cluster.ts";
import { fullStateNode, queueingNode } from "./nodes.ts";

const SEEDS = [1, 2, 3, 4, 5];

/** It takes this many values to establish which field of a message carries them. */
const VALUES = Array.from({ length: 20 }, (_, index) => 100 + index);

/** Also verifies every fact and step against the trace. */
function diagnose(scenario: Scenario, seed: number): readonly Finding[] {
  return diagnoseEvents(simulateCluster(scenario, seed));
}

function diagnoseEvents(events: readonly TraceEvent[]): readonly Finding[] {
  const options = { availability: null, maelstromCompat: false };
  const { findings } = judgeAndDiagnose(runOfEvents(events), checkSetFull, options);
  expect(verifyFindings(findings, events, decodeSetValues).problems).toEqual([]);
  return findings;
}

function readSet(run: RunBuilder, node: string, value: readonly number[]): void {
  run.reply(run.call(node, { type: "read" }), { type: "read_ok", messages: value }, { type: "ok", value });
}

/** For each case of the leading finding, the ids of the phrases that explain it. */
function listExplanations(scenario: Scenario): readonly (readonly PhraseId[])[] {
  const stories = SEEDS.flatMap((seed) => diagnose(scenario, seed)[0]?.story ?? []);
  const cases = stories.flatMap((story) => [story, ...story.others]);
  return cases.map(({ phrases }) => phrases.because.map(({ id }) => id));
}

test.each<[string, Scenario]>([
  ["merges whole sets", { createNode: fullStateNode(), hasPartition: true }],
  ["resends until it gets an acknowledgement", { createNode: queueingNode(), hasPartition: true }],
])("finds nothing wrong with a node that %s", (_, scenario) => {
  for (const seed of SEEDS) expect(diagnose(scenario, seed)).toEqual([]);
});

test.each<[string, Scenario, PhraseId]>([
  ["replaces its set", { createNode: fullStateNode("replaces-its-set") }, "value-read-then-lost"],
  ["ignores its peers", { createNode: fullStateNode("ignores-peers") }, "number-delivered"],
  ["drops 0", { createNode: fullStateNode("drops-zero") }, "write-ignored"],
  ["stores nothing", { createNode: () => ({ add() {}, receive() {}, read: () => [] }) }, "write-ignored"],
  ["never resends", { createNode: queueingNode("never-resends"), hasPartition: true }, "write-lost"],
  [
    "gives up after three attempts",
    { createNode: queueingNode("gives-up-after-three"), hasPartition: true },
    "write-lost",
  ],
  ["loses its memory in a restart", { createNode: queueingNode(), hasRestart: true }, "killed-in-between"],
])("names the bug in most cases of a node that %s", (_, scenario, expected) => {
  const explanations = listExplanations(scenario);
  const naming = explanations.filter((ids) => ids.includes(expected));
  expect(naming.length / explanations.length).toBeGreaterThan(0.5);
});

test("marks the gossip that a node left a value out of", () => {
  const stories = SEEDS.flatMap(
    (seed) => diagnose({ createNode: queueingNode("skips-the-first") }, seed)[0]?.story ?? [],
  );
  const rootCauses = stories.map(({ steps }) => steps.find(({ isRootCause }) => isRootCause)?.phrase.id);
  expect(rootCauses).toContain("step-sends-without");
});

test("shows that a missing value is inside another element", () => {
  const [finding] = diagnose({ createNode: fullStateNode("stores-the-list-as-a-value") }, 1);
  expect(finding?.story.steps.find(({ isWrong }) => isWrong)?.sentence).toMatch(/inside another element$/);
  expect(finding?.story.phrases.headline).toMatchObject({
    id: "collection-returned-as-value",
    params: { node: "n0", value: { edn: "[0 1]" } },
  });
});

test("shows the lost message of a node that encodes its values, and does not say that it told nobody", () => {
  const run = new RunBuilder();
  const add = run.callBroadcast("n1", 5);
  run.drop(run.sendInFlight("n1", "n0", { type: "update", data: btoa("5") }));
  run.reply(add, { type: "broadcast_ok" });
  readSet(run.wait(5000), "n0", []);
  const story = diagnoseEvents(run.events)[0]?.story;
  expect(story?.because).toBe(
    'n1 had value 5, but its "update" message to n0 was lost to a partition. ' +
      "The values in these messages could not be decoded.",
  );
  expect(story?.steps.find(({ isRootCause }) => isRootCause)?.role).toBe("lost");
});

test.each([
  ["text", { data: btoa("5") }],
  ["bytes", { data: [1, 1, 200, 53] }],
])("states no fate for a value that may have arrived as %s", (_, payload) => {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  run.send("n1", "n0", { type: "update", ...payload });
  readSet(run.wait(5000), "n0", []);
  expect(diagnoseEvents(run.events)[0]?.story.because).toBe("");
});

test("blames the kills that destroyed both copies, and not one from which the node recovered", () => {
  const run = new RunBuilder();
  function share(from: string, to: string, value: number): void {
    run.send(from, to, { type: "share", values: [value] });
  }
  function restart(node: string): void {
    run.wait(1000).kill(node);
    run.start(node);
  }
  for (const value of VALUES) {
    run.reply(run.callBroadcast("n1", value), { type: "broadcast_ok" });
    share("n1", "n0", value);
    readSet(run, "n0", VALUES.slice(0, VALUES.indexOf(value) + 1));
  }
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  share("n1", "n0", 5);
  restart("n1");
  share("n0", "n1", 5);
  restart("n1");
  restart("n0");
  for (const node of ["n0", "n1"]) readSet(run.wait(5000), node, VALUES);
  const story = diagnoseEvents(run.events)[0]?.story;
  const kills = story?.steps.filter(({ role }) => role === "killed") ?? [];
  const [second, third] = kills.slice(-2);
  expect(story?.phrases.because.slice(1)).toMatchObject([
    { id: "killed-in-between", params: { node: "n1", at: second?.at } },
    { id: "holders-killed", params: { nodes: ["n0"], lastAt: third?.at } },
  ]);
  expect(kills.filter(({ isRootCause }) => isRootCause)).toEqual([second]);
});

test.each([
  { count: 2, drawn: 2 },
  { count: 20, drawn: 0 },
])(
  "draws $drawn of $count messages that arrived between a read with a value and one without",
  ({ count, drawn }) => {
    const run = new RunBuilder();
    run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
    run.send("n1", "n0", { type: "early" });
    readSet(run, "n0", [5]);
    const ids = Array.from({ length: count }, () => run.send("n1", "n0", { type: "reset" }));
    readSet(run.wait(5000), "n0", []);
    const steps = diagnoseEvents(run.events)[0]?.story.steps.filter(({ role }) => role === "told");
    expect(steps).toMatchObject(ids.slice(0, drawn).map((message) => ({ message, mayHaveErased: true })));
  },
);

test("says that a value was late if it arrived after the last read", () => {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  const gossip = run.sendInFlight("n1", "n0", { type: "gossip", values: [5] });
  readSet(run.wait(5000), "n0", []);
  run.deliver(gossip);
  expect(diagnoseEvents(run.events)[0]?.story.because).toBe(
    `n1 had value 5, but its "gossip" message reached n0 after the client's request did.`,
  );
});

test("does not say that a value was late if the reader asked for it, and got it before replying", () => {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  const read = run.wait(5000).call("n0", { type: "read" });
  run.send("n0", "n1", { type: "pull", msg_id: 1 });
  run.send("n1", "n0", { type: "pull_ok", values: [5], in_reply_to: 1 });
  run.reply(read, { type: "read_ok", messages: [] }, { type: "ok", value: [], final: true });
  expect(diagnoseEvents(run.events)[0]?.story.because).toBe("");
});

test("does not say that a value was late if it arrived unasked while the reader waited to reply", () => {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  const read = run.wait(5000).call("n0", { type: "read" });
  run.wait(50).send("n1", "n0", { type: "gossip", values: [5] });
  run.wait(50).reply(read, { type: "read_ok", messages: [] }, { type: "ok", value: [], final: true });
  expect(diagnoseEvents(run.events)[0]?.story.because).toBe("");
});

test("tells a node that sends nothing who its neighbours are", () => {
  const run = new RunBuilder();
  run.send("c9", "n0", { type: "topology", topology: { n0: ["n1"], n1: ["n0"] } });
  run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
  readSet(run.wait(5000), "n1", []);
  expect(diagnoseEvents(run.events)[0]?.story.because).toMatch(
    /"topology" message listed n1 as n0's neighbour\./,
  );
});

test.each([
  ["after its last gossip", true],
  ["while it still gossiped", false],
])("blames an error that a silent node logged %s: %s", (_, isLoggedLast) => {
  const run = new RunBuilder();
  const logError = () => run.log("n0", "TypeError: peers is not iterable");
  if (!isLoggedLast) logError();
  for (const [index, value] of VALUES.entries()) {
    run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
    run.send("n0", "n1", { type: "gossip", values: [value] });
    readSet(run, "n1", VALUES.slice(0, index + 1));
  }
  run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
  if (isLoggedLast) logError();
  readSet(run.wait(5000), "n0", [...VALUES, 5]);
  readSet(run, "n1", VALUES);
  const because = diagnoseEvents(run.events)[0]?.story.because;
  expect(because).toMatch(/^n0 had value 5, but no node had sent it to n1\./);
  expect(because?.includes("TypeError")).toBe(isLoggedLast);
});

test("does not ask a node to keep its peers' values if no peer's message reached it", () => {
  const run = new RunBuilder();
  for (const value of VALUES) run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
  run.reply(run.callBroadcast("n1", 5), { type: "broadcast_ok" });
  run.send("n1", "n1", { type: "tick" });
  run.send("n1", "n0", { type: "packed", text: "BQ==" });
  readSet(run.wait(5000), "n0", [...VALUES, 5]);
  readSet(run, "n1", [5]);
  expect(diagnoseEvents(run.events)[0]?.story.because).toBe("");
});

/**
 * n0 sends 20 values to both peers, but value 5 only to n1. `between` runs before the last reads, where n2
 * lacks 5.
 */
function explainMissingAtN2(between: (run: RunBuilder) => void): Finding["story"] | undefined {
  const run = new RunBuilder();
  for (const [index, value] of VALUES.entries()) {
    run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
    for (const peer of ["n1", "n2"]) {
      run.send("n0", peer, { type: "gossip", values: [value] });
      readSet(run, peer, VALUES.slice(0, index + 1));
    }
  }
  run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
  run.send("n0", "n1", { type: "gossip", values: [5] });
  between(run);
  for (const node of ["n0", "n1"]) readSet(run.wait(5000), node, [...VALUES, 5]);
  readSet(run, "n2", VALUES);
  return diagnoseEvents(run.events)[0]?.story;
}

test.each([
  { fields: { message: 1 }, marked: "n1 acknowledges it" },
  { fields: { messages: [1] }, marked: 'n1 sends n0 "gossip": messages [1]' },
])(
  "in a short run, a message with $fields is marked only if it had room for the value",
  ({ fields, marked }) => {
    const run = new RunBuilder();
    for (const value of [1, 2]) run.reply(run.callBroadcast("n1", value), { type: "broadcast_ok" });
    run.wait(100).send("n1", "n0", { type: "gossip", ...fields });
    readSet(run.wait(9000), "n0", [1]);
    readSet(run, "n1", [1, 2]);
    const steps = diagnoseEvents(run.events)[0]?.story.steps;
    expect(steps?.find(({ isRootCause }) => isRootCause)?.sentence).toBe(marked);
  },
);

test("does not single out an origin that passed the value on", () => {
  expect(explainMissingAtN2(() => {})?.because).toBe(
    "Several nodes received value 5, but none had sent it to n2.",
  );
});

test("does not mark an acknowledgement of a message that had no msg_id", () => {
  const story = explainMissingAtN2((run) => {
    run.send("n2", "n0", { type: "ping" });
    run.send("n0", "n2", { type: "ping_ok", in_reply_to: 0 });
  });
  expect(story?.steps.filter(({ isRootCause }) => isRootCause)).toMatchObject([
    { role: "answer", node: "n0" },
  ]);
});

test("counts the lost messages with a value, and shows where their sender sent it afterwards", () => {
  const story = explainMissingAtN2((run) => {
    for (const values of [[5], [5, 100]])
      run.drop(run.wait(10).sendInFlight("n0", "n2", { type: "gossip", values }));
    run.wait(500).send("n0", "n1", { type: "gossip", values: [5] });
  });
  expect(story?.because).toBe(
    "n0 sent 2 messages containing value 5 to n2, but they were lost to a partition. n0 did not resend it after that, and no message containing it ever reached n2.",
  );
  expect(story?.steps.map(({ sentence }) => sentence)).toContain("n0 resends the value to n1");
});

test("does not deny another node's later attempt, which was lost too", () => {
  const story = explainMissingAtN2((run) => {
    for (const sender of ["n0", "n0", "n1"])
      run.drop(run.wait(10).sendInFlight(sender, "n2", { type: "gossip", values: [5] }));
  });
  expect(story?.because).toBe(
    "n0 sent 2 messages containing value 5 to n2, but they were lost to a partition. n0 did not resend it after that, and no message containing it ever reached n2.",
  );
});

describe("the steps", () => {
  test("show the kill as the root cause, and the restart", () => {
    const steps = diagnose({ createNode: queueingNode(), hasRestart: true }, 1)[0]?.story.steps ?? [];
    expect(steps.find(({ isRootCause }) => isRootCause)?.sentence).toBe("n0 is killed");
    expect(steps.map(({ role }) => role)).toContain("restarted");
  });
});

test.each([
  ["n0", true],
  ["n1", false],
])("names the blocked goroutines of %s only if that node stopped sending", (node, isNamed) => {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
  run.drop(run.sendInFlight("n0", "n1", { type: "gossip", message: 5 }));
  readSet(run.wait(9000), "n0", [5]);
  readSet(run, "n1", []);
  const wait = { on: "send", callee: "", age: 8e9, source: { file: "main.go", line: 31, text: "" } } as const;
  const handlers = [8e9, 7e9].map((age) => ({ message: null, age }));
  run.fault(node, { fault: "blocked-handler", handlers, wait, holder: null });
  const sentence = `2 goroutines in ${node} waited to send on a channel at main.go:31 until the run ended, the first for 8.0 s.`;
  expect(diagnoseEvents(run.events)[0]?.story.because.includes(sentence)).toBe(isNamed);
});
