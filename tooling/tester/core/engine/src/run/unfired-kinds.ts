/**
 * Finds the kinds of random fault that a run was asked to inject, but never did. For example, a fault under
 * `--aim` may wait for its trigger until the run ends, and `--max-down` may skip every kill.
 */
import { type Fault, isBetweenNodes, listFaults, type Run, type TraceHeader } from "@gossip-glomers/trace";

/** Call this only for a complete run, because a fault might still have fired in an interrupted one. */
export function listUnfiredKinds(run: Run, { nodes, options }: TraceHeader): readonly string[] {
  const requested = [options.nemesis, options.faults].flatMap((kinds) =>
    Array.isArray(kinds) ? kinds.map(String) : [],
  );
  if (requested.length === 0) return [];
  const fired = new Set(listFaults(run).map(nameKind));
  function mustFire(kind: string): boolean {
    // Nodes that do not communicate tolerate late messages by design, and a single node has no links to cut.
    if (kind === "straggle") return [...run.messages.values()].some(isBetweenNodes);
    if (kind === "one-way") return nodes.length > 1;
    // Maelstrom passes a run whose partitions cut no link.
    return kind !== "partition" || (nodes.length > 1 && options["maelstrom-compat"] !== true);
  }
  return requested.filter((kind) => !fired.has(kind) && mustFire(kind));
}

function nameKind(fault: Fault): string {
  return fault.kind === "kill" && fault.lost !== null ? "power-loss" : fault.kind;
}
