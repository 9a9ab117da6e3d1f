/**
 * The trace: every event of a run, in order, one per line. It is the only input of checkers and reports.
 *
 * In virtual time, a trace is a function of the program, the options and the seed, byte for byte. So it must
 * not contain anything machine-specific, such as paths, wall-clock times or process ids.
 */
import type { Json } from "@gossip-glomers/protocol";
import type { ExactJson } from "../exact-json.ts";
import type { Nanoseconds, Operation } from "../operation.ts";
import type { ConcurrencyFault, Preemption } from "./concurrency.ts";

/** The first line of a trace, which describes the run. */
export interface TraceHeader {
  readonly kind: "run";
  readonly version: 1;
  readonly workload: string;
  readonly nodes: readonly string[];
  readonly clock: "virtual" | "wall";
  readonly seed: number;
  /** The options that affect the run, including defaults. */
  readonly options: { readonly [option: string]: Json };
  /** Set if nodes received large objects in Maelstrom's key order. Missing in traces from older releases. */
  readonly keyOrder?: "maelstrom";
}

/** An operation was invoked or completed. */
export interface OperationEvent {
  readonly kind: "op";
  readonly at: Nanoseconds;
  readonly op: Operation;
  /** The client's address, such as `c7`. */
  readonly client?: string;
  readonly node?: string;
  /** The id of the request message. */
  readonly request?: number;
  /** The id of the reply message. */
  readonly reply?: number;
}

/** A line in a node's source code. */
export interface SourceLocation {
  /**
   * Relative to the program's folder, with forward slashes, so that the trace is the same on every machine.
   */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}

/** A message entered the network. */
export interface SendEvent {
  readonly kind: "send";
  readonly at: Nanoseconds;
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: ExactJson;
  /** The line that sent the message. Only a host that sees inside the program knows it. */
  readonly source?: SourceLocation;
  /** The node that wrote the message, if `src` names another address. Maelstrom does not record it. */
  readonly writer?: string;
  /**
   * Set if the body contains a large object that was delivered without reordering. `parseTrace` derives this
   * from a header without `keyOrder`.
   */
  readonly keepsKeyOrder?: boolean;
}

/**
 * Returns the process that actually wrote a message. This can differ from `src`: a leader may reply with a
 * follower's address, and a follower may forward a request with the client's address. Routing, partitions and
 * verdicts use `src`, as on Maelstrom.
 */
export function senderOf(message: SendEvent): string;
export function senderOf(message: SendEvent | undefined): string | undefined;
export function senderOf(message: SendEvent | undefined): string | undefined {
  return message?.writer ?? message?.src;
}

/**
 * Creates a send event. The common cases use plain object literals, because spreading is many times slower in
 * V8.
 */
export function createSendEvent(
  at: Nanoseconds,
  { id, src, dest, body }: Pick<SendEvent, "id" | "src" | "dest" | "body">,
  source: SourceLocation | undefined,
  writer: string = src,
): SendEvent {
  if (writer !== src) return { kind: "send", at, id, src, dest, body, ...(source && { source }), writer };
  if (source === undefined) return { kind: "send", at, id, src, dest, body };
  return { kind: "send", at, id, src, dest, body, source };
}

/** A message reached its receiver. */
export interface ReceiveEvent {
  readonly kind: "recv";
  readonly at: Nanoseconds;
  readonly id: number;
}

/** The network dropped a message, or one duplicate of it. */
export interface DropEvent {
  readonly kind: "drop";
  readonly at: Nanoseconds;
  readonly id: number;
  readonly reason: DropReason;
}

/**
 * The reasons for a drop. Maelstrom only has `partition`. We add `one-way` (a link is cut in one direction),
 * `loss` (random loss) and `down` (the receiver was killed and has not restarted).
 */
export const DROP_REASONS = ["partition", "one-way", "loss", "down"] as const;

export type DropReason = (typeof DROP_REASONS)[number];

