import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, expectTypeOf, test } from "vitest";
import type { Step } from "../finding/story.ts";
import type { Phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { sortSteps } from "./arrange.ts";
import { listFaultSteps } from "./fault-steps.ts";
import { messageStep, replyStep, requestStep } from "./steps.ts";

function scripted(write: (script: Script) => void) {
  const script = new Script();
  write(script);
  return runOfEvents(script.events);
}

describe("the steps of an operation", () => {
  const run = scripted((script) => {
    script.operation(0, 4, "n0", "read", null, { at: 5, type: "ok", value: 7, reply: { type: "read_ok" } });
    script.operation(10, 4, "n0", "write", 8, { at: 15, type: "ok", reply: { type: "write_ok" } });
    script.operation(20, 4, "n0", "write", 9, { at: 5020, type: "info", error: keyword("net-timeout") });
  });
  const sentences = (source: typeof run) =>
    source.history.map((op) =>
      render((op.type === "invoke" ? requestStep(source, op) : replyStep(source, op)).phrase),
    );

  test("describe the request and its outcome", () => {
    expect(sentences(run)).toEqual([
      "c4 asks n0 to read",
      "n0 returns 7",
      "c4 asks n0 to write 8",
      "n0 replies ok",
      "c4 asks n0 to write 9",
      "n0 does not reply",
    ]);
  });

  test("have the same time, node and ids for the invocation and the completion", () => {
    const [invocation, completion] = run.history as [Operation, Operation];
    const request = { role: "request", at: 0, node: "n0", operation: 0, message: 0 };
    expect(requestStep(run, invocation)).toMatchObject(request);
    expect(requestStep(run, completion)).toMatchObject(request);
    expect(replyStep(run, completion, { isWrong: true })).toMatchObject({
      role: "answer",
      // When the node sent it, not when the client had it.
      at: 4e6,
      operation: 1,
      message: 1,
      isWrong: true,
    });
  });

  test("name the process if the run has no trace", () => {
    expect(sentences(runOfHistory(run.history)).slice(0, 2)).toEqual([
      "process 4 reads",
      "process 4 receives 7",
    ]);
  });
});

test("the step of a message says whether it arrived, and why not", () => {
  const run = scripted((script) => {
    script.message(0, "n0", "n1", { type: "gossip" });
    script.drop(2, script.lost(1, "n0", "n2", { type: "gossip" }));
    script.lost(2, "n0", "n2", "?");
  });
  const steps = [0, 1, 2].map((id) => messageStep(run, id));
  expect(steps.map((step) => ({ ...step, sentence: render(step.phrase) }))).toMatchObject([
    {
      role: "told",
      sentence: 'n0 sends "gossip" to n1',
      at: 0,
      arrives: 1e6,
      node: "n0",
      to: "n1",
      message: 0,
    },
    { role: "lost", sentence: 'n0 sends "gossip" to n2, but a partition drops it' },
    { role: "lost", sentence: "n0 sends a message to n2, but the run ends before it arrives" },
  ]);
});

test("the step of a reply whose type is not a string shows its body as JSON", () => {
  const run = scripted((script) => script.message(0, "n0", "c0", { type: { kind: "init_ok" } }));
  expect(render(messageStep(run, 0).phrase)).toBe('n0 replies to c0 with {"type":{"kind":"init_ok"}}');
});

test("words that are written beside a message make no step", () => {
  const mark = (step: Step) => ({ ...step, isRootCause: true });
  const reword = (step: Step, words: Phrase) => ({ ...step, phrase: words });
  const redirect = (step: Step) => ({ ...step, message: 7 });
  expectTypeOf(mark).returns.toExtend<Step>();
  expectTypeOf(reword).returns.not.toExtend<Step>();
  expectTypeOf(redirect).returns.not.toExtend<Step>();
});

test("only operations of the nemesis that had an effect become steps", () => {
  const grudge = (cut: { [node: string]: string[] }) => [
    keyword("isolated"),
    new Map(Object.entries(cut).map(([node, dropped]) => [node, new Set(dropped)])),
  ];
  const nemesis = (f: string, value: Operation["value"], index: number): Operation => {
    return { index, time: index, type: "info", process: "nemesis", f, value };
  };
  const history = [
    nemesis("stop-partition", keyword("network-healed"), 0),
    nemesis("start-partition", keyword("source"), 1),
    nemesis("start-partition", grudge({ n0: ["n1"], n1: ["n0", "n2"], n2: ["n1"] }), 2),
    nemesis("kill", new Map([["n1", keyword("killed")]]), 3),
    nemesis("stop-partition", null, 4),
    nemesis("stop-partition", keyword("network-healed"), 5),
    nemesis("start-partition", grudge({ n0: [], n1: [] }), 6),
    nemesis("stop-partition", keyword("network-healed"), 7),
  ];
  const steps = listFaultSteps(runOfHistory(history), 0, 9);
  expect(steps.map(({ role, phrase: sentence, at }) => `${at} ${role}: ${render(sentence)}`)).toEqual([
    "2 cut: partition starts: n0 n2 | n1",
    "3 killed: n1 is killed",
    "5 healed: partition heals",
  ]);
  expect(sortSteps(runOfHistory(history), steps.toReversed())).toEqual(steps);
});
