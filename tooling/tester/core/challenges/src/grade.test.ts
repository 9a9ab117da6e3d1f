import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PARTS, type Part, withoutVirtualTargets } from "./challenges.ts";
import { formatRequirement, gradeRun } from "./grade.ts";
import { type MetricName, readReportedMetrics } from "./metrics.ts";

function findPart(id: string): Part {
  const found = PARTS.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`no challenge ${id}`);
  return withoutVirtualTargets(found);
}

describe("a run of challenge 3d", () => {
  const good: [MetricName, number][] = [
    ["msgs/op", 1.04],
    ["server bytes", 1000],
    ["median latency", 285],
    ["max latency", 529],
  ];

  it("passes within every limit and target", () => {
    expect(gradeRun(findPart("3d"), true, new Map(good))).toMatchObject({
      passed: true,
      shortfalls: [],
    });
  });

  it.each<[name: MetricName, value: number, shortfall: string]>([
    ["msgs/op", 2.1, "msgs/op ≤ 2, not 2.1"],
    ["server bytes", 1_301_000, "server bytes ≤ 1.3 MB, not 1.301 MB"],
    ["median latency", 400, "median latency < 400 ms, not 400 ms"],
    ["max latency", 600.5, "max latency < 600 ms, not 600.5 ms"],
  ])("falls short with %s %d", (name, value, shortfall) => {
    expect(gradeRun(findPart("3d"), true, new Map([...good, [name, value]]))).toMatchObject({
      passed: false,
      shortfalls: [shortfall],
    });
  });

  it("has a stricter latency target in virtual time", () => {
    const virtual = PARTS.find(({ id }) => id === "3d");
    expect(virtual && gradeRun(virtual, true, new Map(good)).shortfalls).toEqual([
      "max latency ≤ 420 ms in virtual time, not max latency 529 ms",
    ]);
  });

  it("fails if a required metric is missing", () => {
    expect(gradeRun(findPart("3d"), true, new Map(good.slice(1))).shortfalls).toContain(
      "msgs/op not measured",
    );
  });

  it("does not pass if it is invalid or unknown, whatever its figures", () => {
    expect(gradeRun(findPart("3d"), false, new Map(good)).shortfalls).toEqual(["invalid"]);
    expect(gradeRun(findPart("3d"), "unknown", new Map(good)).shortfalls).toEqual(["validity unknown"]);
  });
});

it("better figures never turn a pass into a failure", async () => {
  const figures = fc.record({
    msgs: fc.float({ min: 0, max: 40, noNaN: true }),
    less: fc.float({ min: 0, max: 1, noNaN: true }),
  });
  await fc.assert(
    fc.property(fc.constantFrom(...PARTS), figures, (part, { msgs, less }) => {
      const at = (value: number) =>
        gradeRun(
          part,
          true,
          new Map<MetricName, number>([
            ["msgs/op", value],
            ["server bytes", 1000],
            ["server messages", value],
            ["median latency", value],
            ["max latency", value],
            ["worst lag", value],
            ["max side latency", value],
            ["unstored adds", value],
            ["failed sends while cut", value],
            ["anomalies vs. causal", value],
          ]),
        );
      return !at(msgs).passed || at(msgs * less).passed;
    }),
  );
});

describe("a requirement is undecided, and not a shortfall", () => {
  it("if its metric does not apply to the run", () => {
    const measures = new Map<MetricName, number | null>([["failed sends while cut", null]]);
    expect(gradeRun(findPart("5c+f"), true, measures)).toMatchObject({
      passed: true,
      shortfalls: [],
      unjudged: ["sends keep succeeding on both sides: did not occur in this run"],
    });
  });

  it("if it compares with a challenge that was not run", () => {
    const measures = new Map<MetricName, number>([
      ["msgs/op", 0.05],
      ["server bytes", 1000],
      ["worst lag", 0],
    ]);
    const compare = (figure: number, isSameProgram = false) =>
      gradeRun(findPart("5c"), true, measures, () => ({
        metrics: new Map([["msgs/op", figure]]),
        name: "5b of ../log",
        isSameProgram,
      }));
    const alone = gradeRun(findPart("5c"), true, measures);
    expect(alone.unjudged).toEqual(["more efficient than 5b: part 5b was not run"]);
    expect(compare(0.9)).toMatchObject({
      passed: true,
      unjudged: [],
      comparisons: ["more efficient than 5b: msgs/op 0.05 against 0.9 in 5b of ../log"],
      screenComparisons: ["more efficient than 5b: 0.05 messages per operation, against 0.9 in 5b of ../log"],
    });
    expect(compare(0.05)).toMatchObject({
      passed: true,
      comparisons: ["warning: not more efficient than 5b: msgs/op 0.05 against 0.05 in 5b of ../log"],
    });
    expect(compare(0.051, true).comparisons).toEqual([expect.stringMatching(/^warning: .* the same code$/)]);
  });
});

describe("the table", () => {
  it("has every challenge once", () => {
    expect(PARTS.map(({ id }) => id)).toEqual(
      "1 2 3a 3b 3c 3d 3e 3d+f 3e+f 4 5a 5b 5c 5c+f 6a 6b 6c".split(" "),
    );
  });

  it("states its limits as the challenge pages do", () => {
    expect(findPart("3e").limit?.map(formatRequirement)).toEqual([
      "msgs/op < 20",
      "median latency < 1000 ms",
      "max latency < 2000 ms",
    ]);
  });
});

it("figures are found where Maelstrom's results have them", () => {
  const figures = readReportedMetrics({
    availability: { "valid?": true, "ok-fraction": 1 },
    net: { servers: { "msg-count": 30, "msgs-per-op": 0.5 } },
    workload: {
      "stable-latencies": new Map([
        [0, 1],
        [0.5, 285],
        [1, 529],
      ]),
      "worst-realtime-lag": { lag: 0.1 },
    },
    "valid?": true,
  });
  expect(Object.fromEntries(figures)).toEqual({
    "msgs/op": 0.5,
    "server messages": 30,
    availability: 1,
    "median latency": 285,
    "max latency": 529,
    "worst lag": 0.1,
  });
});
