/** Rows of the official table that ask for the very run that was made: its figures decide a challenge. */
import type { TraceHeader } from "@gossip-glomers/history";
import { parseTestArguments } from "../options/command-line.ts";
import { traceHeader } from "../options/write-options.ts";
import { type Row, table } from "./table.ts";

/** How a run is judged, and where seq-kv is kinder than Maelstrom's, changes nothing of what was asked for. */
const IGNORED_OPTIONS = ["maelstrom-compat", "seq-kv"];
/** Other workloads do not read these. */
const OF_TRANSACTIONS = ["key-count", "max-txn-length", "max-writes-per-key", "consistency-models"];

/** The rows of a challenge page; those with faults added are ours. */
export function rowsLike({ workload, nodes, options }: TraceHeader): readonly Row[] {
  // A stored run lacks the options that were added after it was made, so it ran with their defaults.
  const asked = essence(workload, nodes, { ...headerOf("-w echo").options, ...options });
  // To read a command line takes longer than to see that it is another one.
  const signs = [`-w ${workload} `, `--node-count ${nodes.length}`];
  return table.filter(({ args, limit }) => {
    if (limit === null || !signs.every((sign) => args.includes(sign))) return false;
    const row = headerOf(args);
    return essence(row.workload, row.nodes, row.options) === asked;
  });
}

function headerOf(args: string): TraceHeader {
  return traceHeader(parseTestArguments([...args.split(" "), "--bin", "any"]), 0);
}

function essence(workload: string, nodes: readonly string[], options: TraceHeader["options"]): string {
  const ignored = [...IGNORED_OPTIONS, ...(/^(txn|kafka)/.test(workload) ? [] : OF_TRANSACTIONS)];
  const entries = Object.entries(options).filter(([name]) => !ignored.includes(name));
  return JSON.stringify([workload, nodes, entries.sort(([one], [other]) => (one < other ? -1 : 1))]);
}
