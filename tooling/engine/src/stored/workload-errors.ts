/** Errors that the user resolves by choosing a workload. Callers without a `-w` flag reword their advice. */
import { OptionError } from "../options/option.ts";
import { describeWorkloadChoices } from "../workloads/registry.ts";

/** The run does not record its workload, and several workloads fit its history. */
export class UnknownWorkloadError extends OptionError {
  constructor(directory: string) {
    super(`${directory}: the workload is unknown: set it with -w to one of ${describeWorkloadChoices()}`);
  }
}

/** The `advice` of a `StoreError` about an operation that the chosen workload does not have. */
export const WRONG_WORKLOAD_ADVICE = "set the workload with -w";
