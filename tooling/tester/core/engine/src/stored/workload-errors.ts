/**
 * Errors that the user resolves by choosing a workload. The messages suggest `-w`, so a caller without that
 * flag must reword them.
 */
import { OptionError } from "../options/option.ts";
import { describeWorkloadChoices } from "../workloads/registry.ts";

/** The run does not record its workload, and several workloads fit its history. */
export class UnknownWorkloadError extends OptionError {
  constructor(directory: string) {
    super(`${directory}: the workload is unknown: set it with -w to one of ${describeWorkloadChoices()}`);
  }
}

/** A `StoreError` gives this advice when an operation does not belong to the chosen workload. */
export const WRONG_WORKLOAD_ADVICE = "set the workload with -w";
