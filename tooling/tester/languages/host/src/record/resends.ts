/**
 * Finds the writes that stopped a node from resending a lost value. A typical bug marks the value as
 * acknowledged, or advances a cursor past it, although the peer never received it.
 *
 * The *last attempt* is the last message in which the node sent the value. A *stop* is a later write to the
 * state from which that message was built.
 */
import { isNode, type SendEvent } from "@gossip-glomers/trace";
import { contains, hasKey, isWrite } from "./accesses.ts";
import type { Access, DraftLine, RunRecords } from "./drafts.ts";
import { findTextAfter, holdsValue, isNoOpWrite, isTruncated } from "./printed-values.ts";

interface Confirmation {
  /** The line that marked the value as received by the peer. */
  readonly write: DraftLine;
  /** The line that sent the next message to that peer. */
  readonly nextSend: DraftLine | undefined;
}

/**
 * Finds the stops that a peer's message caused. Prefers the first write that added the value to a collection
 * or removed it. Otherwise returns the writes to numbers, such as a cursor, that the sending code read in its
 * next round.
 *
 * @param attempt - the lines that ran up to `sender`, which sent the value for the last time
 */
export function findStops(sender: DraftLine, attempt: readonly DraftLine[], run: RunRecords): DraftLine[] {
  const sentAt = sender.sentAtOrder ?? sender.order;
  const attemptAccesses = listAccesses(attempt).filter(({ order }) => order < sentAt);
  const later = listLaterAccesses(sender);
  const isCausedByPeer = (write: Access): boolean => isNode(findTriggerSender(write, run));
  const stops: DraftLine[] = [];
  for (const read of attemptAccesses) {
    // Skip the attempt's own bookkeeping, such as a counter of message ids.
    if (attemptAccesses.some((own) => isWrite(own) && isDirectChange(own, read))) continue;
    const writes = later.filter((write) => isWrite(write) && isDirectChange(write, read));
    const move = writes.find((write) => movesValue(write.line, run) && isCausedByPeer(write));
    if (move !== undefined) return [move.line];
    const nextRound = later.find((next) => isRepeat(next, read))?.order ?? 0;
    const changes = writes.filter(
      (write) => write.order < nextRound && changesNumber(write.line) && isCausedByPeer(write),
    );
    const change = changes.findLast((write) => run.cited.has(findTrigger(write))) ?? changes.at(-1);
    if (change !== undefined) stops.push(change.line);
  }
  return stops;
}

/**
 * Finds the first write after the last attempt to an entry such as `confirmed[peer][value]`, for the lost value
 * and its receiver. The keys identify that write even if the collection is too long to print, or if the attempt's
 * read of it was not recorded.
 *
 * Adds a fact to the line, and returns it. Also returns the line that sent the receiver's next message, if any.
 */
export function labelConfirmation(
  sender: DraftLine,
  lost: SendEvent,
  run: RunRecords,
): Confirmation | undefined {
  const { value } = run;
  if (value === undefined) return undefined;
  const lines = sender.draft.siblings.flatMap((draft) => draft.lines);
  const confirmsValue = (write: Access): boolean =>
    isWrite(write) &&
    hasKey(write, value) &&
    hasKey(write, lost.dest) &&
    isNode(findTriggerSender(write, run));
  const [write] = listLaterAccesses(sender).filter(confirmsValue);
  if (write === undefined) return undefined;

  const findMessageToPeer = ({ messages }: DraftLine): number | undefined =>
    messages.find((id) => run.messages.get(id)?.dest === lost.dest);
  const nextSend = lines
    .filter((line) => line.statement === sender.statement && line.order > write.order)
    .find((line) => findMessageToPeer(line) !== undefined);
  const nextMessage = nextSend && findMessageToPeer(nextSend);
  const from = findTriggerSender(write, run);
  write.line.facts.push({
    kind: "settles",
    value,
    peer: lost.dest,
    from,
    ...(nextMessage && { nextMessage }),
  });
  return { write: write.line, nextSend };
}

/** Returns the process's accesses after `sender` had sent its message, oldest first. */
function listLaterAccesses(sender: DraftLine): Access[] {
  const sentAt = sender.sentAtOrder ?? sender.order;
  const all = listAccesses(sender.draft.siblings.flatMap(({ lines }) => lines));
  return all.filter(({ order }) => order > sentAt).sort((a, b) => a.order - b.order);
}

function listAccesses(lines: readonly DraftLine[]): Access[] {
  return lines.flatMap(({ accesses = [] }) => accesses);
}

/**
 * Whether a write replaces the state that was read, or changes one of its entries. A write to a nested object
 * does not count, because that may be another peer's queue.
 */
function isDirectChange(write: Access, read: Access): boolean {
  return (
    contains(write, read) ||
    (read.kind === "read" && contains(read, { ...write, path: write.path.slice(-2) }))
  );
}

/** Whether `next` is the same statement reading the same state, after a wait. */
function isRepeat(next: Access, read: Access): boolean {
  return next.line.statement === read.line.statement && next.segment !== read.segment && contains(read, next);
}

/** Returns the id of the message that the execution had received last, or -1. */
function findTrigger({ line: { draft }, order }: Access): number {
  const arrivals = draft.lines.flatMap((line) => line.arrivals ?? []).sort((a, b) => a.order - b.order);
  return arrivals.findLast((arrival) => arrival.order < order)?.id ?? draft.message ?? -1;
}

function findTriggerSender(access: Access, { messages }: RunRecords): string {
  return messages.get(findTrigger(access))?.src ?? "";
}

/** Whether the line added the lost value to a collection, or removed it from one. */
function movesValue(line: DraftLine, { value }: RunRecords): boolean {
  const { before } = line;
  const after = findTextAfter(line);
  if (value === undefined || before === undefined || after === undefined) return false;
  const lacking = [before.text, after].filter((text) => !holdsValue(text, value));
  // The value may be in the hidden part of a long collection.
  return lacking.length === 1 && !lacking.some(isTruncated);
}

function changesNumber(line: DraftLine): boolean {
  return /^-?\d+$/.test(line.before?.text ?? "") && !isNoOpWrite(line);
}
