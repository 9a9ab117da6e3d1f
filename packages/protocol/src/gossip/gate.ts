/** The extension point of the replicator. `OffsetLog` uses it for recovery, and `GossipLog` has no need for it. */
import type { Peer } from "./peer.ts";
import type { Delta } from "./replica.ts";

/** Keeps a node from writing until it has heard from its peers, and rejects the deltas that would be unsafe. */
export interface Gate {
  /** While the gate is closed, the node gossips with every peer, without waiting for rounds. */
  readonly isOpen: boolean;
  /** The replicator calls this once, when gossip starts. */
  start(): void;
  /** Whether the gate still needs this peer's version vector. */
  isWaitingFor(peer: Peer): boolean;
  /** Decides whether the replica may merge a delta. */
  admit(delta: Delta<unknown>): boolean;
  /** The replicator calls this after each delta, admitted or not, so that the gate can open. */
  advance(): void;
}

/** A gate that is always open, and admits every delta. */
export const OPEN_GATE: Gate = {
  isOpen: true,
  start() {},
  isWaitingFor: () => false,
  admit: () => true,
  advance() {},
};
