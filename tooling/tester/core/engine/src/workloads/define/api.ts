/**
 * The types that `glomers/workload` exports for defining a workload. See docs/reference/workload-files.md for
 * the manual.
 *
 * These declarations are published as they are, so this file imports nothing.
 */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** The type of a message field. Build one with `t`. */
export interface Schema<Value = unknown> {
  readonly kind: string;
  /** A phantom field that carries the type. It never exists at run time. */
  readonly "~type"?: { readonly value: Value };
}

/** A field that may be absent. */
export interface OptionalSchema<Value = unknown> extends Schema<Value> {
  readonly kind: "optional";
}

export interface Fields {
  readonly [name: string]: Schema;
}

/** The values that a schema accepts. */
export type ValueOf<S> = S extends Schema<infer Value> ? Value : never;

/** The object type that the field schemas `F` describe. */
export type Payload<F> = Flatten<
  { readonly [Name in keyof F as F[Name] extends OptionalSchema ? never : Name]: ValueOf<F[Name]> } & {
    readonly [Name in keyof F as F[Name] extends OptionalSchema ? Name : never]?: ValueOf<F[Name]>;
  }
>;

/** Merges an intersection, so that editors and errors show one object. */
type Flatten<T> = { [Key in keyof T]: T[Key] } & {};

/** The schemas of fields. */
export declare const t: {
  readonly boolean: Schema<boolean>;
  /** An integer that JavaScript represents exactly: its magnitude is below 2^53. */
  readonly integer: Schema<number>;
  readonly number: Schema<number>;
  readonly string: Schema<string>;
  /** Any JSON value. */
  readonly json: Schema<Json>;
  /** One of the given values: `t.oneOf("read", "write")`. */
  oneOf<const Value extends string | number | boolean | null>(...values: readonly Value[]): Schema<Value>;
  nullable<Value>(schema: Schema<Value>): Schema<Value | null>;
  optional<Value>(schema: Schema<Value>): OptionalSchema<Value>;
  /** An array of any length. */
  list<Item>(item: Schema<Item>): Schema<readonly Item[]>;
  /** An array with one item per schema. */
  tuple<const Items extends readonly Schema[]>(
    ...items: Items
  ): Schema<{ readonly [Index in keyof Items]: ValueOf<Items[Index]> }>;
  /** An object with any keys. */
  record<Value>(value: Schema<Value>): Schema<{ readonly [key: string]: Value }>;
  /** An object with exactly these fields. */
  object<const F extends Fields>(fields: F): Schema<Payload<F>>;
};

/** One type of request. Its reply has the same type, followed by `_ok`. */
export interface Message {
  /** The fields of the request, besides `type` and `msg_id`. */
  readonly request?: Fields;
  /** The fields of the reply, besides `type` and `in_reply_to`. */
  readonly reply?: Fields;
  /**
   * Names the error codes that are normal results of this request, such as `{ locked: 22 }`. These errors are
   * checked against the model, like any reply. Undeclared errors say nothing about the state.
   */
  readonly errors?: { readonly [name: string]: number };
  /** The request changes nothing, so it can be ignored if it gets no reply. That makes checking faster. */
  readonly readOnly?: boolean;
}

/** The messages of a protocol, by the type of the request. */
export interface Messages {
  readonly [type: string]: Message;
}

type Part<M, Name extends string> = M extends { readonly [Key in Name]: infer F } ? F : Record<never, never>;
type RequestFields<M> = Payload<Part<M, "request">>;
type ReplyFields<M> = Payload<Part<M, "reply">>;
type ErrorName<M> = keyof Part<M, "errors"> & string;

/** The body of a request, without `msg_id`. */
export type Request<M extends Messages> = {
  [Type in keyof M & string]: Flatten<{ readonly type: Type } & RequestFields<M[Type]>>;
}[keyof M & string];

/** A request and its outcome. */
export type Call<M extends Messages> = {
  [Type in keyof M & string]: CallBase<Type, RequestFields<M[Type]>> & Outcome<M[Type]>;
}[keyof M & string];

interface CallBase<Type, Fields> {
  readonly type: Type;
  readonly request: Fields;
  /** Jepsen's process. It performs one call at a time, and is replaced after a call of unknown outcome. */
  readonly process: number;
  /** The position of the request in the history. `a.end < b.start` means that a ended before b began. */
  readonly start: number;
  /** The position of the reply. Infinity if the outcome is unknown: the call may still take effect. */
  readonly end: number;
  /** The time of the request, in milliseconds since the run began. */
  readonly startedAtMs: number;
  /** The time of the reply. Infinity if the outcome is unknown. */
  readonly endedAtMs: number;
  /**
   * Whether the call belongs to the final phase. Final requests come from the workload's `final` function if
   * it has one, and otherwise from the final phase.
   */
  readonly isFinal: boolean;
}

/**
 * - `ok`: the node replied.
 * - `fail`: the request had no effect. If the node replied with one of the message's declared errors, `error`
 *   holds its name.
 * - `info`: the outcome is unknown, for example after a timeout.
 */
type Outcome<M> =
  | { readonly outcome: "ok"; readonly reply: ReplyFields<M>; readonly error?: undefined }
  | { readonly outcome: "fail"; readonly reply?: undefined; readonly error?: ErrorName<M> }
  | { readonly outcome: "info"; readonly reply?: undefined; readonly error?: undefined };

