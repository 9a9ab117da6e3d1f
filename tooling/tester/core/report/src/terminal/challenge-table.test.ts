import { gradeRun, PARTS, type ReportedMetricName } from "@gossip-glomers/challenges";
import { describe, expect, it } from "vitest";
import { renderParts, renderResults, renderResultsMarkdown, resultsToJson } from "./challenge-table.ts";
import type { PartSummary } from "./part-summary.ts";

function createResults(
  id: string,
  figures: readonly [ReportedMetricName, number][],
  notes: readonly string[] = [],
): PartSummary[] {
  return PARTS.filter((part) => part.id === id).map((part) => {
    const measured = new Map(figures);
    const judgement = gradeRun(part, true, measured);
    const outcome = judgement.passed ? "passed" : "failed";
    const screen = { shortfalls: judgement.shortfalls, notes };
    return { part, outcome, measures: measured, judgement, tookMs: 31_250, notes, screen };
  });
}

const options = { columns: 100, colours: false };

describe("renderResults", () => {
  it("shows the limit, target, measurements and outcome of a part", () => {
    const figures: [ReportedMetricName, number][] = [
      ["server messages", 0],
      ["msgs/op", 0],
      ["availability", 1],
    ];
    expect(
      renderResults(createResults("2", figures), options),
    ).toContain(`2     unique IDs under partitions: pass, 31.3 s
  To pass   correct results, no failed request
  Target    correct results, no failed request, server messages ≤ 0
  Result    100 % of requests succeeded
`);
  });

  it("shows each missed requirement", () => {
    const text = renderResults(createResults("2", [["server messages", 3]]), options);
    expect(text).toMatch(
      /partitions: FAIL, .* 3 messages among nodes and stores\n +✗ server messages ≤ 0, not 3\n/s,
    );
  });

  it("does not mark a part as failed if the machine was too busy", () => {
    const figures: [ReportedMetricName, number][] = [
      ["msgs/op", 1.04],
      ["median latency", 285],
      ["max latency", 799],
    ];
    const results = createResults("3d", figures, ["the machine was too busy for a verdict"]).map(
      (result) => ({
        ...result,
        outcome: "not judged" as const,
      }),
    );
    const text = renderResults(results, options);
    expect(text).toMatch(/^3d .*: not judged, /);
    expect(text).toContain("? max latency < 600 ms, not 799 ms");
    expect(text).toContain("the machine was too busy for a verdict");
    expect(text).not.toMatch(/FAIL|✗/);
  });

  it("shows the reason why a part has no result", () => {
    const [part] = PARTS;
    if (part === undefined) throw new Error("no rows");
    const renderFirstLine = (result: Pick<PartSummary, "outcome"> & { reason: string }) =>
      renderResults([{ part, ...result }], options).split("\n")[0];
    expect(renderFirstLine({ outcome: "not run", reason: "interrupted" })).toBe(
      "1     echo: no verdict, interrupted",
    );
    expect(renderFirstLine({ outcome: "not solved", reason: "no packages/echo" })).toBe(
      "1     echo: not yet, no packages/echo",
    );
    // The other lines were printed when the part ended.
    expect(renderFirstLine({ outcome: "failed", reason: "It threw\nError: a" })).toBe(
      "1     echo: FAIL, It threw …",
    );
  });
});

it("only the terminal has the screen's words, because scripts read the JSON and the Markdown", () => {
  const screen = { shortfalls: ["a plain shortfall"], notes: ["a plain note"] };
  const results = createResults("2", [["server messages", 3]], ["a fixed note"]).map((result) => ({
    ...result,
    screen,
  }));
  expect(renderResults(results, options)).toMatch(/a plain shortfall\s+a plain note/);
  for (const text of [JSON.stringify(resultsToJson(results)), renderResultsMarkdown("title", results, {})]) {
    expect(text).toMatch(/not 3.*a fixed note/s);
    expect(text).not.toContain("plain");
  }
});

it("renderParts lists every part with its arguments", () => {
  const text = renderParts(PARTS, options);
  for (const { id } of PARTS) expect(text).toMatch(new RegExp(`^${id.replace("+", "\\+")} `, "m"));
  expect(text).toContain("-w kafka");
});
