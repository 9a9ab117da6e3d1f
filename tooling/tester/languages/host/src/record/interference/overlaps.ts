/**
 * Finds the places where one execution waited, and another used the same state in the meantime. These are the
 * unserializable interleavings of Lu, Tucek, Qin and Zhou, "AVIO: Detecting Atomicity Violations via Access
 * Interleaving Invariants", 2006. Most of them are harmless.
 */
import { AccessIndex, contains, isWrite, observes } from "../accesses.ts";
import { type Access, type Draft, type DraftLine, listCallers, MAX_CALLERS } from "../drafts.ts";

/** Each access is compared with this many earlier ones, so that the search takes linear time. */
const MAX_COMPARED_ACCESSES = 12;

/**
 * In the order of time: the waiting execution makes the access `earlier`, another execution makes `other`,
 * and the first one resumes and makes `later`.
 */
export interface Overlap {
  /** The waiting execution's last use of the state before `other`. */
  readonly earlier: Access | undefined;
  /** Its last write among those uses. */
  readonly stored: Access | undefined;
  /** The access by another execution. */
  readonly other: Access;
  /** The waiting execution's access after it resumed. */
  readonly later: Access;
  /** The waiting execution's accesses that saw or replaced the other's change, before `later`. */
  readonly checks: readonly Access[];
}

/**
 * @param accesses - the accesses of each execution in one process
 * @param isRelevant - at least one of an overlap's two executions must pass this test
 */
export function* listOverlaps(
  accesses: ReadonlyMap<Draft, readonly Access[]>,
  isRelevant: (draft: Draft) => boolean,
): Generator<Overlap> {
  const all = [...accesses.values()].flat();
  const relevant = all.filter(({ line }) => isRelevant(line.draft));
  if (relevant.length === 0) return;
  const allWrites = new AccessIndex(all.filter(isWrite));
  const relevantWrites = new AccessIndex(relevant.filter(isWrite));
  const relevantReads = new AccessIndex(relevant.filter((access) => !isWrite(access)));
  for (const [draft, own] of accesses) {
    const [start] = draft.lines;
    let ownIndex: AccessIndex | undefined;
    for (const later of own) {
      // Skip the accesses before the execution first waited.
      if (start === undefined || later.segment === start.segment) continue;
      // A write conflicts with any access, and a read only with a write. One of the two must be relevant.
      const indexes = [relevantWrites];
      if (isRelevant(draft)) indexes.push(allWrites);
      if (isWrite(later)) indexes.push(relevantReads);
      const others = indexes.flatMap((index) =>
        index.listOverlapping(later, start.order, later.order, MAX_COMPARED_ACCESSES),
      );
      for (const other of new Set(others)) {
        if (other.line.draft === draft || !conflicts(other, later)) continue;
        ownIndex ??= new AccessIndex(own);
        yield describeOverlap(other, later, ownIndex);
      }
    }
  }
}

function conflicts(a: Access, b: Access): boolean {
  if (!isWrite(a)) return observes(a, b);
  return isWrite(b) || observes(b, a);
}

function describeOverlap(other: Access, later: Access, own: AccessIndex): Overlap {
  const before = own.listOverlapping(later, 0, other.order, MAX_COMPARED_ACCESSES);
  const since = own.listOverlapping(other, other.order, later.order, MAX_COMPARED_ACCESSES);
  // Variables that one statement writes together form one state, as in `epoch, sequence = epoch + 1, 0`.
  const companions = (other.line.accesses ?? []).filter((access) => access !== other && isWrite(access));
  const related = companions.flatMap((write) => own.listOverlapping(write, 0, other.order, 1));
  return {
    earlier: findInSameCall(before, later.line) ?? findInSameCall(related, later.line),
    stored: findInSameCall(before.filter(isWrite), later.line),
    other,
    later,
    checks: since.filter(
      (access) => contains(later, access) || (contains(access, later) && conflicts(access, other)),
    ),
  };
}

/** Returns the last access within the call of `line`, or else within its nearest caller that has one. */
function findInSameCall(accesses: readonly Access[], line: DraftLine): Access | undefined {
  for (const { call } of [line, ...listCallers(line)]) {
    const found = accesses.findLast((access) =>
      [access.line, ...listCallers(access.line)].some((each) => each.call === call),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Returns the line at which the execution was waiting during the other's access. If that line had called a
 * function that sent a request, also returns the sending line. Returns none if the line was not waiting, but
 * had itself called the other execution's code.
 */
export function listWaitingLines({ other, later }: Pick<Overlap, "other" | "later">): DraftLine[] {
  const started = later.line.draft.lines.filter(({ order }) => order < other.order);
  for (const line of [later.line, ...listCallers(later.line)]) {
    const waiting = line.order < other.order ? line : started.findLast(({ call }) => call === line.call);
    if (waiting === undefined) continue;
    if (isCalledFrom(other.line, waiting)) return [];
    const sender = started.findLast(
      (each) => each.messages.length > 0 && listCallers(each).includes(waiting),
    );
    return sender === undefined ? [waiting] : [waiting, sender];
  }
  return [];
}

/**
 * Whether `outer` is on the call stack of `line`. Unlike `listCallers`, crosses executions, but not threads.
 */
function isCalledFrom(line: DraftLine, outer: DraftLine): boolean {
  let caller = line.call?.caller;
  for (let depth = 0; caller?.thread === line.thread && depth < MAX_CALLERS; depth++) {
    if (caller === outer) return true;
    caller = caller.call?.caller;
  }
  return false;
}
