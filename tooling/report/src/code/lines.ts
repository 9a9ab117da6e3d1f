/** Classifies the lines of an execution. */
import {
  type ExecutedLine,
  type Execution,
  involvesClient,
  Journal,
  type Run,
} from "@gossip-glomers/history";
import { formatSource } from "../format.ts";

/** Returns the lines of an execution without the boilerplate that succeeded. */
export function listStatements({ lines }: Execution): readonly ExecutedLine[] {
  return lines.filter((line) => {
    const isBoilerplate = line.role === "plumbing" || line.role === "minor";
    return (
      !isBoilerplate ||
      isNamed(line) ||
      hasFact(line) ||
      line.messages.length > 0 ||
      line.waited !== undefined ||
      (line.role === "minor" && line.logged !== undefined)
    );
  });
}

/** Lines with the same key are passes of one statement, of which a listing shows one. */
export function toFoldKey(line: ExecutedLine): string {
  return `${formatSource(line)} ${line.isResumed === true}`;
}

export function isNamed({ visits }: ExecutedLine): boolean {
  return visits.length > 0;
}

export function hasFact({ facts }: ExecutedLine): boolean {
  return facts.length > 0;
}

export function isStalled({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "stalled");
}

export function losesData({ facts }: ExecutedLine): boolean {
  return facts.some(
    ({ kind }) => kind === "assertion-fails" || kind === "not-decoded" || kind === "not-encoded",
  );
}

export function repliesLate({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "late-reply");
}

/** Whether the line wrote to the node's state. Stored listings record that as the role `major`. */
export function writesState({ role }: ExecutedLine): boolean {
  return role === "major";
}

/** Whether the line kept other code from running: an early exit, a skipped body, or a loop without a pass. */
export function isTurn({ action, isFalse }: ExecutedLine): boolean {
  if (action === "guard" || action === "check") return isFalse !== true;
  return action === "loop" || (action === "branch" && isFalse === true);
}

/** Whether the line sent a node or a service anything but a reply. */
export function callsServer({ messages }: ExecutedLine, run: Run): boolean {
  return messages.some((id) => {
    const message = run.messages.get(id);
    return (
      run !== null && message !== undefined && !involvesClient(message) && !Journal.of(run).isReply(message)
    );
  });
}
