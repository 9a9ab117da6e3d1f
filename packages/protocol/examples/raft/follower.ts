/**
 * The receiver of AppendEntries (§5.3). The numbers are those of Figure 2.
 *
 * Log Matching: if two logs have an entry with the same index and term, they are equal up to it. This holds
 * by induction, because a follower takes entries only if it has the one before them.
 */
import type { AppendReply, AppendRequest } from "./messages.ts";
import { countMajority, type State } from "./state.ts";

export function handleAppendEntries(state: State, request: AppendRequest, leader: string): AppendReply {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const firstIndex = prevLogIndex + 1;
  state.observeTerm(request.term);
  const term = state.currentTerm;

  // 1. The sender has been deposed, and learns so from the reply's term.
  if (request.term < term) return { term, success: false, retryIndex: firstIndex };
  state.role = { name: "follower", leader };

  // 2. The entry before the new ones is missing, or comes from another leader.
  if (state.getTerm(prevLogIndex) !== prevLogTerm) {
    return { term, success: false, retryIndex: findRetryIndex(state, prevLogIndex) };
  }

  // 3, 4. Only a conflict truncates the log. A late request must not remove what a newer one has added.
  const firstNew = entries.findIndex((entry, offset) => entry.term !== state.getTerm(firstIndex + offset));
  if (firstNew !== -1) state.writeEntries(firstIndex + firstNew, entries.slice(firstNew));

  // 5. Beyond this request's entries, the log may still differ from the leader's.
  state.commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));
  return { term, success: true };
}

/**
 * Commits early, so that a follower can answer clients a round trip sooner (not in Figure 2). The leader
 * syncs entries before sending, so accepted entries are on two disks. If two nodes are a majority, the
 * follower applies the leader's commit rule. Otherwise it waits for the next `leaderCommit`.
 */
export function commitIfOnMajority(state: State, accepted: AppendRequest, nodeIds: readonly string[]): void {
  const sharedIndex = accepted.prevLogIndex + accepted.entries.length;
  const isOnMajority = countMajority(nodeIds) <= 2;
  if (isOnMajority && state.getTerm(sharedIndex) === state.currentTerm) state.commitUpTo(sharedIndex);
}

/** Skips the whole conflicting term, so that a repair takes one round trip per term instead of per entry. */
function findRetryIndex(state: State, conflictIndex: number): number {
  if (conflictIndex > state.lastIndex) return state.lastIndex + 1;
  const conflictTerm = state.getTerm(conflictIndex);
  let index = conflictIndex;
  while (index > state.commitIndex + 1 && state.getTerm(index - 1) === conflictTerm) index -= 1;
  return index;
}
