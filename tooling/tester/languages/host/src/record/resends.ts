/** Finds the writes that kept a node from resending a lost value. */
import { isNode } from "@gossip-glomers/trace";
import { contains, isWrite } from "./accesses.ts";
import { type Access, type DraftLine, holdsValue, isIdle, isTruncated, type RunRecords } from "./drafts.ts";

/**
 * Looks at the state that the last attempt read, and at how other nodes' messages changed it afterwards.
 * Returns the first write that added or removed the value. Otherwise returns the writes to numbers, such as a
 * cursor, that the sending code then read in its next round.
 *
 * @param attempt - the lines that ran up to `sender`, which sent the value for the last time
 */
export function findStops(sender: DraftLine, attempt: readonly DraftLine[], run: RunRecords): DraftLine[] {
  const sentAt = sender.sentAtOrder ?? sender.order;
  const used = listAccesses(attempt).filter(({ order }) => order < sentAt);
  const all = listAccesses(sender.draft.siblings.flatMap(({ lines }) => lines));
  const later = all.filter(({ order }) => order > sentAt).sort((a, b) => a.order - b.order);
  const followsPeer = (write: Access): boolean => isNode(run.messages.get(findTrigger(write))?.src ?? "");
  const stops: DraftLine[] = [];
  for (const read of used) {
    // Skip the attempt's own bookkeeping, such as a counter of message ids.
    if (used.some((own) => isWrite(own) && isDirectChange(own, read))) continue;
    const writes = later.filter((write) => isWrite(write) && isDirectChange(write, read));
    const move = writes.find((write) => movesValue(write.line, run) && followsPeer(write));
    if (move !== undefined) return [move.line];
    const nextRound = later.find((next) => isRepeat(next, read))?.order ?? 0;
    const changes = writes.filter(
      (write) => write.order < nextRound && changesNumber(write.line) && followsPeer(write),
    );
    const change = changes.findLast((write) => run.cited.has(findTrigger(write))) ?? changes.at(-1);
    if (change !== undefined) stops.push(change.line);
  }
  return stops;
}

function listAccesses(lines: readonly DraftLine[]): Access[] {
  return lines.flatMap(({ accesses = [] }) => accesses);
}

/** Ignores a write to an object nested in the one that was read, which may be another peer's queue. */
function isDirectChange(write: Access, read: Access): boolean {
  return (
    contains(write, read) ||
    (read.kind === "read" && contains(read, { ...write, path: write.path.slice(-2) }))
  );
}

function isRepeat(next: Access, read: Access): boolean {
  return next.line.statement === read.line.statement && next.segment !== read.segment && contains(read, next);
}

/** Returns the id of the message that the execution had received last, or -1. */
function findTrigger({ line: { draft }, order }: Access): number {
  const arrivals = draft.lines.flatMap((line) => line.arrivals ?? []).sort((a, b) => a.order - b.order);
  return arrivals.findLast((arrival) => arrival.order < order)?.id ?? draft.message ?? -1;
}

function movesValue({ before, values }: DraftLine, { value }: RunRecords): boolean {
  const after = values.find(({ name }) => name === before?.name)?.text;
  if (value === undefined || before === undefined || after === undefined) return false;
  const lacking = [before.text, after].filter((text) => !holdsValue(text, value));
  // The value may be in the hidden part of a long collection.
  return lacking.length === 1 && !lacking.some(isTruncated);
}

function changesNumber(line: DraftLine): boolean {
  return /^-?\d+$/.test(line.before?.text ?? "") && !isIdle(line);
}
