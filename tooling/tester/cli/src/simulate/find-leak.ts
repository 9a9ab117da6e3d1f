/** Detects a server function that starts real I/O or a real timer, neither of which follows virtual time. */
import { asyncWrapProviders, createHook } from "node:async_hooks";
import { createErrorLocator } from "@gossip-glomers/javascript/server/error-locator";
import type { SourceRoot } from "@gossip-glomers/javascript/server/sender-locator";
import { currentNode } from "@gossip-glomers/simulator/node";
import type { SourceLocation } from "@gossip-glomers/trace";

export interface Leak {
  readonly node: string;
  readonly kind: "timer" | "io";
  /** The innermost of the user's lines on the stack, if there is one. */
  readonly location: SourceLocation | undefined;
}

/** Synchronous calls and printing create async resources too, but a node does not wait for those. */
const HARMLESS_FRAME = /(Sync|\bsync)\w*\]? \(node:|node:internal\/(console\/|bootstrap\/|crypto\/sig)/;

/** A package may put many frames between the user's line and the timer. */
const MAX_FRAMES = 50;

/** Runs `work`, and returns its first leak. Use this sparingly, because an async hook slows every promise. */
export async function findLeak<Result>(
  root: SourceRoot,
  work: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly leak: Leak | undefined }> {
  const locate = createErrorLocator(root);
  let leak: Leak | undefined;
  function init(_id: number, type: string): void {
    const node = currentNode();
    if (leak !== undefined || node === undefined || type === "PROMISE") return;
    const isTimer = type === "Timeout" || type === "Immediate";
    if (!isTimer && !(type in asyncWrapProviders)) return;
    const error = captureStack(init);
    if (HARMLESS_FRAME.test(error.stack ?? "")) return;
    const [location] = locate(error);
    // The simulator and the test runner also set timers right after a node has run.
    if (isTimer && location === undefined) return;
    leak = { node: node.name, kind: isTimer ? "timer" : "io", location };
  }
  const hook = createHook({ init }).enable();
  const result = await work().finally(() => hook.disable());
  return { result, leak };
}

/** Captures the frames below `callee`. */
function captureStack(callee: CallableFunction): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = MAX_FRAMES;
  const error = new Error();
  Error.captureStackTrace(error, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}
