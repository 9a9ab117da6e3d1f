/**
 * Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended version, 2014).
 * Names follow its Figure 2, and § refers to its sections.
 *
 * The nodes elect a leader, which appends commands to its log and copies that to the others. Once a majority
 * has stored a command of the leader's term, it is committed: every later leader will have it. All nodes apply
 * the committed commands in the order of the log, and so go through the same states.
 *
 * This file connects messages and the election timer to the rules. There are no snapshots (§7) and no changes
 * of membership (§6). Two more limits can stop progress, although neither affects safety:
 *
 * - There is no check-quorum or pre-vote (Ongaro's dissertation, 6.2 and 9.6). A leader that can send but not
 *   receive commits nothing, while its heartbeats keep the others from electing a new one.
 * - The election timeout is fixed at 300 to 600 ms. If a round trip takes about that long, elections keep failing.
 */
import type { Node, Timer } from "@gossip-glomers/protocol";
import { assertInvariant } from "@gossip-glomers/protocol/toolkit";
import { campaign, handleRequestVote } from "./election.ts";
import { commitIfOnMajority, handleAppendEntries } from "./follower.ts";
import { addToBatch } from "./leader.ts";
import { appendEntries, type Command, forward, requestVote } from "./messages.ts";
import { State, type Storage } from "./state.ts";

/** Must exceed a round trip. Timeouts vary randomly up to twice this value, to avoid split votes (§5.2). */
const MIN_ELECTION_TIMEOUT_MS = 300;

export interface Raft {
  /**
   * Drops the command and returns false if no leader is known. Otherwise the command commits zero or more
   * times, because the network may lose or duplicate it. It is never applied during this call.
   */
  propose(command: Command): boolean;
  /**
   * Whether this node has applied a current-term entry. If so, it has also applied every entry committed in
   * earlier terms.
   */
  hasCommittedInTerm(): boolean;
}

/**
 * Call this in `node.onInit`, when the node knows its peers.
 * @param apply Gets each committed command, in order. After a restart, it gets them all again.
 */
export function startRaft(node: Node, storage: Storage, apply: (command: Command) => void): Raft {
  const state = new State(storage, apply);
  let electionTimer: Timer | undefined;

  function resetElectionTimer(): void {
    electionTimer?.cancel();
    electionTimer = node.after(MIN_ELECTION_TIMEOUT_MS * (1 + node.runtime.random()), async () => {
      resetElectionTimer();
      if (state.role.name !== "leader") await campaign(node, state);
    });
  }

  function propose(command: Command): boolean {
    const { role } = state;
    if (role.name === "leader") addToBatch(node, state, role, command);
    else if (role.name === "follower" && role.leader !== null) node.send(role.leader, forward, { command });
    else return false;
    return true;
  }

  function hasCommittedInTerm(): boolean {
    return state.commitIndex > 0 && state.getTerm(state.commitIndex) === state.currentTerm;
  }

  resetElectionTimer();

  node.on(requestVote, (request, { src }) => {
    const reply = handleRequestVote(state, request, src);
    // Reset only after granting a vote. Otherwise a candidate that cannot win could block other elections.
    if (reply.voteGranted) resetElectionTimer();
    return reply;
  });

  node.on(appendEntries, (request, { src }) => {
    const reply = handleAppendEntries(state, request, src);
    assertInvariant(node, state.commitIndex <= state.lastIndex, "the log reaches the commit index");
    if (reply.success) commitIfOnMajority(state, request, node.nodeIds);
    // The current leader is alive, whether or not the logs match.
    if (request.term === state.currentTerm) resetElectionTimer();
    return reply;
  });

  node.on(forward, ({ command }) => {
    propose(command);
  });

  return { propose, hasCommittedInTerm };
}
