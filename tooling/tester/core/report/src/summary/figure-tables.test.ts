import { buildTraceHeader, parseTestArguments } from "@gossip-glomers/engine";
import { type DatumRecord, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { renderStatistics } from "../terminal/statistics.ts";
import { buildFigureTables } from "./figure-tables.ts";
import { type RunFigures, summarizeFigures } from "./run-figures.ts";

/** The settings of challenges 3d and 3e. */
const OPTIONS = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --bin any";
const header = buildTraceHeader(parseTestArguments(OPTIONS.split(" ")), 1);

/** Too slow for 3d, but within the limits of 3e. */
const BATCHED: DatumRecord = {
  net: { servers: { "msgs-per-op": 12.34, "msg-count": 30_036 } },
  workload: {
    "stable-latencies": new Map([
      [0.5, 300],
      [1, 700],
    ]),
  },
};

function summarize(
  results: DatumRecord,
  partId: string | null,
  history: readonly Operation[] = [],
): RunFigures {
  const run = runOfHistory(history);
  return summarizeFigures({ header, run, valid: true, results, partId, countServerBytes: () => null });
}

function listRows(figures: RunFigures): readonly string[] {
  return buildFigureTables(figures).flatMap(({ rows }) => rows.map(({ label, text }) => `${label}: ${text}`));
}

/** Returns a history of successful reads. */
function createHistory(
  reads: readonly { readonly ms: number; readonly final: boolean }[],
): readonly Operation[] {
  return reads.flatMap(({ ms, final }, position): Operation[] => {
    const read = { process: position, f: "read", value: null, ...(final && { final }) };
    return [
      { ...read, index: 2 * position, type: "invoke", time: position * 1e9 },
      { ...read, index: 2 * position + 1, type: "ok", time: position * 1e9 + ms * 1e6 },
    ];
  });
}

const LIMITS_OF_3D = ["Limits of challenge 3d", [true, true, false]];
const LIMITS_OF_3E = ["Limits of challenge 3e", [true, true, true]];

test.each([
  ["3d", [LIMITS_OF_3D]],
  ["3e", [LIMITS_OF_3E]],
  [null, [LIMITS_OF_3D, LIMITS_OF_3E]],
])(
  "shows the limits of the recorded part (%s), or else of every part with these options",
  (partId, expected) => {
    const tables = buildFigureTables(summarize(BATCHED, partId)).slice(0, -1);
    expect(tables.map(({ heading, rows }) => [heading, rows.map(({ limit }) => limit?.isMet)])).toEqual(
      expected,
    );
  },
);

test("counts the messages between servers, in the terminal's words and digits", () => {
  const figures = summarize(BATCHED, "3e");
  expect(listRows(figures)).toContain("Messages between servers: 30036");
  expect(listRows(figures)).toContain("Messages between servers per operation: 12.34");
  expect(renderStatistics(figures, 100).join()).toContain("30036 between servers, 12.34 per operation");
});

test("leaves final reads out of the latencies, as the terminal does", () => {
  const final = { ms: 0, final: true };
  const figures = summarize({}, null, createHistory([{ ms: 1.31, final: false }, final, final]));
  expect(listRows(figures)).toContain("Median latency of successful operations: 1.31 ms");
  expect(renderStatistics(figures, 100).join()).toContain("latency p50 1.31 ms");
});

test.each([
  { count: 1, uncounted: [3, 5] },
  { count: 2, uncounted: [5] },
  { count: 3, uncounted: [] },
])("names the final requests that a count of $count operations omits", ({ count, uncounted }) => {
  const history = createHistory([false, true, true].map((final) => ({ ms: 1, final })));
  const { operations } = summarize({ stats: { count, "ok-count": count } }, null, history);
  expect(operations).toMatchObject({ total: count, uncounted });
});
