/** Checks each of several runs with those of the options that apply to it. */
import type { SearchMonitor } from "@gossip-glomers/checkers";
import {
  type CheckedRun,
  type CheckSettings,
  checkRun,
  InapplicableOptionError,
  NO_OVERRIDES,
} from "@gossip-glomers/engine/stored";
import { groupBy } from "@gossip-glomers/history";
import { disk } from "@gossip-glomers/history/store";

export interface LenientCheck {
  readonly run: CheckedRun;
  /** The options that were left out. */
  readonly refusals: readonly InapplicableOptionError[];
}

/** A store has runs of many workloads, and `--consistency-models serializable` is meant for its transactions. */
export function checkWithApplicableOptions(
  path: string,
  settings: CheckSettings,
  monitor: SearchMonitor,
): LenientCheck {
  try {
    return { run: checkRun(path, settings, disk, monitor), refusals: [] };
  } catch (error) {
    if (!(error instanceof InapplicableOptionError)) throw error;
    const remaining = { ...settings, [error.setting]: NO_OVERRIDES[error.setting] };
    const { run, refusals } = checkWithApplicableOptions(path, remaining, monitor);
    return { run, refusals: [error, ...refusals] };
  }
}

/** Returns a refusal of each option that applied to none of the runs. */
export function findUnusedOptions(
  refusals: readonly InapplicableOptionError[],
  runCount: number,
): readonly InapplicableOptionError[] {
  const bySetting = [...groupBy(refusals, ({ setting }) => setting).values()];
  return bySetting.filter(({ length }) => length === runCount).flatMap((ofSetting) => ofSetting.slice(0, 1));
}
