/**
 * A workload consists of generators of operations, and clients that turn operations into requests. Time
 * limits, rates and faults are the same for all workloads, and checkers are a separate package.
 */

import type { Definition, Json } from "@gossip-glomers/protocol";
import type { Datum, ExactJson, ExactRecord, Nanoseconds, Operation } from "@gossip-glomers/trace";
import type { FailedRequests } from "../client/failed-requests.ts";
import type { Generator, Invocation } from "../generator/generator.ts";

/**
 * A payload type with exact numbers. The protocol's types use `number`, but a node may send offsets beyond
 * 2^53.
 */
export type Exact<Payload> = Json extends Payload
  ? ExactJson
  : Payload extends number
    ? number | bigint
    : Payload extends object
      ? { readonly [Key in keyof Payload]: Exact<Payload[Key]> }
      : Payload;

/** A reply that has passed schema validation. */
export interface ValidatedReply<Reply> {
  /** The payload, typed. */
  readonly reply: Exact<Reply>;
  /** The raw body, including `type` and `in_reply_to`. */
  readonly body: ExactRecord;
}

/** A client's connection to its node. */
export interface Connection {
  /** The node that receives this client's requests. */
  readonly node: string;
  /** All nodes of the test. */
  readonly nodes: readonly string[];
  /**
   * Sends a request to the node and returns the reply. See `call` in `client/call.ts` for the possible
   * errors.
   */
  call<Request extends object, Reply extends object>(
    definition: Definition<Request, Reply>,
    payload: NoInfer<Exact<Request>> & ExactRecord,
  ): Promise<ValidatedReply<Reply>>;
}

/** The outcome of an operation. `value` defaults to the invocation's value. */
export interface Completion {
  readonly type: "ok" | "fail" | "info";
  readonly value?: Datum;
  readonly error?: Datum;
}

/** Turns operations into requests. A client may keep state between operations. */
export interface WorkloadClient {
  /** Runs once per node before the first operation, on a dedicated client. A rejection ends the run. */
  setup?(): Promise<void>;
  /** Runs one operation. Errors from `call` should propagate: `Workload.errors` maps them to outcomes. */
  invoke(operation: Invocation): Promise<Completion>;
}

/**
 * How a failed call completes its operation (MAELSTROM.md 7.4).
 *
 * - `standard`: `fail` if the error is definite or the operation's `f` is idempotent, otherwise `info`.
 * - `none`: always `info`, with an exception. Maelstrom's g-set and counter clients have no error handler.
 */
export type ErrorHandling =
  { readonly kind: "standard"; readonly idempotent: ReadonlySet<string> } | { readonly kind: "none" };

/** The parameters of a run that a workload's generators may depend on. */
export interface GeneratorOptions {
  readonly nodes: readonly string[];
  /** The number of client threads. Thread i sends its requests to node i mod n. */
  readonly concurrency: number;
}

/**
 * Generates one stage of the final operations, after recovery. Receives the history and the failed requests
 * so far. The history keeps growing while the stage runs.
 */
export type FinalStage = (history: readonly Operation[], failedRequests?: FailedRequests) => Generator;

/** Asks all nodes at once. Returns their answers, or null if one gave none. */
export type AskAll = <Answer>(
  ask: (connection: Connection) => Promise<Answer>,
) => Promise<readonly Answer[] | null>;

/** Checks whether the nodes have recovered. `history` contains the main phase's operations. */
export type RecoveryProbe = (askAll: AskAll, history: readonly Operation[]) => Promise<boolean>;

export interface Workload {
  /** Maelstrom's name, for instance `unique-ids`. */
  readonly name: string;
  /** Whether a client is reused after an `info` completion. Otherwise it is closed and replaced. */
  readonly reusableClients: boolean;
  readonly errors: ErrorHandling;
  /** The RPC timeout. Defaults to Maelstrom's 5 s. */
  readonly callTimeout?: Nanoseconds;
  /**
   * Puts `type` first in request bodies, as Maelstrom's broadcast does. Its other workloads put it last. JSON
   * objects are unordered, but a node might search a line for `"body":{"type":"echo"`.
   */
  readonly typeFirst?: true;
  client(connection: Connection): WorkloadClient;
  /** Generates the main phase: an endless stream of operations, which the run paces and limits. */
  generator(options: GeneratorOptions): Generator;
  /**
   * Generates the operations after recovery. Without this, the run ends after the main phase (MAELSTROM.md
   * 2.5).
   */
  finalGenerator?(options: GeneratorOptions, history: readonly Operation[]): Generator;
}
