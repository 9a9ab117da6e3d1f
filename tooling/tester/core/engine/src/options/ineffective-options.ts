/**
 * Finds options that have no effect on a test. If glomers added the option, that is an error, because the
 * test that the user asked for would not take place. If the option is Maelstrom's, we only print a note,
 * because Maelstrom's command lines must work here too.
 */
import { BRIEF_FAULT_KINDS } from "@gossip-glomers/simulator/vocabulary";
import { affectsNoLink, findUnknownNodes, formatFault } from "../script/notation.ts";
import { isSetOrCounter, isTransactional } from "../workloads/registry.ts";
import { getLongFlag, type OptionEntry, OptionError } from "./option.ts";
import type { TestOptions } from "./resolved-options.ts";
import { runOptions } from "./test-options.ts";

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
};

/** Returns a note for each of Maelstrom's options that the user passed but this workload ignores. */
export function noteOtherWorkloadsOptions(
  { workload, consistencyModels }: Pick<TestOptions, "workload" | "consistencyModels">,
  isGiven: (flag: string) => boolean,
): readonly string[] {
  const notes: string[] = [];
  for (const [flag, { appliesTo, description }] of Object.entries(SCOPES_BY_FLAG)) {
    if (!isGiven(flag) || appliesTo(workload)) continue;
    if (flag !== "--consistency-models" || !isSetOrCounter(workload)) {
      notes.push(`${flag} has no effect on a run of ${workload}; it is only for ${description}`);
    } else if (!consistencyModels.includes("linearizable")) {
      notes.push(`${flag} has no effect on a run of ${workload}, unless it is linearizable`);
    }
  }
  return notes;
}

/**
 * Returns a note for each of Maelstrom's options that another overrides, or that depends on a missing one.
 */
export function noteUnusedOptions(
  options: TestOptions,
  isGiven: (flag: string) => boolean,
): readonly string[] {
  const notes: string[] = [];
  function noteIf(flag: string, isUnused: boolean, condition: string): void {
    if (isUnused && isGiven(flag)) notes.push(`${flag} has no effect ${condition}`);
  }
  noteIf("--nemesis-interval", !hasRandomFaults(options), "without --nemesis or --faults");
  noteIf("--latency-dist", !isGiven("--latency"), "without a --latency");
  for (const flag of ["--node", "--nodes", "--nodes-file"])
    noteIf(flag, isGiven("--node-count"), "with --node-count");
  return notes;
}

function hasRandomFaults({ nemesis, faults }: TestOptions): boolean {
  return nemesis.length > 0 || faults.length > 0;
}

interface IneffectiveOption extends OptionEntry {
  /** Completes the sentence "… has no effect". */
  readonly condition: string;
}

/**
 * Lists our own options that are set, but could be left out without changing the run.
 * @param isPreemptible - whether the program has goroutines or threads, if that is known
 */
export function listIneffectiveOptions(
  options: TestOptions,
  isPreemptible = true,
): readonly IneffectiveOption[] {
  const { workload, nemesis, faults, script, subject } = options;
  const found: IneffectiveOption[] = [];
  function addIf(name: keyof typeof runOptions, isUnused: boolean, condition: string): void {
    const entry: OptionEntry = runOptions[name];
    const value = options[name];
    const isSet = value !== null && value !== false && String(value) !== entry.fallback;
    if (isSet && isUnused) found.push({ ...entry, condition });
  }
  const verbs = [...faults, ...(script?.faults ?? []).map(({ verb }) => verb)];
  const hasKills = verbs.includes("kill") || verbs.includes("power-loss");
  const canBeBrief = faults.some((kind) => BRIEF_FAULT_KINDS.includes(kind));
  addIf("aim", !hasRandomFaults(options), "without --nemesis or --faults");
  addIf("movingCut", !nemesis.includes("partition"), "without partitions");
  addIf("briefFaults", !canBeBrief, "without --faults straggle, kill or power-loss");
  addIf("maxDown", !hasKills, "without the faults kill or power-loss");
  addIf("assignShare", workload !== "kafka", "on any workload but kafka");
  addIf("ownKeys", workload !== "lin-kv", "on any workload but lin-kv");
  addIf("jitter", subject.kind === "bin", "in real time");
  addIf("startDate", subject.kind === "bin", "in real time");
  addIf("preemptMs", subject.kind === "bin" || !isPreemptible, "unless --module is in Go, Python or Rust");
  return found;
}

/**
 * Call this only for options that the user has typed. Those of a stored run must stay usable.
 * @throws {OptionError} for the first of our own options that has no effect
 */
export function assertOptionsTakeEffect(options: TestOptions, isPreemptible?: boolean): void {
  const [first] = listIneffectiveOptions(options, isPreemptible);
  if (first !== undefined)
    throw new OptionError(`${getLongFlag(first.flags)} has no effect ${first.condition}`);

  const { script, nodes } = options;
  if (script === null) return;
  if (script.faults.length === 0 && script.operations.length === 0)
    throw new OptionError("The script contains no faults or operations");
  const [unknown] = findUnknownNodes(script, nodes);
  if (unknown !== undefined)
    throw new OptionError(`The script names a link of ${unknown}, but the nodes are ${nodes.join(", ")}`);
  const idle = script.faults.find((fault) => affectsNoLink(fault, nodes));
  if (idle !== undefined) {
    throw new OptionError(
      `"${formatFault(idle)}" has no effect: it applies to the links between the named nodes and the others, ` +
        "and there are no others; name the nodes of one side only",
    );
  }
}
