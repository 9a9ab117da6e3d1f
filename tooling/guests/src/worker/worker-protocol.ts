/** The messages between the main thread and a guest worker. Everything here survives `structuredClone`. */

import type { Recording, RunConfig } from "@gossip-glomers/engine";
import {
  createSendEvent,
  type Datum,
  datumFromJson,
  datumToJson,
  type ExactJson,
  isJson,
  type Nanoseconds,
  type Operation,
  type OperationEvent,
  parseTraceLine,
  printEdn,
  printExactJson,
  readEdn,
  type SavedFile,
  type SourceLocation,
  type TraceEvent,
  traceLine,
} from "@gossip-glomers/history";
import type { GuestProgram } from "../guest-program.ts";
import type { IoReach } from "../host/io-reach.ts";

export interface WorkerData {
  /** Shared memory, indexed by `SLOT`. The main thread can read it while the worker is stuck. */
  readonly status: Int32Array;
}

export const SLOT = {
  /** Counts the steps of all nodes. */
  step: 0,
  /** The index of the node whose step began last. */
  node: 1,
  /** The number of the run that is being simulated, or 0 between runs and while one is judged. */
  run: 2,
  /** The size of the worker's buffers, WebAssembly memories and processes, as of its last measurement. */
  externalMegabytes: 3,
  /** The id of the running call to a function of the workload, or 0. */
  workloadCall: 4,
  /** The operating system's id of the worker's thread, or 0 if it is unknown. */
  threadId: 5,
  /** The number of batches of events that the main thread has yet to handle. */
  pendingBatches: 6,
  /** 1 while the worker waits for the main thread to change the working directory. */
  awaitsChdir: 7,
  /** The id of a node's process for which the worker has long been waiting, or 0. */
  slowProcess: 8,
} as const;

/** The name of a global function in the worker, which the main thread calls before it ends the worker. */
export const LAST_WORDS_FUNCTION = "glomersSendLastWords";

/** Every job names a test case. What the worker does with it is up to the worker's entry point. */
export type TestCase = Pick<RunConfig, "options" | "seed">;

export type Request<Job = TestCase> =
  /**
   * For a server, the worker reports a result or a failure, as for a job. The path of a workload file is relative to
   * the directory.
   */
  | { readonly kind: "load"; readonly program: GuestProgram; readonly directory: string }
  | { readonly kind: "job"; readonly job: Job }
  | { readonly kind: "abort"; readonly reason: string };

/** The end of a run whose events the worker has sent. */
export interface RunEnd extends TestCase, Omit<Recording, "events"> {
  readonly files: readonly SavedFile[];
  /** Absent if the run was ended from outside. */
  readonly ioReach?: IoReach;
}

export interface JobResult<Summary> {
  /** Null if the job has no run to show, such as a search that has found no failure. */
  readonly run: RunEnd | null;
  readonly summary?: Summary;
}

/** Text that a server has printed, as by `console.log`. */
export interface Output {
  readonly kind: "output";
  readonly stream: "stdout" | "stderr";
  readonly chunk: string | Uint8Array;
}

export type Report<Note, Summary> =
  | { readonly kind: "events"; readonly batch: Uint8Array }
  | { readonly kind: "log-file"; readonly node: string; readonly text: string }
  | { readonly kind: "note"; readonly note: Note }
  | { readonly kind: "chdir"; readonly path: string }
  | { readonly kind: "last-words"; readonly frames: readonly string[] }
  | {
      readonly kind: "failed";
      readonly message: string;
      readonly culprit: "workload" | "load" | "program" | "unknown";
    }
  | { readonly kind: "needs-isolation"; readonly message: string; readonly computedFiles: readonly string[] }
  | Output
  | { readonly kind: "result"; readonly result: JobResult<Summary> };

/**
 * Packs events into bytes, which a worker can keep at no cost to its garbage collector. They are JSON, because
 * `JSON.parse` builds many small objects about twice as fast as a structured clone does.
 */
export function encodeBatch(events: readonly TraceEvent[]): Uint8Array {
  return Buffer.from(JSON.stringify(events.map(encodeEvent)));
}

export function decodeBatch(batch: Uint8Array): TraceEvent[] {
  const encoded: readonly EncodedEvent[] = JSON.parse(new TextDecoder().decode(batch));
  return encoded.map(decodeEvent);
}

