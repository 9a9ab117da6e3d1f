/** The wording for experiments, which rerun a failed test without faults or without preemption. */
import type { ImpairmentEffect, InjectedKind } from "@gossip-glomers/trace";
import { joinWithAnd } from "../english.ts";

/**
 * A kind of fault that a run's options can enable. `delay` means that a fault script delays individual
 * messages.
 */
export type FaultName = Exclude<InjectedKind, "links" | "impairment"> | ImpairmentEffect | "delay";

const FAULT_NOUNS: { readonly [name in FaultName]: string } = {
  partition: "partitions",
  "one-way": "one-way partitions",
  pause: "pauses",
  kill: "kills",
  "power-loss": "power losses",
  clock: "skewed clocks",
  straggle: "stalled links",
  loss: "message loss outside partitions",
  duplicate: "duplicated messages",
  reorder: "reordered messages",
  slow: "slow nodes",
  delay: "delayed messages",
};

interface Faults {
  readonly faults: readonly FaultName[];
}

export function isFaultName(name: unknown): name is FaultName {
  return typeof name === "string" && Object.hasOwn(FAULT_NOUNS, name);
}

export const EXPERIMENT_WORDING = {
  /**
   * `faults` is empty if no single kind of fault is necessary, because several kinds each trigger the
   * failure.
   */
  "passes-without-faults": ({ faults }: Faults): string => {
    const variants = faults.map((fault) => `without ${FAULT_NOUNS[fault]}`);
    return `The same run passes ${variants.length === 0 ? "in a healthy cluster" : joinWithAnd(variants)}.`;
  },
  "faults-unofficial": ({ faults }: Faults): string =>
    `No official challenge has ${faults.map((fault) => FAULT_NOUNS[fault]).join(" or ")}.`,
  "faults-kept": "The shrinker could not remove this run's faults.",
  "fails-without-faults": "The run also fails in a healthy cluster.",
  "fails-otherwise-without-faults": "In a healthy cluster, the same run fails in another way.",
  "races-without-faults": "In a healthy cluster, the same run fails only because of a data race.",
  "undecided-without-faults": "In a healthy cluster, the same run has no verdict.",
  "passes-without-preemption": "The same run passes without preemption (--preempt 0).",
} as const;
