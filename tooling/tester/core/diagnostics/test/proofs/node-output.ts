/** Reads from a raw trace what a node did besides sending messages: its faults and its stderr. */
import { stripVTControlCharacters } from "node:util";
import type { Nanoseconds, NodeFault } from "@gossip-glomers/trace";
import type { RawTrace } from "./raw-trace.ts";

type FaultOf<Kind extends NodeFault["fault"]> = Extract<NodeFault, { readonly fault: Kind }>;

export function listFaults<Kind extends NodeFault["fault"]>(
  raw: RawTrace,
  node: string,
  kind: Kind,
): readonly (FaultOf<Kind> & { readonly at: Nanoseconds })[] {
  const hasKind = (fault: NodeFault): fault is FaultOf<Kind> => fault.fault === kind;
  return raw.events.flatMap((event) =>
    event.kind === "fault" && event.node === node && hasKind(event.fault)
      ? [{ ...event.fault, at: event.at }]
      : [],
  );
}

/** Returns the lines that a node logged, from a position in the trace on. */
export function readLogs(raw: RawTrace, node: string, start = 0): readonly string[] {
  return raw.events
    .slice(start)
    .flatMap((event) => (event.kind === "log" && event.node === node ? [event.line] : []));
}

export function hasExcerpt(line: string, excerpt: string): boolean {
  const [start = ""] = excerpt.split("…");
  const squeeze = (text: string) => stripVTControlCharacters(text).replace(/\s+/g, " ");
  return squeeze(line).includes(squeeze(start));
}
