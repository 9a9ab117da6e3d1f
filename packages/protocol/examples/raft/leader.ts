/**
 * The rules for leaders: replication (§5.3) and commitment (§5.4.2).
 *
 * A request starts at the first entry that its follower has not confirmed, so each heartbeat is also a retry.
 * Several requests may be in flight, and their replies may arrive in any order.
 *
 * Group commit: commands that arrive close together form a batch. A batch costs one sync on each node and one
 * request to each follower. The leader syncs an entry before sending it or counting its own copy towards a
 * majority, because a power loss could erase an unsynced entry.
 */
import { isRpcError, type Node } from "@gossip-glomers/protocol";
import { assertInvariant } from "@gossip-glomers/protocol/toolkit";
import { type AppendReply, type AppendRequest, appendEntries, type Command } from "./messages.ts";
import { countMajority, type Leadership, type Progress, type State } from "./state.ts";

const HEARTBEAT_INTERVAL_MS = 100;
/** How long the first command of a batch waits for others. A longer delay trades latency for fewer messages. */
const BATCH_DELAY_MS = 3;
const MAX_ENTRIES_PER_REQUEST = 64;

export function lead(node: Node, state: State): void {
  const followers = new Map<string, Progress>();
  for (const peer of node.peers) followers.set(peer, { nextIndex: state.lastIndex + 1, matchIndex: 0 });
  const leadership: Leadership = { name: "leader", followers, batch: [] };
  state.role = leadership;
  node.log.info(`Leading term ${state.currentTerm}.`);

  const sendHeartbeats = (): void => {
    if (state.role !== leadership) return;
    for (const [peer, progress] of followers) void replicate(node, state, leadership, peer, progress);
    node.after(HEARTBEAT_INTERVAL_MS, sendHeartbeats);
  };
  sendHeartbeats();
}

export function addToBatch(node: Node, state: State, leadership: Leadership, command: Command): void {
  if (leadership.batch.length === 0) node.after(BATCH_DELAY_MS, () => appendBatch(node, state, leadership));
  leadership.batch.push({ term: state.currentTerm, command });
}

function appendBatch(node: Node, state: State, leadership: Leadership): void {
  if (state.role !== leadership) return;
  const firstIndex = state.lastIndex + 1;
  state.writeEntries(firstIndex, leadership.batch.splice(0));
  for (const [peer, progress] of leadership.followers) {
    // Skip a follower that is down or far behind, since it would only get the same old entries again.
    const reachesBatch = progress.nextIndex + MAX_ENTRIES_PER_REQUEST > firstIndex;
    if (reachesBatch) void replicate(node, state, leadership, peer, progress);
  }
  // A single node is its own majority, and no reply will come.
  advanceCommitIndex(node, state, leadership);
}

async function replicate(
  node: Node,
  state: State,
  leadership: Leadership,
  peer: string,
  progress: Progress,
): Promise<void> {
  const { matchIndex, nextIndex } = progress;
  assertInvariant(node, matchIndex < nextIndex, "a follower is sent only what it has not confirmed");
  assertInvariant(node, nextIndex <= state.lastIndex + 1, "a request leaves no gap after the leader's log");
  const request = buildRequest(state, progress);
  const reply = await sendRequest(node, peer, request);
  if (reply === null) return;
  state.observeTerm(reply.term);
  // Ignore the reply if that leadership has ended, even after re-election. The log may have changed.
  if (state.role !== leadership) return;

  if (reply.success) {
    // The reply confirms what was sent. The log may have grown since.
    const confirmedIndex = request.prevLogIndex + request.entries.length;
    if (confirmedIndex <= progress.matchIndex) return;
    progress.matchIndex = confirmedIndex;
    progress.nextIndex = confirmedIndex + 1;
    advanceCommitIndex(node, state, leadership);
    // Send more at once. At one request per heartbeat, a follower might never catch up.
    const wasFull = request.entries.length === MAX_ENTRIES_PER_REQUEST;
    if (wasFull) await replicate(node, state, leadership, peer, progress);
  } else if (progress.matchIndex < reply.retryIndex && reply.retryIndex < progress.nextIndex) {
    // Any other refusal is out of date.
    progress.nextIndex = reply.retryIndex;
    await replicate(node, state, leadership, peer, progress);
  }
}

function buildRequest(state: State, { nextIndex }: Progress): AppendRequest {
  return {
    term: state.currentTerm,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: state.getTerm(nextIndex - 1),
    entries: state.getEntries(nextIndex, MAX_ENTRIES_PER_REQUEST),
    leaderCommit: state.commitIndex,
  };
}

async function sendRequest(node: Node, peer: string, request: AppendRequest): Promise<AppendReply | null> {
  try {
    return await node.rpc(peer, appendEntries, request);
  } catch (error) {
    if (isRpcError(error)) return null;
    throw error;
  }
}

/**
 * Only this term's entries commit by majority; earlier ones commit along with them. An earlier entry is
 * unsafe even on a majority: a new leader whose log ends in a later term can overwrite it (Figure 8).
 */
function advanceCommitIndex(node: Node, state: State, { followers }: Leadership): void {
  const matchIndexes = [state.lastIndex];
  for (const { matchIndex } of followers.values()) matchIndexes.push(matchIndex);
  matchIndexes.sort((a, b) => b - a);
  const majorityIndex = matchIndexes[countMajority(node.nodeIds) - 1] ?? 0;
  if (state.getTerm(majorityIndex) === state.currentTerm) state.commitUpTo(majorityIndex);
}
