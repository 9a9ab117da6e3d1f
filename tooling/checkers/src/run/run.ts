/**
 * The input of every checker: a history and, if glomers recorded the run, its indexed trace.
 *
 * A run of the real Maelstrom may have only a history, so a workload's verdict must follow from `history`
 * alone. The trace adds the names of clients and nodes and the ids of messages, for explanations.
 */
import {
  type DropEvent,
  type ExactJson,
  isExactRecord,
  type LogEvent,
  type Nanoseconds,
  type NodeFaultEvent,
  type Operation,
  type OperationEvent,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/history";
import { getOrAdd } from "../get-or-add.ts";
import { lazily } from "../lazily.ts";
import { followCalls } from "./calls.ts";
import { Messages } from "./messages.ts";

export interface Run {
  readonly history: readonly Operation[];
  readonly events: readonly TraceEvent[];
  /** The client, node and message ids of each operation, by the operation's index. */
  readonly operationEvents: ReadonlyMap<number, OperationEvent>;
  /** Every message that entered the network, by id. */
  readonly messages: Pick<Messages, "get" | "values">;
  /** The time of each message's first delivery, by id. Lost messages are absent. */
  readonly deliveries: Pick<ReadonlyMap<number, Nanoseconds>, "get" | "has">;
  /** Why each dropped message was dropped, by id. */
  readonly drops: ReadonlyMap<number, DropEvent>;
  readonly faults: readonly NodeFaultEvent[];
  /** The lines that each node wrote to stderr. */
  readonly logs: ReadonlyMap<string, readonly LogEvent[]>;
  /** Only for explanations, and only if the workload is not one of Maelstrom's. */
  readonly replies?: ReplyContract;
}

/** The replies that a workload expects, by the type of the request. */
export type ReplyContract = ReadonlyMap<string, ExpectedReply>;

export interface ExpectedReply {
  /** Returns the JSON Pointer of the first place where a body is malformed, or null if it is valid. */
  readonly check: ((body: unknown) => { readonly path: string } | null) | null;
  /** Each field's JSON, with names in place of values. */
  readonly shape: { readonly [field: string]: { readonly sketch: string } };
}

/** The messages of one operation, where the trace has them. */
interface Exchange {
  readonly request: SendEvent | undefined;
  readonly reply: SendEvent | undefined;
}

export function runOfHistory(history: readonly Operation[]): Run {
  return { ...runOfEvents([]), history };
}

export function runOfEvents(events: readonly TraceEvent[]): Run {
  const operations: OperationEvent[] = [];
  const messages = new Messages();
  // Ids count up from zero, and an array is much faster to build than a `Map`.
  const deliveries: (Nanoseconds | undefined)[] = [];
  const drops = new Map<number, DropEvent>();
  const faults: NodeFaultEvent[] = [];
  const logs = new Map<string, LogEvent[]>();
  // One pass builds all indexes, because iterating over a long trace dominates the cost.
  for (const event of events) {
    if (event.kind === "send") messages.add(event);
    else if (event.kind === "recv") deliveries[event.id] ??= event.at;
    else if (event.kind === "op") operations.push(event);
    else if (event.kind === "drop") drops.set(event.id, event);
    else if (event.kind === "fault") faults.push(event);
    else if (event.kind === "log") getOrAdd(logs, event.node, (): LogEvent[] => []).push(event);
  }
  const history = operations.map(({ op }) => op);
  // Only findings need this index, and most runs have none.
  const operationEvents = lazily(() => indexOperationEvents(history, operations));
  return {
    history,
    events,
    messages,
    deliveries: { get: (id) => deliveries[id], has: (id) => deliveries[id] !== undefined },
    drops,
    faults,
    logs,
    get operationEvents() {
      return operationEvents();
    },
  };
}

/** A trace records the client, node and request with the completion. This copies them to the invocation. */
function indexOperationEvents(
  history: readonly Operation[],
  operations: readonly OperationEvent[],
): ReadonlyMap<number, OperationEvent> {
  const byIndex = new Map(operations.map((event) => [event.op.index, event]));
  followCalls(
    history,
    (invocation) => invocation,
    (completion, invocation) => {
      const completionEvent = byIndex.get(completion.index);
      if (invocation === undefined || completionEvent === undefined) return;
      const { reply: _, ...inherited } = completionEvent;
      const recorded = byIndex.get(invocation.index);
      byIndex.set(invocation.index, { ...inherited, ...recorded, at: invocation.time, op: invocation });
    },
  );
  return byIndex;
}

/** Returns the request and the reply of the operation with this index. */
export function exchangeOf({ operationEvents, messages }: Run, index: number): Exchange {
  const { request, reply } = operationEvents.get(index) ?? {};
  return {
    request: request === undefined ? undefined : messages.get(request),
    reply: reply === undefined ? undefined : messages.get(reply),
  };
}

/** Returns a field of a message's body, or undefined if the body is not an object or lacks the field. */
export function bodyField(message: SendEvent, name: string): ExactJson | undefined {
  const { body } = message;
  return isExactRecord(body) && Object.hasOwn(body, name) ? body[name] : undefined;
}

/** Returns the `type` of a message's body, or "" if it is not a string. */
export function typeOf(message: SendEvent): string {
  const type = bodyField(message, "type");
  return typeof type === "string" ? type : "";
}
