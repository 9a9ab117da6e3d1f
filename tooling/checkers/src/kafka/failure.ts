import type { Claim } from "../causes/claims.ts";
import { type Anomaly, condense } from "../finding/condense.ts";
import type { Finding } from "../verdict.ts";
import type { LogAnalysis } from "./analysis.ts";
import { type LogCase, shown } from "./cases.ts";
import { type Logs, named } from "./logs.ts";
import { phantoms } from "./visibility.ts";

type Kind = keyof typeof FAILURES;

interface Failure {
  readonly kind: Kind;
  readonly cases: readonly LogCase[];
}

/** What Maelstrom's result says of each, and what we do. */
export const FAILURES = {
  phantom: { error: "no-writer-of-value", severity: "error", advice: "" },
  "negative-offset": { error: "IndexOutOfBoundsException", severity: "error", advice: " Count from 0." },
  "only-empty-polls": {
    error: "IndexOutOfBoundsException",
    severity: "warning",
    advice: " Leave a key without messages out of the answer.",
  },
  "nothing-polled": { error: "NullPointerException", severity: "warning", advice: "" },
} as const;

/** @param polled whether any acknowledged poll had a key */
export function failureOfMaelstrom(analysis: LogAnalysis, polled: boolean): Failure | undefined {
  const { orders, acknowledgedReads } = analysis;
  const caseOf = (key: LogCase["key"], values: LogCase["values"] = [], offsets: readonly number[] = []) => ({
    ...{ record: () => ({}), size: 0, key, values, offsets, operations: [] },
  });
  const below = [...orders].flatMap(([key, { log }]) =>
    log.slice(0, 1).flatMap(({ offset, values }) => (offset < 0 ? caseOf(key, values, [offset]) : [])),
  );
  const empty = [...acknowledgedReads].flatMap(([key, read]) => (read.size === 0 ? caseOf(key) : []));
  const failures: readonly Failure[] = [
    { kind: "phantom", cases: phantoms(analysis) },
    { kind: "negative-offset", cases: below.slice(0, 1) },
    { kind: "only-empty-polls", cases: empty },
    { kind: "nothing-polled", cases: polled ? [] : [caseOf(null)] },
  ];
  return failures.find(({ cases }) => cases.length > 0);
}

export function failureFindings(logs: Logs, { kind, cases }: Failure): readonly Finding[] {
  const { severity, advice } = FAILURES[kind];
  // That polls miss the messages of a key is told by itself.
  const told =
    kind === "only-empty-polls" ? cases.filter(({ key }) => !logs.analysis.writerOf.has(key)) : cases;
  const stories = told.map((one) => () => storyOf(logs, kind, one));
  const all = `Maelstrom's analysis fails on that and says unknown.${advice}`;
  return condense(logs.run, kind, severity, stories, all);
}

function storyOf(logs: Logs, kind: Kind, one: LogCase): Anomaly {
  const { key, operations } = one;
  const [[value = null], [offset = 0]] = [one.values, one.offsets ?? []];
  const it = { key, value };
  const node = logs.run.carriers.get(operations[0]?.index ?? -1)?.node ?? "A poll";
  const headlines: { readonly [kind in Kind]: Claim } = {
    phantom: { kind: "sent by nobody", ...named(it), node },
    "negative-offset": { kind: "has offset", ...named(it), offset },
    "only-empty-polls": { kind: "always empty", key: shown(key) },
    "nothing-polled": { kind: "odd", oddity: "nothing-polled" },
  };
  return logs.tell(headlines[kind], it, operations);
}
