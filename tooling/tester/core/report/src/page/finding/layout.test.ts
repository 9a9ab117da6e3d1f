import type { StoryStep } from "@gossip-glomers/diagnostics";
import { NS_PER_SECOND } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import type { Partition } from "../../page-data.ts";
import { ANY_PHRASE } from "../../phrase.fixture.ts";
import { type DiagramLayout, findHoldingRanges, layOutDiagram } from "./layout.ts";

const nodes = ["n0", "n1", "n2"];
const partition: Partition = {
  from: 0,
  to: 5 * NS_PER_SECOND,
  sides: [["n0"], ["n1", "n2"]],
  cutOff: ["n0"],
};

function createStep(role: StoryStep["role"], seconds: number, fields: Partial<StoryStep> = {}): StoryStep {
  return { role, sentence: role, phrase: ANY_PHRASE, at: seconds * NS_PER_SECOND, ...fields };
}

const write = createStep("request", 1, { node: "n1", gives: ["n1"] });
const gossip = createStep("told", 1, { node: "n1", to: "n2", gives: ["n2"] });
const drop = createStep("lost", 1, { node: "n1", to: "n0" });
const heal = createStep("healed", 5);
const read = createStep("answer", 9, { node: "n0", isWrong: true });

function layOut(
  steps: readonly StoryStep[],
  partitions: readonly Partition[] = [],
  width = 1200,
): DiagramLayout {
  return layOutDiagram(steps, { nodes, partitions }, width, () => 100);
}

describe("layOutDiagram", () => {
  it("groups nodes by side, the writer's first, with a wall between them until the partition heals", () => {
    const { columns, wallXs, wallRange, rows } = layOut([write, drop, gossip, heal, read], [partition]);
    expect(columns.map(({ name }) => name)).toEqual(["n1", "n2", "n0"]);
    const [, secondX = 0, thirdX = 0] = columns.map(({ x }) => x);
    expect(wallXs).toEqual([(secondX + thirdX) / 2]);
    expect(wallRange.bottom).toBe(rows[3]?.y);
  });

  it("labels long pauses with their duration", () => {
    expect(layOut([write, gossip, heal, read]).pauses.map(({ label }) => label)).toEqual(["+4 s", "+4 s"]);
    expect(layOut([write, gossip]).pauses).toEqual([]);
  });

  it("reserves enough lines for a sentence whose long words leave lines half empty", () => {
    const measureHeight = (sentence: string): number =>
      layOutDiagram([{ ...write, sentence }], { nodes, partitions: [] }, 366, ({ length }) => length * 10)
        .height;
    const word = "x".repeat(16);
    expect(measureHeight(`${word} ${word} ${word}`)).toBe(measureHeight("x".repeat(90)));
    expect(measureHeight("x".repeat(90))).toBeGreaterThan(measureHeight("x".repeat(60)));
  });

  it("fits on a phone", () => {
    const { columns, width } = layOut([write, drop, gossip, read], [partition], 350);
    expect(width).toBe(350);
    expect(Math.max(...columns.map(({ x }) => x))).toBeLessThan(350);
  });
});

describe("findHoldingRanges", () => {
  it("runs from the receipt of the value until the node is killed", () => {
    const layout = layOut([write, gossip, read]);
    const [first, , last] = layout.rows;
    expect(findHoldingRanges("n0", layout, [])).toEqual([]);
    expect(findHoldingRanges("n1", layout, [])).toEqual([{ top: first?.y, bottom: layout.height }]);
    const kill = { node: "n1", at: 3 * NS_PER_SECOND };
    expect(findHoldingRanges("n1", layout, [kill])).toEqual([{ top: first?.y, bottom: last?.top }]);
  });

  it("ends at a step that shows that the node lacks the value", () => {
    const layout = layOut([write, { ...gossip, takes: ["n1"] }, read]);
    const [first, second] = layout.rows;
    expect(findHoldingRanges("n1", layout, [])).toEqual([{ top: first?.y, bottom: second?.y }]);
  });
});
