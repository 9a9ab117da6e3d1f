/** The options for testing a store that has a write-ahead log. */
import { fixture } from "./glomers.ts";

export const STORE: readonly string[] = ["-w", "lin-kv", "--module", fixture("wal-store.mjs")];
export const SMALL_RUNS: readonly string[] = [
  "--node-counts",
  "1",
  "--rate",
  "50",
  "--time-limit",
  "2",
  "--jobs",
  "1",
];
