/** The settings for checking a stored run. They come from the command line or from the run itself. */
import type { Workload } from "../workloads/workload.ts";

/** The settings from either the command line or the stored run. Null means unspecified. */
export interface CheckSettings {
  /** A workload, or the name of one that comes with glomers. */
  readonly workload: Workload | string | null;
  readonly consistencyModels: readonly string[] | null;
  readonly availability: number | "total" | null;
  readonly maelstromCompat: boolean;
  /** The sum of a bank's balances. */
  readonly total: number | null;
}

/** Pass this to check a run with its own recorded settings. */
export const NO_OVERRIDES: CheckSettings = {
  workload: null,
  consistencyModels: null,
  availability: null,
  maelstromCompat: false,
  total: null,
};
