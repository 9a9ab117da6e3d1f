/** Records operations in the history and in the trace. */
import type { Operation, OperationEvent, OperationType, TraceSink } from "@gossip-glomers/trace";
import type { Outcome } from "../client/call.ts";
import type { RpcIds } from "../client/network-client.ts";
import type { Clock } from "../clock/clock.ts";
import type { Invocation } from "../generator/generator.ts";

/** The outcome of an operation, and its RPC. The nemesis sends no messages, so its `rpc` is null. */
export interface OperationResult {
  readonly outcome: Outcome;
  readonly rpc: OperationRpc | null;
  /** Set if the client threw an error. `outcome` is then derived from that error. */
  readonly error?: unknown;
}

/** Links an operation to the network: its client, its node and the message ids of its first RPC. */
export interface OperationRpc extends RpcIds {
  readonly client: string;
  readonly node: string;
}

/** Each invocation gets one completion, times are monotonic, and the k-th entry has index k. */
export class HistoryRecorder {
  readonly #clock: Clock;
  readonly #trace: TraceSink;
  readonly #history: Operation[] = [];
  /** The number of completed client operations, by type. Excludes planned client crashes. */
  readonly counts = { ok: 0, fail: 0, info: 0 };

  constructor(clock: Clock, trace: TraceSink) {
    this.#clock = clock;
    this.#trace = trace;
  }

  get history(): readonly Operation[] {
    return this.#history;
  }

  recordInvocation(invocation: Invocation): Operation {
    // As in Jepsen, both the invocation and the completion of a nemesis operation have the type `info`.
    const type = invocation.process === "nemesis" ? "info" : "invoke";
    return this.#record(type, invocation, {}, null);
  }

  recordCompletion(invocation: Invocation, { outcome, rpc }: OperationResult): Operation {
    // The kafka workload crashes its own clients, which says nothing about the nodes.
    const isPlannedCrash = invocation.f === "crash" && outcome.type === "info";
    if (invocation.process !== "nemesis" && !isPlannedCrash) this.counts[outcome.type] += 1;
    return this.#record(outcome.type, invocation, outcome, rpc);
  }

  #record(
    type: OperationType,
    { process, f, value: invokedValue, final, seekToBeginning }: Invocation,
    { value = invokedValue, error, exception }: Partial<Outcome>,
    rpc: OperationRpc | null,
  ): Operation {
    const at = this.#clock.now();
    // Optional fields are assigned one by one, because conditional spreads would cost more than the rest of
    // this method.
    const op: Writable<Operation> = { index: this.#history.length, time: at, type, process, f, value };
    if (error !== undefined) op.error = error;
    if (exception !== undefined) op.exception = exception;
    if (final) op.final = final;
    if (seekToBeginning) op.seekToBeginning = seekToBeginning;
    const event: Writable<OperationEvent> = { kind: "op", at, op };
    if (rpc !== null) {
      event.client = rpc.client;
      event.node = rpc.node;
      if (rpc.request !== undefined) event.request = rpc.request;
      if (rpc.reply !== undefined) event.reply = rpc.reply;
    }
    this.#history.push(op);
    this.#trace.write(event);
    return op;
  }
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };
