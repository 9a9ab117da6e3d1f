/**
 * Shrinks a server's failure in a thread that can be ended. The shrinker tries clusters that the author never had in
 * mind, and an endless loop in the main thread would block the report, and Ctrl-C too.
 */
import { Worker } from "node:worker_threads";
import { decodeCase, type EncodedCase, encodeCase } from "../run/encode-case.ts";
import type { Test, TestCase } from "../run/test.ts";

export interface ShrinkJob extends EncodedCase {
  readonly workloadReference: string;
  readonly directory: string;
}

export type ShrinkMessage =
  { readonly kind: "heartbeat" } | { readonly kind: "result"; readonly small: EncodedCase | null };

export const HEARTBEAT_INTERVAL_MS = 200;

/** A thread that has missed its heartbeats for this long is in a trial that hangs. */
const HANG_TIMEOUT_MS = 4_000;

/** The bundle has the thread's entry point beside this code. Tests run the sources, and use the bundle's too. */
const THREAD_URL = new URL(
  import.meta.url.endsWith(".ts") ? "../../dist/shrink-thread.js" : "./shrink-thread.js",
  import.meta.url,
);

/** Returns null if there is no smaller run, and also if the thread hangs or fails: a report can do without one. */
export function shrinkInThread(
  found: Test,
  directory: string,
  signal: AbortSignal,
): Promise<TestCase | null> {
  const workloadReference = found.options.workloadFile ?? found.options.workload;
  const job: ShrinkJob = { ...encodeCase(found), workloadReference, directory };
  const thread = new Worker(THREAD_URL, { workerData: job, stdout: true, stderr: true });
  return new Promise((resolve) => {
    let hangTimer: NodeJS.Timeout | undefined;
    function finish(small: TestCase | null): void {
      clearTimeout(hangTimer);
      signal.removeEventListener("abort", giveUp);
      void thread.terminate();
      resolve(small);
    }
    function giveUp(): void {
      finish(null);
    }
    signal.addEventListener("abort", giveUp);
    thread.on("error", giveUp).on("exit", giveUp);
    thread.on("message", (message: ShrinkMessage) => {
      clearTimeout(hangTimer);
      if (message.kind === "result") finish(message.small && decodeCase(message.small, found.workload));
      else hangTimer = setTimeout(giveUp, HANG_TIMEOUT_MS);
    });
  });
}
