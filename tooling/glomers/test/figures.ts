/** Reads a run's figures from each screen, as the text that a user sees. */
import type { Page } from "playwright-core";

/** By the name of a measure in `--json`, if the figure is one. */
export type Figures = Record<string, string>;

/** For each figure, its pattern in the terminal's report, and that of its label on the page. */
const FIGURES: readonly (readonly [name: string, pattern: RegExp, label: RegExp])[] = [
  ["msgs/op", /, (\S+) per operation/, /^Messages between servers per operation$/],
  ["server messages", /(\d+) between servers/, /^Messages between servers$/],
  ["median latency", /lost, latency p50 (\S+ ms)/, /^Median time/],
  ["max latency", /lost, latency p50 \S+ ms, max (\S+ ms)/, /^Maximum time/],
  ["worst lag", /maximum poll lag (\S+ s)/, /^Maximum poll lag/],
  ["reply p50", /Replies latency p50 (\S+ ms)/, /^Median latency/],
  ["reply p99", /p99 (\S+ ms)/, /^99th percentile/],
];

export function readTerminalFigures(report: string): Figures {
  const text = report.replace(/\s+/g, " ");
  const figures: Figures = {};
  for (const [name, pattern] of FIGURES) {
    const value = pattern.exec(text)?.[1];
    if (value !== undefined) figures[name] = value;
  }
  const [, okCount, total] = /: (?:all|(\d+) of) (\d+) operations (?:succeeded|returned ok)/.exec(text) ?? [];
  if (total !== undefined) figures.operations = `${okCount ?? total} of ${total}`;
  return figures;
}

export async function readPageFigures(page: Page): Promise<Figures> {
  const rows = await page.evaluate(() =>
    [...document.querySelectorAll(".figures tr")].map(({ children }) =>
      [...children].map(({ textContent }) => textContent),
    ),
  );
  const figures: Figures = {};
  for (const [label = "", value = ""] of rows) {
    const name =
      label === "Successful operations" ? "operations" : FIGURES.find((row) => row[2].test(label))?.[0];
    if (name !== undefined) figures[name] = value;
  }
  return figures;
}

const UNITS: ReadonlyMap<string, string> = new Map([
  ["msgs/op", ""],
  ["median latency", " ms"],
  ["max latency", " ms"],
  ["worst lag", " s"],
]);

/** @param hasLostValues - the other screens then omit the latencies, which cover only the values that arrived */
export function formatMeasures(measures: Record<string, number>, hasLostValues: boolean): Figures {
  const figures: Figures = { "server messages": String(measures["server messages"]) };
  for (const [name, unit] of UNITS) {
    const value = measures[name];
    if (value === undefined || (hasLostValues && name.endsWith("latency"))) continue;
    figures[name] = `${Number(value.toPrecision(4))}${unit}`;
  }
  return figures;
}
