/** The parent's side of `protocol.ts`. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { forwardInterruption, type Interruption } from "../terminal/interruption.ts";
import type { ChildMessage, TaskMessage } from "./protocol.ts";

interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

type TaskEnd<Result> =
  { readonly kind: "finished"; readonly result: Result } | ({ readonly kind: "died" } & Exit);

/** Resolves when the child has sent its result, or has exited without one. */
export function requestTask<Task, Note, Result>(
  child: ChildProcess,
  task: Task,
  onNote: (note: Note) => void,
): Promise<TaskEnd<Result>> {
  return new Promise((resolve, reject) => {
    function finish(end: TaskEnd<Result>): void {
      child.off("message", onMessage).off("close", onClose).off("error", reject);
      resolve(end);
    }
    function onMessage(message: ChildMessage<Note, Result>): void {
      if (message.kind === "note") onNote(message.note);
      else finish({ kind: "finished", result: message.result });
    }
    function onClose(code: Exit["code"], signal: Exit["signal"]): void {
      finish({ kind: "died", code, signal });
    }
    child.on("message", onMessage).on("close", onClose).on("error", reject);
    sendTask(child, task);
  });
}

export function sendTask<Task>(child: ChildProcess, task: Task): void {
  // Ignore send errors. They mean that the child has died, which the `close` event reports.
  child.send({ task } satisfies TaskMessage<Task>, () => {});
}

/** Runs a child that exits after one task. Forwards any interruption, and waits for the exit. */
export async function requestOnlyTask<Task, Note, Result>(
  child: ChildProcess,
  task: Task,
  onNote: (note: Note) => void,
  interruption: Interruption,
): Promise<TaskEnd<Result>> {
  const interruptChild = (): void => forwardInterruption(child, interruption.cause);
  interruption.signal.addEventListener("abort", interruptChild);
  try {
    const [end] = await Promise.all([
      requestTask<Task, Note, Result>(child, task, onNote),
      once(child, "close"),
    ]);
    return end;
  } finally {
    interruption.signal.removeEventListener("abort", interruptChild);
  }
}
