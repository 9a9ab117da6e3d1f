/** Builders of traces and histories for tests. */
import {
  type Datum,
  NS_PER_MS,
  type Operation,
  type OperationException,
  type TraceEvent,
} from "@gossip-glomers/trace";

type Json = Extract<TraceEvent, { kind: "send" }>["body"];
type Fault = Extract<TraceEvent, { kind: "fault" }>["fault"];

/** Builds a trace event by event. Times are in milliseconds and must not decrease. */
export class Script {
  readonly events: TraceEvent[] = [];
  #messages = 0;
  #operations = 0;

  /** Adds a message that is delivered after one millisecond, and returns its id. */
  message(at: number, src: string, dest: string, body: Json): number {
    const id = this.lost(at, src, dest, body);
    this.events.push({ kind: "recv", at: (at + 1) * NS_PER_MS, id });
    return id;
  }

  /** Adds a message that is never delivered, and returns its id. */
  lost(at: number, src: string, dest: string, body: Json): number {
    const id = this.#messages++;
    this.events.push({ kind: "send", at: at * NS_PER_MS, id, src, dest, body });
    return id;
  }

  /** Records that a partition dropped a message. */
  drop(at: number, id: number): void {
    this.events.push({ kind: "drop", at: at * NS_PER_MS, id, reason: "partition" });
  }

  log(at: number, node: string, line: string): void {
    this.events.push({ kind: "log", at: at * NS_PER_MS, node, line });
  }

  fault(at: number, node: string, fault: Fault): void {
    this.events.push({ kind: "fault", at: at * NS_PER_MS, node, fault });
  }

  /**
   * Adds an operation: the request from client `c<process>`, the invocation, the reply if there is one, and
   * the completion. Requests have the msg_ids 1, 2, 3, …
   */
  operation(
    at: number,
    process: number,
    node: string,
    f: string,
    value: Datum,
    completion: {
      readonly at: number;
      readonly type: "ok" | "fail" | "info";
      readonly value?: Datum;
      readonly error?: Datum;
      readonly exception?: OperationException;
      readonly reply?: Json;
      /** Additional fields of the request's body. */
      readonly asked?: { readonly [field: string]: Json };
    },
  ): void {
    const client = `c${process}`;
    const index = this.#operations;
    this.#operations += 2;
    const request = this.message(at, client, node, { type: f, msg_id: index / 2 + 1, ...completion.asked });
    const invocation: Operation = { index, time: at * NS_PER_MS, type: "invoke", process, f, value };
    this.events.push({ kind: "op", at: invocation.time, op: invocation, client, node, request });
    const reply =
      completion.reply === undefined
        ? undefined
        : this.message(completion.at - 1, node, client, completion.reply);
    const completed: Operation = {
      ...invocation,
      index: index + 1,
      time: completion.at * NS_PER_MS,
      type: completion.type,
      value: completion.value ?? value,
      ...(completion.error === undefined ? {} : { error: completion.error }),
      ...(completion.exception === undefined ? {} : { exception: completion.exception }),
    };
    this.events.push({
      kind: "op",
      at: completed.time,
      op: completed,
      client,
      node,
      request,
      ...(reply === undefined ? {} : { reply }),
    });
  }
}

/** Builds a history of one process, whose operations therefore do not overlap. */
export function sequentialHistory(
  steps: readonly (readonly [f: string, sent: Datum, type: "ok" | "fail" | "info", received: Datum])[],
): readonly Operation[] {
  return steps.flatMap(([f, sent, type, received], step): Operation[] => {
    const invocation: Operation = {
      index: 2 * step,
      time: step * 10,
      type: "invoke",
      process: 0,
      f,
      value: sent,
    };
    return [invocation, { ...invocation, index: 2 * step + 1, time: step * 10 + 5, type, value: received }];
  });
}
