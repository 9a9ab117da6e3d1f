/**
 * Finds the write whose value a wrong reply returned. It matches state by object and key, so it needs no printed
 * values, and later writes of other keys do not hide it.
 */
import { contains, isWrite, observes } from "./accesses.ts";
import type { Access, Draft, RunRecords } from "./drafts.ts";
import { isInReply, isRelative, isUnchanged } from "./interference/data-flow.ts";
import type { Relevance } from "./interference/relevance.ts";

/** Sets the `lastWrites` of the lines that read the wrong value. Returns the executions of those writes. */
export function labelLastWrites(run: RunRecords, relevance: Relevance): Draft[] {
  const isWrongRead = (access: Access): boolean =>
    !isWrite(access) && access.order < relevance.end && (relevance.hasKey(access) || isInReply(access, run));
  const failing = run.drafts.filter((draft) => relevance.isFailing(draft));
  const writers: Draft[] = [];
  for (const [siblings, repliers] of Map.groupBy(failing, ({ siblings }) => siblings)) {
    const changes = listChanges(siblings);
    for (const read of repliers.flatMap(listAccesses).filter(isWrongRead)) {
      const write = changes.findLast((change) => change.order < read.order && observes(read, change));
      if (write === undefined || write.line.draft.isSetup || !determines(write, read)) continue;
      read.line.lastWrites = [...(read.line.lastWrites ?? []), write.line];
      writers.push(write.line.draft);
    }
  }
  return writers;
}

/**
 * Whether the write alone decided the value that was read. A write that only adds to a set or a sum did not,
 * so it is no more to blame than the earlier writes.
 */
function determines(write: Access, read: Access): boolean {
  return contains(write, read) && !isRelative(write);
}

/** Returns the writes that changed the state of a process, oldest first. */
function listChanges(drafts: readonly Draft[]): Access[] {
  const writes = drafts.flatMap(listAccesses).filter(isWrite);
  return writes.filter(({ line }) => !isUnchanged(line)).sort((a, b) => a.order - b.order);
}

function listAccesses({ lines }: Draft): Access[] {
  return lines.flatMap(({ accesses = [] }) => accesses);
}
