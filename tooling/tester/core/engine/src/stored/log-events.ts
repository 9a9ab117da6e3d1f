/** Converts Maelstrom's log to the events that one of our runs would have recorded. */

import type { RunLog } from "@gossip-glomers/maelstrom";
import { parseOutputLine } from "@gossip-glomers/simulator";
import { milliseconds } from "@gossip-glomers/simulator/vocabulary";
import {
  HistorySyntaxError,
  isDefaultNodeName,
  type NodeFault,
  type NodeFaultEvent,
  type Operation,
  type OperationEvent,
  parseHistory,
  type TraceEvent,
} from "@gossip-glomers/trace";

export function listLoggedFaults(log: RunLog | null): readonly NodeFaultEvent[] {
  return (log?.rejections ?? []).map(({ at, node, output }) => ({
    kind: "fault",
    at,
    node,
    fault: "fault" in output ? output.fault : classifyLine(output.line),
  }));
}

function classifyLine(line: string): NodeFault {
  const output = parseOutputLine(line);
  return "fault" in output ? output.fault : { fault: "malformed-message", unquoted: "unknown" };
}

/** Merges the faults into the events in time order, so that each fault follows the input that caused it. */
export function insertFaults(
  events: readonly TraceEvent[],
  faults: readonly NodeFaultEvent[],
): readonly TraceEvent[] {
  return faults.length === 0 ? events : [...events, ...faults].sort((a, b) => a.at - b.at);
}

/**
 * Returns the logged operations, or an empty list if any of them fails to parse. The log does not record the
 * operations' messages.
 */
export function listLoggedOperations(log: RunLog): readonly OperationEvent[] {
  const nodes = listNodesInOrder(log);
  const events: OperationEvent[] = [];
  let at = 0;
  // Remove the `final` flag. The parser assumes that a counter's last reads are final reads, but this run
  // ended before its final phase.
  for (const [index, { final: _final, ...parsed }] of parseOperations(log).entries()) {
    const { at: loggedAt = null, worker = null, exception } = log.operations[index] ?? {};
    // Keep times monotonic, because threads may log out of order.
    if (loggedAt !== null && log.startedAt !== null)
      at = Math.max(at, milliseconds(loggedAt - log.startedAt));
    const op: Operation = {
      ...parsed,
      time: log.startedAt === null ? index : at,
      ...(exception && { exception }),
    };
    const node = worker === null ? undefined : nodes[worker % nodes.length];
    events.push({ kind: "op", at: op.time, op, ...(node !== undefined && { node }) });
  }
  return events;
}

function parseOperations({ operations }: RunLog): readonly Operation[] {
  if (operations.length === 0) return [];
  try {
    return parseHistory(new TextEncoder().encode(operations.map(({ line }) => line).join("\n"))).history;
  } catch (error) {
    if (error instanceof HistorySyntaxError) return [];
    throw error;
  }
}

/**
 * Sorts the nodes as n0, n1, and so on, because the log lists them in start order. Returns an empty list if
 * any node has a custom name.
 */
function listNodesInOrder({ nodes }: RunLog): readonly string[] {
  if (!nodes.every(isDefaultNodeName)) return [];
  return nodes.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
