/**
 * Decides whether a register's history is sequentially consistent (Lamport 1979): some order of all
 * operations explains every result and keeps each client's own order, although it may contradict real time.
 *
 * If c1 writes 3 and then 5, and c2 later reads 3, the history is not linearizable. But it is sequentially
 * consistent, because the read can be ordered between the writes. A finding mentions that as a detail.
 */
import { type ClientRegisterOp, identityOf, isSameDatum } from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/trace";

/** Limits the search to about 30 ms, since the result is only a detail. */
const MAX_STATES = 3_000;

/** One client's operations, in its own order. */
type Session = readonly ClientRegisterOp[];

interface State {
  readonly value: Datum;
  /** For each session, the number of its operations that have been ordered. */
  readonly progress: readonly number[];
}

/** Searches depth-first for a valid order. Gives up and returns false after `MAX_STATES` states. */
export function isSequentiallyConsistent(ops: readonly ClientRegisterOp[]): boolean {
  const sessions = [...Map.groupBy(ops, ({ end }) => end.process).values()];
  const visited = new Set<string>();
  const stack: State[] = [{ value: null, progress: sessions.map(() => 0) }];
  while (visited.size < MAX_STATES) {
    const state = stack.pop();
    if (state === undefined) break;
    const { value } = state;
    const progress = sessions.map((session, index) => skipReads(session, state.progress[index] ?? 0, value));
    const nextOps = sessions.map((session, index) => session[progress[index] ?? 0]);
    // An indeterminate operation may never have happened, so it can stay unordered. It is always last in its
    // session.
    const isComplete = nextOps.every((op) => op === undefined || !Number.isFinite(op.completedAt));
    if (isComplete) return true;

    const fingerprint = `${identityOf(value)} ${progress.join()}`;
    if (visited.has(fingerprint)) continue;
    visited.add(fingerprint);
    for (const [index, op] of nextOps.entries()) {
      if (op?.written === undefined || !isEnabled(op, value)) continue;
      stack.push({ value: op.written, progress: progress.with(index, (progress[index] ?? 0) + 1) });
    }
  }
  return false;
}

/**
 * Advances past consecutive reads of `value`, and returns the next index. This is safe because postponing a
 * read never helps the search.
 */
function skipReads(session: Session, start: number, value: Datum): number {
  for (let index = start; ; index++) {
    const op = session[index];
    const isReadOfValue = op !== undefined && op.written === undefined && isEnabled(op, value);
    if (!isReadOfValue) return index;
  }
}

/** Whether an operation can take effect while the register holds `value`. */
function isEnabled({ expected }: ClientRegisterOp, value: Datum): boolean {
  return expected === undefined || isSameDatum(expected, value);
}
