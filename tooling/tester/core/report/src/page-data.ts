/** Everything that the page needs besides the trace. It is embedded as JSON, so it must be plain data. */

import type { Validity } from "@gossip-glomers/checkers";
import type { Finding } from "@gossip-glomers/diagnostics";
import type { Nanoseconds, RunCode } from "@gossip-glomers/trace";
import type { RunSummary } from "./summary/run-summary.ts";

export type PageData = {
  readonly workload: string;
  readonly nodes: readonly string[];
  /** For example "broadcast on 5 nodes, 10 s at 10 operations/s, with partitions". */
  readonly settings: string;
  /** Null for a Maelstrom run, which has no seed. */
  readonly seed: number | null;
  readonly valid: Validity;
  readonly summary: RunSummary;
  /** Set if the way in which we ran the nodes may have caused the failure. */
  readonly caveat?: string;
  /** Set if the history has no times, so that the page shows none. */
  readonly isUntimed?: true;
  /** The most important finding comes first. */
  readonly findings: readonly Finding[];
  readonly partitions: readonly Partition[];
  readonly kills: readonly Kill[];
  readonly figureTables: readonly FigureTable[];
  /** The completions that the final phase added, and the figures omit, by their index in the history. */
  readonly uncountedOperations: readonly number[];
  /** The nodes' stderr, for runs whose trace does not contain it. Null if it was not stored at all. */
  readonly logs: readonly NodeLog[] | null;
  /** The command that replays the run, or null if it is unknown. */
  readonly replay: CommandHint | null;
  /** The command that runs the faulty node under a debugger, or null if there is none. */
  readonly debug: CommandHint | null;
  /** The program's source and executed lines. Only available for a whole program run in virtual time. */
  readonly code?: RunCode;
  /** A smaller run that reproduces the first finding. */
  readonly shrunk?: ShrunkPage;
};

export type ShrunkPage = {
  /** For example "Shrunk run (a simpler reproduction) on 2 nodes". */
  readonly caption: string;
  readonly data: PageData;
  readonly trace: string;
};

export type NodeLog = {
  readonly node: string;
  /** The whole log, or the end of a very long one. */
  readonly lines: readonly string[];
  /** The length of the whole log. */
  readonly totalLines: number;
};

/** A command to copy, and a sentence on what it does. */
export type CommandHint = { readonly command: string; readonly note: string };

export type Partition = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
  /**
   * The groups that the partition isolated from each other. Empty if some links still worked in one
   * direction.
   */
  readonly sides: readonly (readonly string[])[];
  /** The nodes whose lanes are hatched while the partition lasts. */
  readonly cutOff: readonly string[];
};

/** A node lost its memory: the nemesis killed it, or it exited. */
export type Kill = {
  readonly node: string;
  readonly at: Nanoseconds;
};

export type FigureTable = {
  readonly heading: string;
  readonly rows: readonly FigureRow[];
};

export type FigureRow = {
  readonly label: string;
  /** The formatted value, such as "303 ms". */
  readonly text: string;
  readonly limit?: Limit;
};

/** A part's limit on a figure. */
export type Limit = {
  readonly text: string;
  /** The figure as a fraction of the limit. */
  readonly fraction: number;
  readonly isMet: boolean;
};
