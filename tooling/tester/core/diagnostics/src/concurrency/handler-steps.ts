/**
 * Builds story steps for events inside a node, such as taking a lock. Also finds the messages that triggered
 * those events.
 */

import type { LockCall, Nanoseconds, Run, SendEvent, SourceLocation } from "@gossip-glomers/trace";
import type { Step } from "../finding/story.ts";
import type { Phrase } from "../wording/phrase.ts";
import type { LockParams, UnitParams } from "../wording/phrases/concurrency.ts";
import { formatExpression, formatLine } from "./source-lines.ts";

/**
 * The source line that a thread has reached. `LockCall`, `MemoryAccess` and `ThreadWait` all have this shape.
 */
interface CodeLocation {
  readonly source: SourceLocation;
  readonly goroutine?: number;
  readonly message?: number | null;
  /** When the preempted goroutine resumes and executes the line. */
  readonly resumesAt?: Nanoseconds;
}

/** Creates a step for a thread's action. It uses the `silence` role, because there is no message to draw. */
export function createThreadStep(
  node: string,
  time: Nanoseconds,
  { source: { file, line }, goroutine, message, resumesAt }: CodeLocation,
  phrase: Phrase,
): Step {
  // A wait can begin while the nodes are set up, before the trace's time 0.
  const at = Math.max(0, time);
  const visit = {
    file,
    line,
    node,
    by: resumesAt ?? at,
    ...(goroutine !== undefined && { goroutine }),
    ...(typeof message === "number" && { message }),
  };
  return { role: "silence", phrase, at, node, visit };
}

/** Returns the messages, if any, that the threads were handling. */
export function listHandledMessages(run: Run, locations: readonly CodeLocation[]): readonly SendEvent[] {
  return locations.flatMap(({ message }) =>
    typeof message === "number" ? (run.messages.get(message) ?? []) : [],
  );
}

export function describeLockCall(call: LockCall): LockParams {
  const { goroutine, mutex, isRead, source } = call;
  return { goroutine, mutex: formatExpression(mutex), isRead, line: formatLine(source), ...pickUnit(call) };
}

export function pickUnit({ unit }: UnitParams): UnitParams {
  return unit === undefined ? {} : { unit };
}
