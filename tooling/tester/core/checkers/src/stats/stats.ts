/**
 * Jepsen's `stats`: counts completions by type, and requires each function to succeed once (MAELSTROM.md
 * 17.1).
 */
import type { DatumRecord, Operation, Run } from "@gossip-glomers/trace";
import type { Verdict } from "../verdict.ts";

/** These kafka operations are not expected to succeed. Maelstrom exempts them in every workload. */
const EXEMPT_FUNCTIONS: ReadonlySet<string> = new Set(["crash", "debug-topic-partitions"]);

/** The number of completions of each type. */
export interface Tally {
  ok: number;
  fail: number;
  info: number;
  /** The first completion that was counted. */
  readonly first?: Operation;
}

export interface StatsAnalysis {
  readonly kind: "stats";
  /** The functions that should have succeeded and never did, sorted by name. */
  readonly neverOk: ReadonlyMap<string, Tally>;
}

/** @param isAnswer - whether a failed operation counts as a success */
export function checkStats(run: Run, isAnswer?: (completion: Operation) => boolean): Verdict<StatsAnalysis> {
  const succeeded = new Set<string>();
  const byFunction = new Map<string, Tally>();
  const total: Tally = { ok: 0, fail: 0, info: 0 };
  for (const operation of run.history) {
    const { type, process, f } = operation;
    if (type === "invoke" || process === "nemesis") continue;
    const tally = byFunction.getOrInsertComputed(f, () => ({ ok: 0, fail: 0, info: 0, first: operation }));
    tally[type]++;
    total[type]++;
    if (type === "ok" || isAnswer?.(operation) === true) succeeded.add(f);
  }
  const sorted = [...byFunction].sort(([a], [b]) => (a < b ? -1 : 1));
  // A workload file may define a real request named `crash`. Unlike kafka's operation, it fails with an
  // error. List it in `neverOk`, so that it gets a warning, although it does not make the run invalid.
  const neverOk = sorted.filter(
    ([f, { first }]) => !succeeded.has(f) && (!EXEMPT_FUNCTIONS.has(f) || first?.error !== undefined),
  );
  const records = sorted.map(([f, tally]) => [f, { "valid?": succeeded.has(f), ...tallyRecord(tally) }]);
  return {
    valid: neverOk.every(([f]) => EXEMPT_FUNCTIONS.has(f)),
    result: { ...tallyRecord(total), "by-f": Object.fromEntries(records) },
    analysis: { kind: "stats", neverOk: new Map(neverOk) },
  };
}

function tallyRecord({ ok, fail, info }: Tally): DatumRecord {
  return { count: ok + fail + info, "ok-count": ok, "fail-count": fail, "info-count": info };
}