/**
 * A line from a node's stderr. A service also logs a line when it leaves a request unanswered. In that case,
 * `node` is the service's name.
 */
export interface LogEvent {
  readonly kind: "log";
  readonly at: Nanoseconds;
  readonly node: string;
  readonly line: string;
  /**
   * An exception that our library reported to the virtual-time host. Set only on the exception's first log
   * line.
   */
  readonly thrown?: ThrownException;
}

/** An exception that a node's code has not caught. */
export type ThrownException = {
  /**
   * Where the exception was thrown. `setup` is the function that registers the handlers, and an exception
   * there stops the node from starting.
   */
  readonly origin: "handler" | "timer" | "setup" | "callback";
  /** The error's name and the first line of its message. */
  readonly message: string;
  /** The stack frames in the user's code, innermost first. */
  readonly frames: readonly Pick<SourceLocation, "file" | "line">[];
  /** The number of log lines that the exception spans, including the first. */
  readonly lineCount: number;
  /** The id of the message whose handler threw. */
  readonly request?: number;
  /** Set if the library refused to send the handler's reply. */
  readonly invalidReply?: { readonly body: Json; readonly note: string | null };
  /** Set if the exception is an RPC timeout. Such exceptions have no stack trace. */
  readonly timedOutCall?: { readonly type: string; readonly dest: string };
};

/**
 * A node violated the protocol (MAELSTROM.md 4.2).
 *
 * After `not-json`, `malformed-message`, `unknown-address` or `late-reply`, Maelstrom stops reading from the
 * node. After `exited`, it gives no verdict. The other faults are ours:
 *
 * - `trailing-text`: text after a message on the same line, which Maelstrom silently drops.
 * - `unterminated-reply`: a reply that still lacked its newline when the run ended, so it was never read.
 * - `flood`: more output than can be read.
 * - `data-race`, `deadlock`, `blocked-handler`: what only a host that sees inside the program can tell.
 * - `unsupported`: a call that only a real process can make. In virtual time, the program got an error.
 * - `broken-invariant`: what a user's invariant reported, with the ids of the messages that prove it.
 * - `repeated`: the number of further faults of one kind, after the first few were recorded in full.
 */
export type NodeFault =
  | { readonly fault: "not-json"; readonly line: string; readonly reason: string }
  | { readonly fault: "malformed-message"; readonly line: string; readonly reason: string }
  | { readonly fault: "malformed-message"; readonly unquoted: UnquotedLine }
  | {
      readonly fault: "unknown-address";
      readonly line: string;
      readonly address: string;
      /** The line of code that sent the message, as in a `SendEvent`. */
      readonly source?: Pick<SourceLocation, "file" | "line">;
    }
  | {
      readonly fault: "late-reply";
      /** The reply as the node printed it. Empty if Maelstrom's log does not quote the reply. */
      readonly line: string;
      readonly client: string;
      readonly request: number | null;
      /**
       * Set if the event's timestamp comes from Maelstrom's log. Log timestamps may lag behind message
       * timestamps.
       */
      readonly isTimeRough?: boolean;
    }
  | {
      readonly fault: "exited";
      readonly code: number | null;
      readonly signal: string | null;
      readonly stdout: readonly string[];
      readonly stderr: readonly string[];
      /**
       * Set if the process exited in a timer callback. Recorded only by hosts that also record the `source`
       * of messages.
       */
      readonly timer?: TimerOrigin;
    }
  | { readonly fault: "trailing-text"; readonly line: string; readonly text: string }
  | {
      readonly fault: "unterminated-reply";
      readonly line: string;
      readonly client: string;
      readonly request: number;
    }
  | {
      readonly fault: "flood";
      readonly stream: "stdout" | "stderr";
      /**
       * The last line that we read before throttling the stream. If the flood is one endless line, this holds
       * its beginning.
       */
      readonly line: string;
      readonly reason: string;
    }
  | {
      readonly fault: "broken-invariant";
      readonly name: string;
      readonly text: string;
      readonly messages: readonly number[];
    }
  | {
      readonly fault: "unsupported";
      /** A phrase to print after the node's name, such as "uses fetch at main.js:3". */
      readonly action: string;
      readonly advice: string;
      /**
       * Whether the call may be just a library probing for an optional feature. We assume so if the process
       * had not printed anything yet.
       */
      readonly isProbe: boolean;
    }
  | ConcurrencyFault
  | { readonly fault: "repeated"; readonly of: string; readonly count: number };