/** The frequent kinds of events are tuples, which cost half as much to receive as objects with their keys. */
type EncodedEvent =
  | readonly [kind: "recv", at: Nanoseconds, id: number]
  | readonly [kind: "log", at: Nanoseconds, node: string, line: string]
  | readonly [
      kind: "send",
      at: Nanoseconds,
      id: number,
      src: string,
      dest: string,
      body: ExactJson,
      source: SourceLocation | null,
    ]
  | EncodedOperation
  | string;

type EncodedOperation = readonly [
  kind: "op",
  at: Nanoseconds,
  index: number,
  time: Nanoseconds,
  type: Operation["type"],
  process: Operation["process"],
  f: string,
  value: ExactJson,
  client: string | null,
  node: string | null,
  request: number | null,
  reply: number | null,
];

/** The number of an operation's fields that `EncodedOperation` has. An error, for example, is a further one. */
const PLAIN_OPERATION_FIELDS = 6;

/**
 * Plain JSON is the cheapest way to send an event, but has no exact numbers. So a message that has one travels
 * as a line of a trace, like the rare events. Unlike a stored trace, both keep the order of a body's keys.
 */
function encodeEvent(event: TraceEvent): EncodedEvent {
  switch (event.kind) {
    case "recv":
      return ["recv", event.at, event.id];
    case "log":
      return event.thrown === undefined ? ["log", event.at, event.node, event.line] : traceLine(event);
    case "send": {
      if (event.writer === undefined && isJson(event.body))
        return ["send", event.at, event.id, event.src, event.dest, event.body, event.source ?? null];
      const { source, ...fields } = event;
      return printExactJson(source === undefined ? fields : { ...fields, source: { ...source } });
    }
    case "op":
      return encodeOperation(event);
    default:
      return traceLine(event);
  }
}

function encodeOperation(event: OperationEvent): EncodedEvent {
  const { at, op, client = null, node = null, request = null, reply = null } = event;
  if (Object.keys(op).length > PLAIN_OPERATION_FIELDS) return traceLine(event);
  const value = datumToJson(op.value);
  if (hasUnsafeNumber(value)) return traceLine(event);
  return ["op", at, op.index, op.time, op.type, op.process, op.f, value, client, node, request, reply];
}

/** A workload may generate a number beyond 2^53. The checkers must see it as a trace and a node's reply have it. */
function hasUnsafeNumber(json: ExactJson): boolean {
  if (typeof json === "number") return Math.abs(json) > Number.MAX_SAFE_INTEGER;
  if (typeof json !== "object" || json === null) return false;
  return (Array.isArray(json) ? json : Object.values(json)).some(hasUnsafeNumber);
}

function decodeOperation(encoded: EncodedOperation): OperationEvent {
  const [, at, index, time, type, process, f, value, client, node, request, reply] = encoded;
  const op = { index, time, type, process, f, value: datumFromJson(value) };
  const event: { -readonly [field in keyof OperationEvent]: OperationEvent[field] } = { kind: "op", at, op };
  if (client !== null) event.client = client;
  if (node !== null) event.node = node;
  if (request !== null) event.request = request;
  if (reply !== null) event.reply = reply;
  return event;
}

function decodeEvent(encoded: EncodedEvent): TraceEvent {
  if (typeof encoded === "string") return parseTraceLine(encoded);
  switch (encoded[0]) {
    case "op":
      return decodeOperation(encoded);
    case "recv": {
      const [, at, id] = encoded;
      return { kind: "recv", at, id };
    }
    case "log": {
      const [, at, node, line] = encoded;
      return { kind: "log", at, node, line };
    }
    case "send": {
      const [, at, id, src, dest, body, source] = encoded;
      return createSendEvent(at, { id, src, dest, body }, source ?? undefined);
    }
  }
}

/** The values of scripted operations may have keywords too, so they travel as EDN. */
export function encodeTestCase<Case extends TestCase>(testCase: Case): Case {
  return mapScriptedValues(testCase, printEdn);
}

export function decodeTestCase<Case extends TestCase>(encoded: Case): Case {
  return mapScriptedValues(encoded, (text) => readEdn(String(text)));
}

function mapScriptedValues<Case extends TestCase>(testCase: Case, map: (value: Datum) => Datum): Case {
  const { options } = testCase;
  if (options.script === null) return testCase;
  const operations = options.script.operations.map((operation) => ({
    ...operation,
    value: map(operation.value),
  }));
  return { ...testCase, options: { ...options, script: { ...options.script, operations } } };
}
