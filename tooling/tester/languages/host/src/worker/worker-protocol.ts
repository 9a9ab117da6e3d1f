/** The messages between the main thread and a worker. Everything here survives `structuredClone`. */

import type { MessagePort } from "node:worker_threads";
import type { RunConfig, RunEnding } from "@gossip-glomers/engine";
import { type Datum, printEdn, readEdn, type SavedFile } from "@gossip-glomers/trace";
import type { LoadableProgram } from "../loadable-program.ts";
import type { IoReach } from "../simulation/io-reach.ts";
import type { EventBatch } from "./event-batch.ts";

export interface WorkerData {
  /** Shared memory, indexed by `SLOT`. The main thread can read it while the worker is stuck. */
  readonly status: Int32Array;
  /** Receives the result of each `call`. The worker reads it without returning to its event loop. */
  readonly results: MessagePort;
}

export const SLOT = {
  /** Counts the steps of all nodes. */
  step: 0,
  /** The index of the node whose step began last. */
  node: 1,
  /** The number of the run being simulated. It is 0 between runs and while a run is being checked. */
  run: 2,
  /** The size of the worker's buffers, WebAssembly memories and processes, as of its last measurement. */
  externalMegabytes: 3,
  /** While a workload function runs, the id of that call. Otherwise 0. */
  workloadCall: 4,
  /** The operating system's id of the worker's thread, or 0 if it is unknown. */
  threadId: 5,
  /** The number of batches of events that the main thread has yet to handle. */
  pendingBatches: 6,
  /** 1 while the worker waits for the main thread to handle a `chdir` or a `call`. */
  isBlocked: 7,
  /** The PID of a slow node process that is blocking the worker, or 0. */
  slowProcess: 8,
} as const;

/**
 * The name of a global function in the worker. The main thread calls this function before terminating the
 * worker.
 */
export const LAST_WORDS_FUNCTION = "glomersSendLastWords";

/** Every job names a test case. What the worker does with it is up to the worker's entry point. */
export type TestCase = Pick<RunConfig, "options" | "seed">;

export type Request<Job = TestCase, Program = LoadableProgram> =
  /**
   * Loads a program. If the program is a server, the worker replies with `result` or `failed`. Workload file
   * paths are relative to `directory`. A server with real modules gets `dataDirectory` while it loads.
   * For `copyRoot`, see `current-copy.ts`.
   */
  | {
      readonly kind: "load";
      readonly program: Program;
      readonly directory: string;
      readonly dataDirectory?: string | undefined;
      readonly copyRoot: string;
    }
  | { readonly kind: "job"; readonly job: Job; readonly hasService: boolean; readonly copyRoot: string }
  | { readonly kind: "abort"; readonly reason: string };

/** A finished run, without its events. The worker has already sent those. */
export interface RunEnd extends TestCase, RunEnding {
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

/** Functions in the main thread that a job may call. */
export type JobService = Readonly<Record<string, CallableFunction>>;

/** The worker blocks until the main thread has handled one of these. */
export type BlockingReport =
  | { readonly kind: "chdir"; readonly path: string }
  | { readonly kind: "call"; readonly method: string; readonly args: readonly unknown[] };

export type Report<Note, Summary> =
  | { readonly kind: "events"; readonly batch: EventBatch }
  | { readonly kind: "log-file"; readonly node: string; readonly text: string }
  | { readonly kind: "note"; readonly note: Note }
  | BlockingReport
  | { readonly kind: "last-words"; readonly frames: readonly string[] }
  | {
      readonly kind: "failed";
      readonly message: string;
      readonly culprit: "workload" | "load" | "program" | "unknown";
    }
  | { readonly kind: "needs-isolation"; readonly message: string }
  | Output
  | { readonly kind: "result"; readonly result: JobResult<Summary> };

/**
 * Encodes the values of scripted operations as EDN text. They may contain `Keyword` instances, and those do
 * not survive `structuredClone`.
 */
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
