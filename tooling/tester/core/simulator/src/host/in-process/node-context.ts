/**
 * Tracks which node's code is running, even after an `await`.
 *
 * The simulator, the tests and the checkers share a process with the nodes, and may read the real clock. A
 * node's code runs synchronously or in the microtasks that follow, and virtual time stands still until those
 * are done (see `virtual-clock.ts`). So it is enough to remember the node until the microtask queue is empty.
 *
 * `process.nextTick` callbacks run outside that queue. During an event of the virtual clock, they belong to the
 * node that ran last. That rule cannot cover setup, where all nodes start before the first event, so
 * `node-guard.ts` also binds each tick to its node. Binding alone is not enough either, because Vitest puts the
 * original `nextTick` back whenever it talks to its main process.
 *
 * Unlike `AsyncLocalStorage`, this does not cover real I/O, but simulated nodes never wait for real I/O. It has
 * one drawback: if a test or other code awaits a node's promise, that code counts as the node until the next
 * macrotask.
 */
import { macroTask } from "../../clock/macro-task.ts";
import type { RunningNode } from "./in-process-host.ts";

// Captured at load time. When a microtask calls `nextTick`, the callback waits until the microtask queue is
// empty. We use that to reset `activeNode`.
const { nextTick } = process;

// `queueMicrotask` creates an async-hooks resource per task, and costs twice as much as `then`.
const resolved = Promise.resolve();

let activeNode: RunningNode | undefined;
let lastNode: RunningNode | undefined;
let isResetScheduled = false;

type ClaimError = (error: unknown) => boolean;

/**
 * We keep this callback after `activeNode` is reset, because Node reports an unhandled rejection only after
 * all microtasks and ticks.
 */
let claimErrorOfLastNode: ClaimError | undefined;

/** Runs `work`, and the microtasks that it causes, as code of `node`. */
export function runAsNode<T>(node: RunningNode, work: () => T, claimError?: ClaimError): T {
  claimErrorOfLastNode = claimError;
  lastNode = node;
  const outer = activeNode;
  activeNode = node;
  // This microtask is queued first, so it runs before any that `work` queues.
  void resolved.then(() => {
    activeNode = node;
    if (isResetScheduled) return;
    isResetScheduled = true;
    nextTick(reset);
  });
  try {
    return work();
  } finally {
    activeNode = outer;
  }
}

/** Makes `task` run as code of the node that is running now, if any. That node also gets the task's error. */
export function bindToNode(task: CallableFunction): CallableFunction {
  const node = activeNode;
  const claimError = claimErrorOfLastNode;
  if (node === undefined) return task;
  return (...args: readonly unknown[]) => {
    try {
      runAsNode(node, () => Reflect.apply(task, undefined, args), claimError);
    } catch (error) {
      if (claimError?.(error) !== true) throw error;
    }
  };
}

/** Returns the node whose code is running, if any. */
export function currentNode(): RunningNode | undefined {
  return activeNode ?? (lastNode?.hasRunInThisEvent === true ? lastNode : undefined);
}

/**
 * Waits until the caller no longer counts as a node's code. This is needed right after a node's setup throws,
 * when that node is still active.
 */
export function leaveNodeContext(): Promise<void> {
  return new Promise((resolve) => macroTask(resolve));
}

/** Offers an uncaught error to the node that ran last, and returns whether the node claimed it. */
export function offerErrorToNode(error: unknown): boolean {
  return claimErrorOfLastNode?.(error) ?? false;
}

/** Drops the reference to the node that ran last, so that its run can be garbage-collected. */
export function forgetLastNode(): void {
  lastNode = undefined;
  claimErrorOfLastNode = undefined;
}

function reset(): void {
  activeNode = undefined;
  isResetScheduled = false;
}