/** The faults after which Maelstrom stops reading a node's stdout (MAELSTROM.md 4.2). */
export const MUTING_FAULTS: readonly NodeFault["fault"][] = [
  "not-json",
  "malformed-message",
  "unknown-address",
  "late-reply",
];

/**
 * Why Maelstrom rejected a line, for when its log omits the line itself:
 *
 * - `body`: the body was not an object.
 * - `no-object`: the line was not an object.
 * - `empty`: the line was blank or an empty value.
 * - `envelope`: the envelope was invalid.
 * - `unknown`: the log gives no reason.
 */
export const UNQUOTED_LINES = ["body", "no-object", "empty", "envelope", "unknown"] as const;

export type UnquotedLine = (typeof UNQUOTED_LINES)[number];

/** Where and when a timer was set. */
export type TimerOrigin = {
  /** The time since the timer was set. */
  readonly age: Nanoseconds;
  /** The stack frames in the user's code, innermost first. */
  readonly lines: readonly Pick<SourceLocation, "file" | "line">[];
};

export interface NodeFaultEvent {
  readonly kind: "fault";
  readonly at: Nanoseconds;
  readonly node: string;
  readonly fault: NodeFault;
}

/** A goroutine or a thread was preempted, and has resumed since. */
export interface PreemptionEvent {
  readonly kind: "preempt";
  readonly at: Nanoseconds;
  readonly node: string;
  readonly preemption: Preemption;
}

/**
 * How busy the machine was during a real-time run. Measured from the first operation, or during setup if no
 * operation began.
 */
export interface MachineLoad {
  /** The duration of the measurement. */
  readonly seconds: number;
  /** The tester's longest stall, in milliseconds. */
  readonly latestMs: number;
  /** The number of seconds in which the processors had almost no idle time. */
  readonly starvedSeconds: number;
  /** The load during each consecutive interval of the measurement. Missing in traces from older releases. */
  readonly samples?: readonly LoadSample[];
}

/** Time spent waiting for a CPU during a short interval. Excludes waits that the nodes caused themselves. */
export interface LoadSample {
  readonly durationMs: number;
  /** The tester's longest single wait for a CPU. Any message may have been delayed by this much. */
  readonly stallMs: number;
  /** The sum of the tester's waits. */
  readonly waitedMs: number;
  /** Set if the tester's thread was hardly ever idle, so that messages queued up for it. */
  readonly isSaturated?: boolean;
  /** Omits nodes that slept for the whole interval. */
  readonly nodes: readonly NodeLoad[];
}

export interface NodeLoad {
  readonly node: string;
  readonly waitedMs: number;
  /**
   * How long the node was running or waiting for a CPU. Includes CPU waits that the nodes caused themselves.
   */
  readonly awakeMs: number;
}

/**
 * The last event of a real-time run. The verdict uses it to avoid blaming a node for delays caused by CPU
 * load.
 */
export interface LoadEvent extends MachineLoad {
  readonly kind: "load";
  readonly at: Nanoseconds;
}

export type TraceEvent =
  | OperationEvent
  | SendEvent
  | ReceiveEvent
  | DropEvent
  | LogEvent
  | NodeFaultEvent
  | PreemptionEvent
  | LoadEvent;

/** Receives the events of a run as they happen. */
export interface TraceSink {
  write(event: TraceEvent): void;
}
