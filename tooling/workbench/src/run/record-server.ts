/** Records a server's failure in a thread, which imports the author's files anew, instrumented. */
import { Worker } from "node:worker_threads";
import type { RecordingRequest } from "@gossip-glomers/guests/node";
import type { Execution } from "@gossip-glomers/history";
import type { SourceRoot } from "../program/sender-locator.ts";
import { type EncodedCase, encodeCase } from "./encode-case.ts";
import type { TestCase } from "./test.ts";

export interface ServerRecordJob {
  readonly testCase: EncodedCase;
  readonly workloadReference: string;
  readonly root: SourceRoot;
  readonly request: RecordingRequest;
}

/** The run is known to end, unless the files have changed since. */
const TIMEOUT_MS = 60_000;

/** The bundle has the thread's entry point beside this code. Tests run the sources, and use the bundle's too. */
const THREAD_URL = new URL(
  import.meta.url.endsWith(".ts") ? "../../dist/record-thread.js" : "./record-thread.js",
  import.meta.url,
);

/** @throws if the thread fails, hangs or is interrupted */
export async function recordServer(
  test: TestCase,
  root: SourceRoot,
  request: RecordingRequest,
  signal: AbortSignal,
): Promise<readonly Execution[]> {
  signal.throwIfAborted();
  const workloadReference = test.options.workloadFile ?? test.options.workload;
  const job: ServerRecordJob = { testCase: encodeCase(test), workloadReference, root, request };
  const thread = new Worker(THREAD_URL, { workerData: job, stdout: true, stderr: true });
  const end = (): void => void thread.terminate();
  const timer = setTimeout(end, TIMEOUT_MS);
  signal.addEventListener("abort", end);
  try {
    return await new Promise((resolve, reject) =>
      thread.on("message", resolve).on("error", reject).on("exit", reject),
    );
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", end);
    end();
  }
}
