/** The two RPCs of Figure 2. The sender of a message stands in for `candidateId` and `leaderId`. */
import { message } from "@gossip-glomers/protocol";

/** Raft orders commands without looking into them. */
export type Command = string;

export interface Entry {
  /** The term of the leader that created the entry. */
  readonly term: number;
  readonly command: Command;
}

export interface VoteRequest {
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface VoteReply {
  readonly term: number;
  readonly voteGranted: boolean;
}

export interface AppendRequest {
  readonly term: number;
  /** The index of the entry just before `entries`. */
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  /** Empty in a heartbeat. */
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

/** A refusal says from which index the leader should send next (end of §5.3). */
export type AppendReply =
  | { readonly term: number; readonly success: true }
  | { readonly term: number; readonly success: false; readonly retryIndex: number };

export const requestVote = message<VoteRequest, VoteReply>("request_vote");
export const appendEntries = message<AppendRequest, AppendReply>("append_entries");

/** Forwards a command to the leader. The paper redirects clients, but Maelstrom's never switch nodes. */
export const forward = message<{ readonly command: Command }>("forward");
