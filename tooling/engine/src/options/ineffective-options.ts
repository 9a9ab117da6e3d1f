/**
 * Finds options that have no effect on a test. We print a note instead of an error, because every command
 * line that Maelstrom accepts must work here too.
 */
import { BRIEF_FAULT_KINDS } from "@gossip-glomers/simulator/vocabulary";
import { isSetOrCounter, isTransactional } from "../workloads/registry.ts";
import type { TestOptions } from "./resolved-options.ts";

interface Scope {
  readonly appliesTo: (workload: string) => boolean;
  /** The workload names to print after "only for". */
  readonly description: string;
}

const TRANSACTIONS: Scope = {
  appliesTo: isTransactional,
  description: "txn-list-append and txn-rw-register",
};

const KEY_POOLS: Scope = {
  appliesTo: (workload) => isTransactional(workload) || workload === "kafka",
  description: "kafka, txn-list-append and txn-rw-register",
};

const SCOPES_BY_FLAG: { readonly [flag: string]: Scope } = {
  "--topology": { appliesTo: (workload) => workload === "broadcast", description: "broadcast" },
  "--consistency-models": TRANSACTIONS,
  "--max-txn-length": TRANSACTIONS,
  "--key-count": KEY_POOLS,
  "--max-writes-per-key": KEY_POOLS,
  "--assign-share": { appliesTo: (workload) => workload === "kafka", description: "kafka" },
  "--own-keys": { appliesTo: (workload) => workload === "lin-kv", description: "lin-kv" },
};

/** Returns a note for each option that the user passed but this workload ignores. */
export function noteOtherWorkloadsOptions(
  workload: string,
  isGiven: (flag: string) => boolean,
): readonly string[] {
  const notes: string[] = [];
  for (const [flag, { appliesTo, description }] of Object.entries(SCOPES_BY_FLAG)) {
    if (!isGiven(flag) || appliesTo(workload)) continue;
    const isOptionOfCheck = flag === "--consistency-models" && isSetOrCounter(workload);
    const advice = isOptionOfCheck
      ? ". To forbid stale reads, pass linearizable to glomers check afterwards"
      : "";
    notes.push(`${flag} has no effect on a run of ${workload}; it is only for ${description}${advice}`);
  }
  return notes;
}

/** Returns a note for each given option that is overridden by another option, or depends on a missing one. */
export function noteUnusedOptions(
  options: TestOptions,
  isGiven: (flag: string) => boolean,
): readonly string[] {
  const hasRandomFaults = options.nemesis.length > 0 || options.faults.length > 0;
  const notes: string[] = [];
  function noteIf(flag: string, isUnused: boolean, condition: string): void {
    if (isUnused && isGiven(flag)) notes.push(`${flag} has no effect ${condition}`);
  }
  noteIf("--nemesis-interval", !hasRandomFaults, "without --nemesis or --faults");
  noteIf("--aim", !hasRandomFaults, "without --nemesis or --faults");
  noteIf("--moving-cut", !options.nemesis.includes("partition"), "without --nemesis partition");
  const canBeBrief = options.faults.some((kind) => BRIEF_FAULT_KINDS.includes(kind));
  noteIf("--brief-faults", !canBeBrief, "without --faults straggle, kill or power-loss");
  const verbs = [...options.faults, ...(options.script?.faults ?? []).map(({ verb }) => verb)];
  const hasKills = verbs.includes("kill") || verbs.includes("power-loss");
  noteIf("--max-down", !hasKills, "without the faults kill or power-loss");
  noteIf("--jitter", options.subject.kind === "bin", "in real time");
  noteIf("--latency-dist", !isGiven("--latency"), "without a --latency");
  for (const flag of ["--node", "--nodes", "--nodes-file"])
    noteIf(flag, isGiven("--node-count"), "with --node-count");
  return notes;
}
