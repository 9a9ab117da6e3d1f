import { type Finding, plainStory, type StoryStep } from "@gossip-glomers/diagnostics";
import { findBlamedNode, findFindingFor } from "@gossip-glomers/runner/store/blame";
import type { ExactRecord, TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { findReplayTarget } from "./replay-target.ts";

const phrase = { id: "run-incomplete", params: {} } as const;

const nodes = ["n0", "n1"];

/** Builds a trace of messages that arrive instantly. A message's id is its index. */
function run(...messages: readonly (readonly [route: string, body: ExactRecord])[]): readonly TraceEvent[] {
  return messages.flatMap(([route, body], id): TraceEvent[] => {
    const [src = "", dest = ""] = route.split(" > ");
    return [
      { kind: "send", at: id, id, src, dest, body },
      { kind: "recv", at: id, id },
    ];
  });
}

function finding(...steps: readonly Partial<StoryStep>[]): Finding {
  const story = {
    ...plainStory(phrase),
    headline: "It went wrong.",
    steps: steps.map((step): StoryStep => ({ role: "told", sentence: "", phrase, at: -1, ...step })),
  };
  return {
    kind: "undecided",
    severity: "error",
    summary: "",
    story,
    operations: [],
    messages: [],
    details: [],
    phrases: { summary: [], details: [] },
  };
}

const init = { type: "init", msg_id: 1 };
const events = run(
  ["c0 > n0", init],
  ["n0 > c0", { type: "init_ok", in_reply_to: 1 }],
  ["c1 > n0", { type: "broadcast", message: 0, msg_id: 1 }],
  ["n0 > c1", { type: "broadcast_ok", in_reply_to: 1 }],
  ["c2 > n0", { type: "read", msg_id: 1 }],
  ["c3 > n0", { type: "read", msg_id: 1 }],
  ["n0 > c2", { type: "read_ok", messages: [], in_reply_to: 1 }],
  ["c1 > n0", { type: "broadcast", message: 1, msg_id: 2 }],
);

test("for a lost value, the node stops before the write and before the read", () => {
  const story = [finding({ node: "n0", message: 2 }, { node: "n0", message: 6, isWrong: true })];
  expect(findBlamedNode(story, nodes)).toBe("n0");
  const { stopPoints, wrongOutput, transcript } = findReplayTarget("n0", events, story);
  expect(stopPoints.map(({ message }) => message.id)).toEqual([2, 4]);
  expect([wrongOutput?.id, transcript.length]).toEqual([6, 7]);
});

test("the receiver of a service's error is blamed, not the service", () => {
  expect(findBlamedNode([finding({ node: "lin-kv", to: "n1", isRootCause: true })], nodes)).toBe("n1");
});

test("a node that mishandles a correct message is blamed, not its sender", () => {
  const message = { node: "n1", to: "n0", arrives: 1, isRootCause: true };
  expect(findBlamedNode([{ ...finding(message), node: "n0" }], nodes)).toBe("n0");
  expect(findBlamedNode([finding(message)], nodes)).toBe("n1");
});

test("the node that the reason names is blamed, not the one whose reply shows the effect", () => {
  const { story, ...rest } = finding({ role: "answer", node: "n1", isWrong: true, isRootCause: true });
  const because = [{ id: "logged-nothing-then", params: { node: "n0" } }] as const;
  const explained = { ...rest, story: { ...story, phrases: { ...story.phrases, because } } };
  expect(findBlamedNode([explained], nodes)).toBe("n0");
});

test("a message that the network lost is not called a mistake", () => {
  const gossip = run(["c0 > n0", init], ["n0 > n1", { type: "gossip", message: 0 }]);
  const story = [finding({ role: "lost", node: "n0", to: "n1", message: 1, isRootCause: true })];
  const { transcript, wrongOutput } = findReplayTarget("n0", gossip, story);
  expect([transcript.length, wrongOutput]).toEqual([2, null]);
});

test("among a finding's cases, the one that blames the node is chosen", () => {
  const { story, ...rest } = finding({ node: "n1", message: 9, isRootCause: true });
  const other = {
    label: "",
    phrases: { label: phrase, headline: phrase, because: [] },
    headline: "At n0, too.",
    because: "",
    steps: finding({ node: "n0", isRootCause: true }).story.steps,
  };
  const many = { ...rest, story: { ...story, others: [other] } };
  expect(findFindingFor("n0", [many], nodes)?.story.headline).toBe("At n0, too.");
  expect(findFindingFor("n2", [many], nodes)).toBeNull();
});

test("for an omission, the node stops before the value that it should have forwarded", () => {
  const story = [finding({ node: "n0", message: 2 }, { role: "silence", node: "n0", isRootCause: true })];
  const { stopPoints, wrongOutput } = findReplayTarget("n0", events, story);
  expect([stopPoints.map(({ message }) => message.id), wrongOutput?.id]).toEqual([[2], undefined]);
});

test("before a crash, the node stops at the message that the finding cites, not at the last one", () => {
  const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] } as const;
  const crashed = [...events, { kind: "fault", at: 9, node: "n0", fault } as const];
  const story = [
    finding({ node: "n0", message: 5 }, { role: "killed", node: "n0", at: 9, isRootCause: true }),
  ];
  const { stopPoints, wrongOutput } = findReplayTarget("n0", crashed, story);
  expect([stopPoints.map(({ message }) => message.id), wrongOutput?.body]).toEqual([
    [5],
    "exits with code 1",
  ]);
});

test("a restarted node is replayed from its last start", () => {
  const twice = [...events, ...run(["c0 > n0", init], ["n0 > c0", { type: "init_ok", in_reply_to: 1 }])].map(
    (event, index) =>
      "id" in event ? { ...event, id: event.id + (index < events.length ? 0 : 100) } : event,
  );
  const { transcript } = findReplayTarget("n0", twice, [
    finding({ node: "n0", message: 101, isRootCause: true }),
  ]);
  expect(transcript.length).toBe(2);
});

test("a node that the finding does not mention is replayed in full", () => {
  const { stopPoints, transcript, wrongOutput } = findReplayTarget("n0", events, [
    finding({ node: "n1", message: 99, isWrong: true }),
  ]);
  expect([stopPoints.map(({ message }) => message.id), transcript.length, wrongOutput]).toEqual([
    [0],
    8,
    null,
  ]);
});

test("a node that the finding does not mention is replayed up to its first violation of the protocol", () => {
  const fault = { fault: "not-json", line: "oops", reason: "no JSON" } as const;
  // The malformed line follows `broadcast_ok`, whose `recv` is the eighth event.
  const withFault = events.toSpliced(8, 0, { kind: "fault", at: 3, node: "n0", fault });
  const { stopPoints, transcript } = findReplayTarget("n0", withFault, [
    finding({ node: "n1", message: 99, isWrong: true }),
  ]);
  expect(transcript.at(-1)).toMatchObject({ body: "oops" });
  expect(stopPoints.map(({ message }) => message.id)).toEqual([2]);
});
