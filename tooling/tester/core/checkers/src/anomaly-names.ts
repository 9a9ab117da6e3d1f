/** The names of anomalies in results. Most are Jepsen's, and `--json` reports them as kinds of findings. */

/** Adya's kinds of dependency cycle, from the most severe to the mildest. */
export type DataCycleName = "G0" | "G1c" | "G-single-item" | "G-nonadjacent-item" | "G2-item";

/**
 * A suffix means that the cycle includes a process or real-time edge. Names like `PL-1-cycle-exists` report
 * that a cycle exists without listing it.
 */
export type CycleName = `${DataCycleName}${"" | "-process" | "-realtime"}` | `${string}-cycle-exists`;

export type ElleAnomalyName =
  | CycleName
  | "G1a"
  | "G1b"
  | "cycle-search-timeout"
  | "cyclic-versions"
  | "dirty-update"
  | "duplicate-elements"
  | "empty-transaction-graph"
  | "future-read"
  | "incompatible-order"
  | "internal"
  | "lost-update";

export type LogAnomalyName =
  | CycleName
  | "G1a"
  | "duplicate"
  | "empty-transaction-graph"
  | "inconsistent-offsets"
  | "int-nonmonotonic-poll"
  | "int-nonmonotonic-send"
  | "int-poll-skip"
  | "int-send-skip"
  | "lost-write"
  | "nonmonotonic-poll"
  | "nonmonotonic-send"
  | "poll-skip"
  | "precommitted-read";
