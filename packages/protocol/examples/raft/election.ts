/**
 * Leader election (§5.2, §5.4.1).
 *
 * Election Safety: a term has at most one leader, since it takes a majority, and a node votes once per term.
 * Leader Completeness: a leader has every committed entry, since one of its voters has that entry, and no node
 * votes for a log that is behind its own.
 */
import { isRpcError, type Node } from "@gossip-glomers/protocol";
import { lead } from "./leader.ts";
import { requestVote, type VoteReply, type VoteRequest } from "./messages.ts";
import { countMajority, type Role, type State } from "./state.ts";

export async function campaign(node: Node, state: State): Promise<void> {
  const candidacy: Role = { name: "candidate" };
  state.vote(state.currentTerm + 1, node.id);
  state.role = candidacy;
  const hasWon = await collectVotes(node, state);
  // Meanwhile, a later term may have begun, in which these votes mean nothing.
  if (hasWon && state.role === candidacy) lead(node, state);
}

async function collectVotes(node: Node, state: State): Promise<boolean> {
  const request: VoteRequest = {
    term: state.currentTerm,
    lastLogIndex: state.lastIndex,
    lastLogTerm: state.getTerm(state.lastIndex),
  };
  try {
    await node.quorum(node.peers, requestVote, request, {
      // The candidate has its own vote already.
      count: countMajority(node.nodeIds) - 1,
      accept: (reply) => {
        state.observeTerm(reply.term);
        return reply.voteGranted;
      },
    });
    return true;
  } catch (error) {
    if (isRpcError(error)) return false;
    throw error;
  }
}

export function handleRequestVote(state: State, request: VoteRequest, candidate: string): VoteReply {
  state.observeTerm(request.term);
  const term = state.currentTerm;
  const canVote = state.votedFor === null || state.votedFor === candidate;
  const voteGranted = request.term === term && canVote && isUpToDate(request, state);
  if (voteGranted) state.vote(term, candidate);
  return { term, voteGranted };
}

/** Compares terms before lengths, because an isolated leader can grow a long, uncommitted log. */
function isUpToDate({ lastLogTerm, lastLogIndex }: VoteRequest, state: State): boolean {
  const ownLastTerm = state.getTerm(state.lastIndex);
  if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;
  return lastLogIndex >= state.lastIndex;
}
