/** The child's side of `protocol.ts`. */
import { once } from "node:events";
import { OptionError } from "@gossip-glomers/engine/data";
import { exitCode } from "../terminal/exit-code.ts";
import type { Interruption } from "../terminal/interruption.ts";
import type { ChildMessage, TaskMessage } from "./protocol.ts";

/** Returns null if the parent has disconnected, or the signal is aborted first. */
export async function receiveTask<Task>(signal?: AbortSignal): Promise<TaskMessage<Task> | null> {
  if (!process.connected) return null;
  try {
    const [message] = await once(process, "message", { signal });
    return message;
  } catch {
    return null;
  }
}

/** Resolves once the message is sent, or at once if the parent has exited. */
export function sendToParent<Note, Result>(message: ChildMessage<Note, Result>): Promise<void> {
  return new Promise((resolve) => {
    if (process.connected) process.send?.(message, undefined, undefined, () => resolve());
    else resolve();
  });
}

/**
 * Interrupts this process when its parent disconnects, so that no nodes are left running. Returns a function
 * that stops listening.
 */
export function interruptOnDisconnect(interruption: Interruption, reason: string): () => void {
  function interrupt(): void {
    if (interruption.cause === null) interruption.interrupt({ code: exitCode.hungUp, reason });
  }
  process.once("disconnect", interrupt);
  return () => process.off("disconnect", interrupt);
}

/**
 * Performs the parent's only task, and disconnects.
 *
 * @throws {OptionError} if there is no parent, because a user has typed a hidden command
 */
export async function serveOnlyTask<Task, Note, Result>(
  perform: (task: Task, notify: (note: Note) => void) => Promise<Result>,
): Promise<Result> {
  const message = await receiveTask<Task>();
  if (message === null) throw new OptionError("This command is internal: only glomers itself can run it");
  let lastSend = Promise.resolve();
  try {
    const result = await perform(message.task, (note) => {
      lastSend = sendToParent({ kind: "note", note });
    });
    lastSend = sendToParent({ kind: "result", result });
    return result;
  } finally {
    await lastSend;
    if (process.connected) process.disconnect?.();
  }
}
