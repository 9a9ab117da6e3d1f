import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { phrase } from "../wording/phrase.ts";
import { buildFindings, buildFindingsByNode, type FindingCase } from "./build-findings.ts";

/** Builds two reads. The read at n0 has operation and message ids 0 and 1. The read at n1 has 2 and 3. */
function twoReads(): Script {
  const script = new Script();
  script.operation(0, 0, "n0", "read", null, { at: 5, type: "ok", value: 1, reply: { type: "read_ok" } });
  script.operation(10, 1, "n1", "read", null, { at: 15, type: "ok", value: 2, reply: { type: "read_ok" } });
  return script;
}

const quote = (text: string) => phrase("detail-error-message", { text });

const createHeadline = (n: number) => phrase("model-error", { problem: `of anomaly ${n}` });

const run = runOfEvents(twoReads().events);

function buildFinding(...cases: readonly FindingCase[]) {
  return buildFindings(run, "undecided", "error", cases)[0];
}

describe("a finding", () => {
  test("derives its messages and its node from its operations", () => {
    expect(buildFinding({ headline: createHeadline(0), operations: [0, 1] })).toMatchObject({
      node: "n0",
      messages: [0, 1],
    });
  });

  test("has no node if its operations went to different nodes", () => {
    const both = buildFinding({ headline: createHeadline(0), operations: [1, 3] });
    expect(both).toMatchObject({ messages: [0, 1, 2, 3] });
    expect(both).not.toHaveProperty("node");
  });

  test("prefers the node and the messages that the case specifies", () => {
    const built = buildFinding({ headline: createHeadline(0), operations: [1], messages: [9], node: "n7" });
    expect(built).toMatchObject({ node: "n7", messages: [9] });
    expect(buildFinding({ headline: createHeadline(0), operations: [1], node: null })).not.toHaveProperty(
      "node",
    );
  });

  test("has only operations if the run has no trace", () => {
    const [built] = buildFindings(runOfHistory(run.history), "undecided", "error", [
      { headline: createHeadline(0), operations: [1] },
    ]);
    expect(built).toMatchObject({ operations: [1], messages: [] });
    expect(built).not.toHaveProperty("node");
  });

  test("explains the first case, labels the next three, and counts all", () => {
    const many = [1, 2, 3, 4, 5, 6].map((n) => ({ headline: createHeadline(n), label: quote(`${n}`) }));
    expect(
      buildFindings(run, "undecided", "error", many, { advice: quote("Do better."), omittedCount: 10 }),
    ).toMatchObject([
      {
        summary: "There is no verdict, because of anomaly 1. There are 15 more findings. Do better.",
        details: ["2", "3", "4"],
      },
    ]);
  });

  test("computes a lazy case only when it is read", () => {
    const computed: number[] = [];
    const many = [0, 1, 2, 3, 4, 5].map((n) => () => {
      computed.push(n);
      return { headline: createHeadline(n), because: [quote("It is late.")] };
    });
    const story = buildFindings(run, "undecided", "error", many)[0]?.story;
    expect(computed).toStrictEqual([0]);
    expect(story?.others.map(({ headline }) => headline)).toStrictEqual(
      [1, 2, 3, 4, 5].map((n) => `There is no verdict, because of anomaly ${n}.`),
    );
    expect(computed).toStrictEqual([0, 1, 2, 3, 4, 5]);
  });

  test("keeps the other cases if explaining one throws", () => {
    const many = [0, 1, 2, 3, 4, 5].map((n) => () => {
      if (n === 4) throw new Error("a bug");
      return { headline: createHeadline(n) };
    });
    const [, , , broken, last] = buildFindings(run, "undecided", "error", many)[0]?.story.others ?? [];
    expect(broken).toMatchObject({ headline: "This case could not be explained.", because: "Error: a bug" });
    expect(last).toMatchObject({ headline: "There is no verdict, because of anomaly 5." });
  });

  test("is not built if there are no cases", () => {
    expect(buildFindings(run, "undecided", "error", [])).toStrictEqual([]);
  });
});

test("buildFindingsByNode builds one finding for each node", () => {
  const nodeOf = (index: number) => run.operationEvents.get(index)?.node;
  const built = buildFindingsByNode(run, "undecided", "warning", [1, 3, 0], nodeOf, (index) => {
    return { headline: createHeadline(index), operations: [index] };
  });
  expect(built).toMatchObject([
    { node: "n0", operations: [1, 0] },
    { node: "n1", operations: [3] },
  ]);
});
