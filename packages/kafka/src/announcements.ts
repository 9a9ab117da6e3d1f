/**
 * Lets a node that keeps losing slots ask the winners to store its commands. Each node has one key in lin-kv,
 * because a partition may cut it off from the winner.
 *
 * A node clears its key once the commands have been applied or have timed out. If it crashes first, a winner
 * clears the key. This file affects only whether and when a command is stored, and never safety.
 */
import { type LinKv, linKv } from "@gossip-glomers/kv-client";
import type { Json, Node, Timer } from "@gossip-glomers/protocol";
import { runInBackground } from "./background.ts";

export type Proposal<Command> = readonly [id: string, command: Command];
export type Batch<Command> = readonly Proposal<Command>[];

interface Proposer<Command> {
  isPending(id: string): boolean;
  /** Adds a peer's commands to this node's batches, unless they have been applied. */
  propose(batch: Batch<Command>, peer: string): void;
}

/** A winner reads the announcements at most this often, so that a busy one spends few messages on them. */
const HELP_INTERVAL_MS = 200;

/** A busy loser replaces its announcement within this time, and so spends no messages on clearing it. */
const CLEAR_DELAY_MS = 500;

export class Announcements<Command extends Json> {
  readonly #node: Node;
  readonly #store: LinKv<Batch<Command>>;
  readonly #proposer: Proposer<Command>;
  /** For each peer, the last ID of the announcement that this node has read, and when it first read it. */
  readonly #sightings = new Map<string, { readonly id: string; readonly at: number }>();
  #helpedAt = Number.NEGATIVE_INFINITY;
  #writesInFlight = 0;
  #clearing: Timer | undefined;

  constructor(node: Node, proposer: Proposer<Command>) {
    this.#node = node;
    this.#store = linKv(node);
    this.#proposer = proposer;
  }

  /** Replaces this node's announcement. */
  announce(batch: Batch<Command>): void {
    runInBackground(this.#node, this.#write(batch));
    this.#clearing?.cancel();
    const clearing = this.#node.every(CLEAR_DELAY_MS, () => {
      // Wait for the writes in flight, because one that arrives late would undo the clearing.
      if (this.#writesInFlight > 0 || this.#isAnyPending(batch)) return;
      const cleared = this.#write([]).then(() => clearing.cancel());
      runInBackground(this.#node, cleared);
    });
    this.#clearing = clearing;
  }

  /** Proposes the peers' announced commands, unless it has done so recently. */
  helpPeers(): void {
    const now = this.#node.runtime.now();
    if (now - this.#helpedAt < HELP_INTERVAL_MS) return;
    this.#helpedAt = now;
    for (const peer of this.#node.peers) runInBackground(this.#node, this.#help(peer));
  }

  async #help(peer: string): Promise<void> {
    const batch = await this.#store.readOr(formatKey(peer), []);
    const [id] = batch.at(-1) ?? [];
    if (id === undefined) return;
    this.#proposer.propose(batch, peer);

    const now = this.#node.runtime.now();
    const sighting = this.#sightings.get(peer);
    if (sighting?.id !== id) {
      this.#sightings.set(peer, { id, at: now });
    } else if (now - sighting.at > 2 * CLEAR_DELAY_MS && !this.#isAnyPending(batch)) {
      // The peer should have cleared its key by now. Compare first, because it may have announced more.
      await this.#store.cas(formatKey(peer), batch, []);
    }
  }

  async #write(batch: Batch<Command>): Promise<void> {
    this.#writesInFlight += 1;
    try {
      await this.#store.write(formatKey(this.#node.id), batch);
    } finally {
      this.#writesInFlight -= 1;
    }
  }

  #isAnyPending(batch: Batch<Command>): boolean {
    return batch.some(([id]) => this.#proposer.isPending(id));
  }
}

function formatKey(nodeId: string): string {
  return `kafka/announced/${nodeId}`;
}