/** Random numbers that follow from the run's seed. */
export interface Random {
  /** Returns an integer from 0 to `bound` − 1. */
  integer(bound: number): number;
  /** Returns a number that is at least 0 and below 1. */
  float(): number;
  choice<const Item extends NonNullable<unknown>>(items: readonly Item[]): Item;
  /** Returns a shuffled copy. */
  shuffle<Item extends NonNullable<unknown>>(items: readonly Item[]): Item[];
}

export interface GenerateContext<M extends Messages> {
  readonly random: Random;
  /** The number of the client, from 0. It stays the same after a timeout. */
  readonly client: number;
  /** The number of requests that all clients have sent so far. You can use it as a unique value. */
  readonly index: number;
  /** This client's previous call, if it has made one. */
  readonly last: Call<M> | undefined;
  /** All of this client's calls, oldest first. */
  readonly calls: readonly Call<M>[];
}

export interface FinalContext<M extends Messages> {
  readonly client: number;
  /** The calls of all clients, in the order in which they began. */
  readonly history: readonly Call<M>[];
}

/**
 * The result of applying a request to the model: a reply or a declared error. Omit `state` to leave the state
 * unchanged. Omit a field from `reply` to accept any value for it.
 */
export type Transition<M, State> =
  | ({ readonly state?: State; readonly error?: undefined } & ExpectedReply<ReplyFields<M>>)
  | { readonly error: ErrorName<M>; readonly state?: undefined; readonly reply?: undefined };

type ExpectedReply<Reply> =
  Record<never, never> extends Reply
    ? { readonly reply?: Partial<Reply> }
    : { readonly reply: Partial<Reply> };

/**
 * Applies a request to a state, without mutating the state. Return a list if several results are correct.
 * Return an empty list if no result is correct, for example if the request must wait.
 *
 * @param observed - the node's reply, if any. Use it for values that the node is free to choose.
 */
export type Step<M, State> = (
  state: State,
  request: RequestFields<M>,
  observed: ReplyFields<M> | undefined,
) => Transition<M, State> | readonly Transition<M, State>[];

type ReadReply<M extends Messages> = {
  [Type in keyof M]: M[Type] extends { readonly readOnly: true } ? ReplyFields<M[Type]> : never;
}[keyof M];

/**
 * Describes how the service behaves when it handles one request at a time. A history is correct if it is
 * linearizable under this model.
 */
export interface Model<M extends Messages, State> {
  /** A state is made of JSON values, Maps and Sets. */
  readonly initial: State;
  /** Requests with different keys are independent, and each key has a state of its own. */
  readonly key?: (request: Request<M>) => string | number;
  readonly step: { readonly [Type in keyof M]: Step<M[Type], NoInfer<State>> };
  /** States count as equal if their fingerprints are. By default, they are compared by content. */
  readonly fingerprint?: (state: NoInfer<State>) => string | number;
  /**
   * Whether a read-only request could return `reply` after further updates to this state. For example, the
   * log "ab" can lead to a read of "abc".
   *
   * Some states cannot lead to any read in the history. The checker merges all those states, so concurrent
   * appends are much faster to check. Use `leadsTo` only if updates always succeed, and their replies reveal
   * nothing about the state.
   */
  readonly leadsTo?: (state: NoInfer<State>, reply: ReadReply<M>) => boolean;
  /**
   * Whether the checker may assume that a call of unknown outcome had no effect. An example is an enqueue
   * whose value was never dequeued. This speeds up checking, because each such call multiplies the orders to
   * try. If you ignore a call that is needed to explain the history, a correct node fails.
   */
  readonly canIgnore?: (call: Call<M>, history: readonly Call<M>[]) => boolean;
  /** Prints a state for the report. */
  readonly describeState?: (state: NoInfer<State>) => string;
}

export interface Violation<M extends Messages> {
  /** One sentence that says what is wrong. */
  readonly message: string;
  /** Names the broken property, such as "total". `glomers failures` groups runs by it. */
  readonly name?: string;
  /** The calls that demonstrate the violation. */
  readonly calls: readonly Call<M>[];
}

export interface WorkloadDefinition<M extends Messages, State> {
  /** Names the workload in reports, and its folder in the store. */
  readonly name: string;
  readonly messages: M;
  /** Returns a client's next request. The same context must give the same request. */
  readonly generate: (context: GenerateContext<NoInfer<M>>) => Request<NoInfer<M>>;
  /** Returns the requests that a client sends at the end, when all faults are over. */
  readonly final?: (context: FinalContext<NoInfer<M>>) => readonly Request<NoInfer<M>>[];
  readonly model?: Model<NoInfer<M>, State>;
  /** Returns or yields the violations in a history. The history is sorted by start time. */
  readonly invariant?: (history: readonly Call<NoInfer<M>>[]) => Iterable<Violation<NoInfer<M>>>;
  /** How long a client waits for a reply. Default: ten times the latency, and at least 1000. */
  readonly timeoutMs?: number;
}

/**
 * A defined workload. To use it with `-w`, make it a file's default export. You can also pass it to
 * `simulate`.
 */
export interface Workload {
  readonly kind: "workload";
  readonly name: string;
}

/**
 * Defines a workload. It needs a `model`, an `invariant`, or both.
 *
 * @throws {Error} if the definition is malformed
 */
export declare function defineWorkload<const M extends Messages, State = never>(
  definition: WorkloadDefinition<M, State>,
): Workload;
