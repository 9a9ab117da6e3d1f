/** Helpers to list or disable the kinds of fault in a run's options. */

import { PARTS } from "@gossip-glomers/challenges";
import type { FaultName } from "@gossip-glomers/diagnostics";
import type { TestOptions } from "@gossip-glomers/engine";
import type { ScriptedFault } from "@gossip-glomers/simulator";
import { flagValue } from "@gossip-glomers/trace";

const OFFICIAL_FAULTS: readonly FaultName[] = ["partition", "one-way", "slow"];

export function listFaultNames(options: TestOptions): readonly FaultName[] {
  const { nemesis, faults, loss, duplicate, reorderMs, slowMs, script } = options;
  const names = new Set<FaultName>([...nemesis, ...faults, ...(script?.faults ?? []).map(nameScriptedFault)]);
  if (loss > 0) names.add("loss");
  if (duplicate > 0) names.add("duplicate");
  if (reorderMs > 0) names.add("reorder");
  if (slowMs.size > 0) names.add("slow");
  return [...names];
}

/** Turns off the named faults. Each kind has its own random stream, so the other faults are unchanged. */
export function withoutFaults(options: TestOptions, names: readonly FaultName[]): TestOptions {
  const isKept = (name: FaultName): boolean => !names.includes(name);
  const { script } = options;
  return {
    ...options,
    nemesis: options.nemesis.filter(isKept),
    faults: options.faults.filter(isKept),
    loss: isKept("loss") ? options.loss : 0,
    duplicate: isKept("duplicate") ? options.duplicate : 0,
    reorderMs: isKept("reorder") ? options.reorderMs : 0,
    slowMs: isKept("slow") ? options.slowMs : new Map(),
    script: script && {
      ...script,
      faults: script.faults.filter((fault) => isKept(nameScriptedFault(fault))),
    },
  };
}

/**
 * Returns the faults that cannot occur in an official challenge. Returns an empty list if no challenge uses
 * this workload.
 *
 * One-way partitions count as official, because Maelstrom creates them in small clusters. Slow nodes count as
 * official too, because they can occur in any run.
 */
export function selectUnofficial(
  { workload }: TestOptions,
  names: readonly FaultName[],
): readonly FaultName[] {
  const isChallenge = PARTS.some(({ args }) => flagValue(args.split(" "), ["-w"]) === workload);
  return isChallenge ? names.filter((name) => !OFFICIAL_FAULTS.includes(name)) : [];
}

function nameScriptedFault({ verb }: ScriptedFault): FaultName {
  switch (verb) {
    case "cut":
      return "partition";
    case "lose":
      return "loss";
    case "repeat":
      return "duplicate";
    default:
      return verb;
  }
}
