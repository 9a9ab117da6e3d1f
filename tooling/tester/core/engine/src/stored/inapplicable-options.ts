/** Finds the options of `glomers check` that would have no effect on a run. */
import { DELIVERY_GUARANTEES } from "@gossip-glomers/checkers";
import type { StoredRun } from "@gossip-glomers/trace";
import { OptionError } from "../options/option.ts";
import bank from "../workloads/examples/bank.ts";
import queue from "../workloads/examples/queue.ts";
import { isMaelstromWorkload, isSetOrCounter, isTransactional } from "../workloads/registry.ts";
import type { Workload } from "../workloads/workload.ts";
import type { CheckSettings } from "./check-settings.ts";

const FLAGS = {
  consistencyModels: "--consistency-models",
  availability: "--availability",
  maelstromCompat: "--maelstrom-compat",
  total: "--total",
} as const;

type OptionalSetting = keyof typeof FLAGS;

export class InapplicableOptionError extends OptionError {
  readonly setting: OptionalSetting;
  /** The message without the run's path. */
  readonly problem: string;

  constructor({ directory }: StoredRun, setting: OptionalSetting, reason: string) {
    const problem = `${FLAGS[setting]} does not apply: ${reason}`;
    super(`${directory}: ${problem}`);
    this.setting = setting;
    this.problem = problem;
  }
}

/** These two models are equivalent when each transaction is a single operation on a single object. */
const LINEARIZABLE: readonly string[] = ["linearizable", "strict-serializable"];

export function isLinearizable(model: string): boolean {
  return LINEARIZABLE.includes(model);
}

/**
 * @param workload - null if the run is not checked again, and keeps its stored verdict
 * @throws {InapplicableOptionError} for the first option that would be ignored
 */
export function assertOptionsApply(run: StoredRun, workload: Workload | null, settings: CheckSettings): void {
  function refuseIf(setting: OptionalSetting, reason: string | null): void {
    const isGiven = settings[setting] !== null && settings[setting] !== false;
    if (isGiven && reason !== null) throw new InapplicableOptionError(run, setting, reason);
  }
  if (workload === null) {
    const reason = "the run is not checked again unless you name its workload's file with -w";
    for (const setting of ["consistencyModels", "availability", "maelstromCompat", "total"] as const) {
      refuseIf(setting, reason);
    }
    return;
  }
  const { name } = workload;
  refuseIf(
    "total",
    workload === bank ? null : "only -w bank has a total to set; a workload file has its own",
  );
  // `--maelstrom-compat` also controls whether protocol violations count. It therefore applies to every run
  // that glomers recorded, even if Maelstrom does not have the workload.
  const hasTwoVerdicts = isMaelstromWorkload(name) || run.trace !== null;
  refuseIf("maelstromCompat", hasTwoVerdicts ? null : `Maelstrom has no workload ${name}, and so no verdict`);
  refuseIf("consistencyModels", explainUnsupportedModels(run, workload, settings));
}

/**
 * Explains why the workload does not support the requested consistency models. Returns null if it supports
 * them all.
 */
function explainUnsupportedModels(
  run: StoredRun,
  workload: Workload,
  settings: CheckSettings,
): string | null {
  const { name } = workload;
  const models = settings.consistencyModels ?? [];
  if (isTransactional(name)) return null;
  if (workload === queue) return explainUnsupportedQueueModels(run, models);
  if (!isSetOrCounter(name) && !workload.checksLinearizability) {
    return `${name} has no consistency model to choose, so leave it out`;
  }
  const unsupported = models.find((model) => !isLinearizable(model));
  if (unsupported !== undefined) return `${name} can be checked as linearizable, but not as ${unsupported}`;
  if (isSetOrCounter(name) && settings.maelstromCompat) {
    return `Maelstrom's verdict on ${name} allows stale reads, so leave out either this or --maelstrom-compat`;
  }
  return null;
}

function explainUnsupportedQueueModels({ history }: StoredRun, models: readonly string[]): string | null {
  const guarantees: readonly string[] = DELIVERY_GUARANTEES;
  const unsupported = models.find((model) => !isLinearizable(model) && !guarantees.includes(model));
  if (unsupported !== undefined) {
    return `queue can be checked as linearizable, ${guarantees.join(" or ")}, but not as ${unsupported}`;
  }
  if (models.some(isLinearizable) && history.some(({ f }) => f === "drain")) {
    return (
      "a :drain does not say when each of its dequeues happened, which linearizable needs; " +
      `record them one by one, or use ${guarantees.join(",")}`
    );
  }
  return null;
}
