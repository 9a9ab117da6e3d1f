/**
 * Prints trace events as JSON lines.
 *
 * Keys have a fixed order, however the event object was built. Two runs of a seed are compared byte by byte,
 * so equal events must give equal text.
 */
import type { Json } from "@gossip-glomers/protocol";
import { setOwn } from "../datum.ts";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  printExactJson,
  quote,
} from "../exact-json.ts";
import type { Operation } from "../operation.ts";
import { datumToJson } from "./datum-json.ts";
import type { SendEvent, TraceEvent, TraceHeader } from "./events.ts";

/** Returns the first line of a trace, without a newline. */
export function traceHeaderLine(header: TraceHeader): string {
  const { kind, version, workload, nodes, clock, seed, options, keyOrder } = header;
  const fields = { kind, version, workload, nodes, clock, seed, options: sortKeys(options) };
  return printExactJson(keyOrder === undefined ? fields : { ...fields, keyOrder });
}

/** Returns an event's line, without a newline. */
export function traceLine(event: TraceEvent): string {
  const { kind, at } = event;
  switch (event.kind) {
    case "op": {
      const { client, node, request, reply } = event;
      return JSON.stringify({ kind, at, client, node, request, reply, op: operationToJson(event.op) });
    }
    case "send":
      return printSend(event);
    case "recv":
      return `{"kind":"recv","at":${at},"id":${event.id}}`;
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

/**
 * Most events are sends and deliveries, so we print them with template strings. That is much faster than
 * sorting keys and calling `JSON.stringify`.
 */
function printSend({ at, id, src, dest, body, source, writer }: SendEvent): string {
  let line = `{"kind":"send","at":${at},"id":${id},"src":${quote(src)},"dest":${quote(dest)}`;
  // Print a body's numbers as they were on the wire. Unlike operation values, bodies do not use the
  // `$integer` wrapper.
  line += `,"body":${printBody(body)}`;
  if (source !== undefined) line += `,"source":{"file":${quote(source.file)},"line":${source.line}}`;
  if (writer !== undefined) line += `,"writer":${quote(writer)}`;
  return `${line}}`;
}

/** A template for printing message bodies. It fits any body whose keys equal `names`, in the same order. */
interface Layout {
  readonly names: readonly string[];
  /** The fields in canonical order. `prefix` is the text to print before the value. */
  readonly fields: readonly { readonly name: string; readonly prefix: string }[];
}

/** Caches each message type's sorted and quoted keys. Bodies of one type nearly always have the same keys. */
const layoutsByType = new Map<string, Layout>();

/** Limits the cache size, in case a node generates type names dynamically. */
const MAX_LAYOUTS = 100;

function getLayout(type: string, body: ExactRecord): Layout {
  const names = Object.keys(body);
  const known = layoutsByType.get(type);
  if (known?.names.length === names.length && known.names.every((name, index) => name === names[index]))
    return known;
  const fields = Object.keys(sortRecord(body)).map((name, index) => ({
    name,
    prefix: `${index === 0 ? "{" : ","}${quote(name)}:`,
  }));
  const layout = { names, fields };
  if (layoutsByType.size >= MAX_LAYOUTS) layoutsByType.clear();
  layoutsByType.set(type, layout);
  return layout;
}

/** Returns the same text as `printValue`. */
function printBody(body: ExactJson): string {
  if (!isExactRecord(body) || typeof body.type !== "string") return printValue(body);
  let text = "";
  for (const { name, prefix } of getLayout(body.type, body).fields)
    text += prefix + printValue(body[name] ?? null);
  return `${text}}`;
}

function printValue(value: ExactJson): string {
  if (typeof value === "string") return quote(value);
  return Number.isFinite(value) ? `${value}` : printExactJson(sortKeys(value));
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
  // Most of a trace's bytes are lists of numbers or of pairs, which need no copy.
  if (isExactList(json)) return containsRecord(json) ? json.map(sortKeys) : json;
  return isExactRecord(json) ? sortRecord(json) : json;
}

function sortRecord(record: ExactRecord): ExactRecord {
  const sorted: { [name: string]: ExactJson } = {};
  for (const name of LEADING_KEYS) {
    if (Object.hasOwn(record, name)) sorted[name] = sortKeys(record[name] ?? null);
  }
  for (const name of Object.keys(record).sort()) {
    if (!LEADING_KEYS.includes(name)) setOwn(sorted, name, sortKeys(record[name] ?? null));
  }
  return sorted;
}

function containsRecord(list: readonly ExactJson[]): boolean {
  for (const item of list) {
    if (typeof item !== "object") continue;
    if (isExactList(item) ? containsRecord(item) : isExactRecord(item)) return true;
  }
  return false;
}
