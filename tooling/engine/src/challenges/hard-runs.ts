/**
 * The short, hard runs that precede a challenge's official one.
 *
 * An official run is long and gentle: it has no latency, and its keys seldom collide. Most bugs show within a
 * few hundred operations once requests overlap, a partition falls at a known time, or seq-kv is stale.
 *
 * Invariant: a hard run does only what could happen in the official run, so a program that fails one is wrong
 * for that challenge. It therefore keeps the official nodes, clients, models and recovery time, and has a
 * partition only if the official run has. More clients, for example, would give one node concurrent requests
 * that the challenge never sends. Other faults belong to `sweep`.
 */
import { parseTestArguments, withoutOptions } from "../options/command-line.ts";
import { getLongFlag } from "../options/option.ts";
import type { TestOptions } from "../options/read-options.ts";
import { testOptions } from "../options/test-options.ts";
import type { Challenge } from "./challenges.ts";

export type HardRunName = "smoke" | "contention" | "stale reads" | "healed partition" | "final partition";

export interface HardRun {
  readonly name: HardRunName;
  /** One sentence on what this run does that the official run seldom does. Null if it is only shorter. */
  readonly difference: string | null;
  /** The arguments of `glomers test`, without a program. */
  readonly args: readonly string[];
}

/** The mean latency of a hard run. Half a dozen requests then overlap, and no timeout of a node expires. */
export const HARD_LATENCY_MS = 2;

const CALM_RATE = 20;
const BURST_RATE = 300;

/** Values by flag. Null removes an option. */
type Changes = { readonly [flag: string]: string | number | null };

interface Recipe extends Omit<HardRun, "args"> {
  appliesTo(official: TestOptions): boolean;
  listChanges(official: TestOptions): Changes;
}

/** The simplest comes first, because its failure is the easiest to read. */
const RECIPES: readonly Recipe[] = [
  {
    name: "smoke",
    difference: null,
    appliesTo: () => true,
    listChanges: () => ({ "--rate": CALM_RATE, "--time-limit": 1 }),
  },
  {
    name: "stale reads",
    difference:
      "seq-kv answers from the oldest state that sequential consistency allows: a node sees the writes of others only after it has changed a value itself.",
    appliesTo: ({ workload }) => workload === "g-counter",
    listChanges: () => ({ "--rate": CALM_RATE, "--time-limit": 1, "--seq-kv": "stalest" }),
  },
  {
    name: "contention",
    difference:
      "Requests come in a burst and messages take a few milliseconds, so handlers overlap and messages overtake each other.",
    // An official run with latency has overlapping requests all the time.
    appliesTo: ({ workload, latencyMs }) => workload !== "echo" && latencyMs === 0,
    listChanges: (official) => ({
      // Ids that come from a clock collide only at the full rate.
      "--rate": official.workload === "unique-ids" ? official.rate : BURST_RATE,
      "--time-limit": 1,
      ...addLatency(official),
      ...(hasKeys(official) && { "--key-count": 2 }),
    }),
  },
  {
    name: "healed partition",
    difference: "A partition cuts n0 off while it takes requests, and heals shortly before the last one.",
    appliesTo: hasPartitions,
    listChanges: (official) => addPartition(official, "0.5-2.5s cut n0"),
  },
  {
    name: "final partition",
    difference:
      "A partition cuts n1 off until the last request, so no later request makes up for lost messages.",
    appliesTo: hasPartitions,
    listChanges: (official) => addPartition(official, "1-3s cut n1"),
  },
];

/** Returns the hard runs of a challenge, in the order in which to make them. */
export function listHardRuns(challenge: Challenge): readonly HardRun[] {
  const officialArgs = challenge.args.split(" ");
  // The parser requires a program, but does not look for it.
  const official = parseTestArguments([...officialArgs, "--bin", "any"]);
  return RECIPES.filter((recipe) => recipe.appliesTo(official)).map(({ name, difference, listChanges }) => ({
    name,
    difference,
    args: applyChanges(officialArgs, { "--nemesis": null, ...listChanges(official) }),
  }));
}

function hasPartitions({ nemesis }: TestOptions): boolean {
  return nemesis.includes("partition");
}

function hasKeys({ workload }: TestOptions): boolean {
  return workload === "kafka" || workload === "txn-rw-register";
}

function addLatency({ latencyMs }: TestOptions): Changes {
  return latencyMs === 0 ? { "--latency": HARD_LATENCY_MS, "--latency-dist": "exponential" } : {};
}

/** Like Maelstrom's partitions, a scripted one never cuts off clients or services. */
function addPartition(official: TestOptions, scriptLine: string): Changes {
  return { "--rate": CALM_RATE, "--time-limit": 3, ...addLatency(official), "--at": scriptLine };
}

function applyChanges(args: readonly string[], changes: Changes): readonly string[] {
  const replaced = testOptions.filter(({ flags }) => getLongFlag(flags) in changes);
  const changed = [...withoutOptions(args, replaced)];
  for (const [flag, value] of Object.entries(changes)) {
    if (value !== null) changed.push(flag, String(value));
  }
  return changed;
}
