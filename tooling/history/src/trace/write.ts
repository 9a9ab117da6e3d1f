/**
 * Prints trace events as JSON lines.
 *
 * Keys have a fixed order, however the event object was built. Two runs of a seed are compared byte by byte,
 * so equal events must give equal text.
 */
import type { Json } from "@gossip-glomers/protocol";
import { setOwn } from "../datum.ts";
import { type ExactJson, isExactList, isExactRecord, printExactJson } from "../exact-json.ts";
import type { Operation } from "../operation.ts";
import { datumToJson } from "./datum-json.ts";
import type { TraceEvent, TraceHeader } from "./events.ts";

/** Returns the first line of a trace, without a newline. */
export function traceHeaderLine(header: TraceHeader): string {
  const { kind, version, workload, nodes, clock, seed, options } = header;
  return printExactJson({ kind, version, workload, nodes, clock, seed, options: sortKeys(options) });
}

/** Returns an event's line, without a newline. */
export function traceLine(event: TraceEvent): string {
  const { kind, at } = event;
  switch (event.kind) {
    case "op": {
      const { client, node, request, reply } = event;
      return JSON.stringify({ kind, at, client, node, request, reply, op: operationToJson(event.op) });
    }
    case "send": {
      const { id, src, dest, source, writer } = event;
      // A body keeps its numbers as they were on the wire, without the `$integer` of an operation's value.
      const body = sortKeys(event.body);
      const fields: { [name: string]: ExactJson } = { kind, at, id, src, dest, body };
      if (source !== undefined) fields.source = { file: source.file, line: source.line };
      if (writer !== undefined) fields.writer = writer;
      return printExactJson(fields);
    }
    case "recv":
      return JSON.stringify({ kind, at, id: event.id });
    case "drop":
      return JSON.stringify({ kind, at, id: event.id, reason: event.reason });
    case "log": {
      const { node, line, thrown } = event;
      if (thrown === undefined) return JSON.stringify({ kind, at, node, line });
      return printExactJson({ kind, at, node, line, thrown: sortKeys(thrown) });
    }
    case "fault":
      return printExactJson({ kind, at, node: event.node, fault: sortKeys({ ...event.fault }) });
    case "preempt":
      return printExactJson({ kind, at, node: event.node, preemption: sortKeys(event.preemption) });
    case "load": {
      const { seconds, latestMs, starvedSeconds, samples } = event;
      return JSON.stringify({ kind, at, seconds, latestMs, starvedSeconds, samples });
    }
  }
}

/** `JSON.stringify` omits the fields that are undefined. */
function operationToJson(operation: Operation): { readonly [name: string]: Json | undefined } {
  const { index, time, type, process, f, error, exception, final, seekToBeginning } = operation;
  return {
    index,
    time,
    type,
    process,
    f,
    value: datumToJson(operation.value),
    error: error === undefined ? undefined : datumToJson(error),
    exception: exception === undefined ? undefined : { class: exception.class, message: exception.message },
    final,
    seekToBeginning,
  };
}

/** These keys come first, where readers look for them. All others follow in sorted order. */
const LEADING_KEYS: readonly string[] = ["fault", "type", "msg_id", "in_reply_to"];

/** Returns an equal value whose object keys are in canonical order. */
function sortKeys(json: ExactJson): ExactJson {
  // Most of a trace's bytes are long lists of numbers, which need no copy.
  if (isExactList(json)) return json.some((item) => typeof item === "object") ? json.map(sortKeys) : json;
  if (!isExactRecord(json)) return json;
  const sorted: { [name: string]: ExactJson } = {};
  for (const name of LEADING_KEYS) {
    if (Object.hasOwn(json, name)) sorted[name] = sortKeys(json[name] ?? null);
  }
  for (const name of Object.keys(json).sort()) {
    if (!LEADING_KEYS.includes(name)) setOwn(sorted, name, sortKeys(json[name] ?? null));
  }
  return sorted;
}
