/** Reads the test's kills from a raw trace. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { RawTrace } from "./raw-trace.ts";

/** A kill is an operation of the nemesis, whose value has the nodes as keys: `{"n1" :killed}`. */
export function wasKilledAt(raw: RawTrace, node: string, at: Nanoseconds): boolean {
  return raw.events.some((event) => {
    if (event.kind !== "op" || event.op.f !== "kill" || event.op.time !== at) return false;
    return event.op.value instanceof Map && event.op.value.has(node);
  });
}
