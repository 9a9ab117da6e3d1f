/** Checks a run, ignoring the options that do not apply to it. */
import type { SearchMonitor } from "@gossip-glomers/checkers";
import {
  type CheckedRun,
  type CheckSettings,
  checkRun,
  InapplicableOptionError,
  NO_OVERRIDES,
} from "@gossip-glomers/engine/stored";
import { disk } from "@gossip-glomers/trace/store";

export interface LenientCheck {
  readonly run: CheckedRun;
  /** The options that were left out. */
  readonly refusals: readonly InapplicableOptionError[];
}

/**
 * Ignores inapplicable options, like `glomers test`. A script may pass the same options for every workload. A
 * store may also mix workloads, and then `--consistency-models serializable` is meant only for its
 * transaction runs.
 */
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
