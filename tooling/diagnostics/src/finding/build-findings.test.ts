import { runOfEvents, runOfHistory } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { describe, expect, test } from "vitest";
import { phrase } from "../wording/phrase.ts";
import { buildFindings, buildFindingsByNode, type FindingCase } from "./build-findings.ts";

/** Two reads: operations 0 and 1 at n0 by messages 0 and 1, operations 2 and 3 at n1 by messages 2 and 3. */
function twoReads(): Script {
  const script = new Script();
  script.operation(0, 0, "n0", "read", null, { at: 5, type: "ok", value: 1, reply: { type: "read_ok" } });
  script.operation(10, 1, "n1", "read", null, { at: 15, type: "ok", value: 2, reply: { type: "read_ok" } });
  return script;
}

const quote = (text: string) => phrase("detail-error-message", { text });

const run = runOfEvents(twoReads().events);

function finding(...anomalies: readonly FindingCase[]) {
  return buildFindings(run, "kind", "error", anomalies)[0];
}

describe("a finding", () => {
  test("names the messages of its operations, each once, and their node", () => {
    expect(finding({ headline: quote("So."), operations: [0, 1] })).toMatchObject({
      node: "n0",
      messages: [0, 1],
    });
  });

  test("of operations at two nodes is no one node's", () => {
    const both = finding({ headline: quote("So."), operations: [1, 3] });
    expect(both).toMatchObject({ messages: [0, 1, 2, 3] });
    expect(both).not.toHaveProperty("node");
  });

  test("keeps what its checker knows better", () => {
    const told = finding({ headline: quote("So."), operations: [1], messages: [9], node: "n7" });
    expect(told).toMatchObject({ node: "n7", messages: [9] });
    expect(finding({ headline: quote("So."), operations: [1], node: null })).not.toHaveProperty("node");
  });

  test("of a history without a trace names operations alone", () => {
    const [told] = buildFindings(runOfHistory(run.history), "kind", "error", [
      { headline: quote("So."), operations: [1] },
    ]);
    expect(told).toMatchObject({ operations: [1], messages: [] });
    expect(told).not.toHaveProperty("node");
  });

  test("of many anomalies tells the first, three briefly, and the rest as a number", () => {
    const many = [1, 2, 3, 4, 5, 6].map((n) => ({ headline: quote(`Anomaly ${n}.`), label: quote(`${n}`) }));
    expect(buildFindings(run, "kind", "error", many, quote("Do better."), 10)).toMatchObject([
      { summary: "Anomaly 1. There are 15 more findings. Do better.", details: ["2", "3", "4"] },
    ]);
  });

  test("of many that take time to tell asks only for those that are shown", () => {
    const asked: number[] = [];
    const many = [0, 1, 2, 3, 4, 5].map((n) => () => {
      asked.push(n);
      return { headline: quote(`Anomaly ${n}.`), because: [quote("It is late.")] };
    });
    const story = buildFindings(run, "kind", "error", many)[0]?.story;
    expect(asked).toStrictEqual([0]);
    expect(story?.others.map(({ headline }) => headline)).toStrictEqual(
      [1, 2, 3, 4, 5].map((n) => `Anomaly ${n}.`),
    );
    expect(asked).toStrictEqual([0, 1, 2, 3, 4, 5]);
  });

  test("has the other cases even if one of them cannot be told", () => {
    const many = [0, 1, 2, 3, 4, 5].map((n) => () => {
      if (n === 4) throw new Error("a bug");
      return { headline: quote(`Anomaly ${n}.`) };
    });
    const [, , , broken, last] = buildFindings(run, "kind", "error", many)[0]?.story.others ?? [];
    expect(broken).toMatchObject({ headline: "This case could not be explained.", because: "Error: a bug" });
    expect(last).toMatchObject({ headline: "Anomaly 5." });
  });

  test("of none is none", () => {
    expect(buildFindings(run, "kind", "error", [])).toStrictEqual([]);
  });
});

test("each node has findings of its own", () => {
  const nodeOf = (index: number) => run.operationEvents.get(index)?.node;
  const told = buildFindingsByNode(run, "kind", "warning", [1, 3, 0], nodeOf, (index) => {
    return { headline: quote(`Operation ${index}.`), operations: [index] };
  });
  expect(told).toMatchObject([
    { node: "n0", operations: [1, 0] },
    { node: "n1", operations: [3] },
  ]);
});
