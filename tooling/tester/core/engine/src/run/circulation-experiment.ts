/**
 * Tests, in real time, whether repeated messages trigger each other in an endless loop.
 *
 * Virtual time sees such a loop at once, because no time passes between its messages. In real time, gossip on
 * a short timer can keep a machine just as busy as a storm, so the message rate cannot distinguish them.
 * Instead, this experiment runs in rounds:
 *
 * 1. Hold back all repeats until the nodes stop sending. Nodes with a short timer never stop.
 * 2. Deliver one repeat, and then every repeat that it may have caused.
 * 3. The round succeeds if a message crosses the same link again and again. A node that sends more often than
 *   it receives has another trigger, such as a timer, which invalidates all rounds so far.
 *
 * Invariant: we hold back only copies of messages that have already arrived, and we never drop a copy. A
 * correct node therefore misses no new information. Once the network has cleared its backlog, the experiment
 * takes less than a second.
 */

import { type Clock, milliseconds } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";

/**
 * We measure durations by counting timer ticks. With elapsed time, a stall of this thread would look as if
 * the nodes had gone silent.
 */
const TICK_NS: Nanoseconds = milliseconds(10);

const SILENCE_TICKS = 10;

/**
 * A round ends if the nodes are silent for this many ticks. A node's timer cannot keep a round alive: any
 * timer that fast would have broken the longer silence (`SILENCE_TICKS`) that we require first.
 */
const DEAD_END_TICKS = SILENCE_TICKS / 2;

/** Keeps the experiment under one second, which is a common RPC timeout. */
const MAX_TICKS = 80;

const REQUIRED_LAPS = 10;

/** Require several rounds, because one may succeed by chance if the machine has just stalled every node. */
const REQUIRED_ROUNDS = 3;

/**
 * A message that may be circulating: it has crossed this link before, and its sender has also received the
 * same content.
 */
export interface Repeat {
  readonly src: string;
  readonly dest: string;
  /** Identifies copies of a message by their link and body, ignoring message ids. */
  readonly fingerprint: string;
  /**
   * Whether the original message arrived after the experiment began. New client requests keep producing such
   * repeats, so we do not count them as evidence of a loop.
   */
  readonly isRecent: boolean;
  deliver(): void;
}

interface Round {
  readonly receiptsByNode: Map<string, number>;
  readonly copiesByFingerprint: Map<string, number>;
}

export class CirculationExperiment {
  readonly #clock: Clock;
  readonly #hasBacklog: () => boolean;
  readonly #onEnd: (isCirculating: boolean) => void;
  readonly #held: Repeat[] = [];
  /** Null while the experiment waits for the nodes to stop sending. */
  #round: Round | null = null;
  #successfulRounds = 0;
  #ticks = 0;
  #silentTicks = 0;
  #isAbandoned = false;
  #timer: { cancel(): void };

  /** @param hasBacklog - whether the network is behind with its deliveries */
  constructor(clock: Clock, hasBacklog: () => boolean, onEnd: (isCirculating: boolean) => void) {
    this.#clock = clock;
    this.#hasBacklog = hasBacklog;
    this.#onEnd = onEnd;
    this.#timer = this.#scheduleTick();
  }

  /** Delivers the message now or later. */
  take(repeat: Repeat): void {
    const round = this.#round;
    if (!repeat.isRecent) this.#silentTicks = 0;
    if (round === null || repeat.isRecent || this.#isAbandoned) {
      this.#held.push(repeat);
      return;
    }
    const copies = increment(round.copiesByFingerprint, repeat.fingerprint);
    if (copies > (round.receiptsByNode.get(repeat.src) ?? 0)) {
      // The node sent more messages than it received, so start over. It may have a timer, or the machine may
      // have stalled it.
      this.#successfulRounds = 0;
      this.#round = null;
    } else if (copies === REQUIRED_LAPS) {
      this.#successfulRounds += 1;
      this.#round = null;
    }
    increment(round.receiptsByNode, repeat.dest);
    repeat.deliver();
  }

  /** Ends the experiment at its next tick, without a finding. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  /** Stops the timer when the run ends. */
  cancel(): void {
    this.#timer.cancel();
  }

  #scheduleTick(): { cancel(): void } {
    return this.#clock.schedule(this.#clock.now() + TICK_NS, () => this.#tick());
  }

  #tick(): void {
    // Pause the time limit while the network drains a backlog. Messages queued during a storm do not show
    // whether the nodes are still sending.
    if (!this.#hasBacklog()) this.#ticks += 1;
    this.#silentTicks += 1;
    if (this.#isAbandoned || this.#ticks > MAX_TICKS) {
      for (const repeat of this.#held) repeat.deliver();
      this.#onEnd(false);
      return;
    }
    if (this.#successfulRounds === REQUIRED_ROUNDS) {
      this.#onEnd(true);
      return;
    }
    this.#timer = this.#scheduleTick();
    if (this.#silentTicks >= (this.#round === null ? SILENCE_TICKS : DEAD_END_TICKS)) this.#beginRound();
  }

  #beginRound(): void {
    // Do not start with a message that a node sent to itself. That node may be blocked waiting for the reply.
    const index = this.#held.findLastIndex(({ src, dest, isRecent }) => src !== dest && !isRecent);
    const [first] = index < 0 ? [] : this.#held.splice(index, 1);
    if (first === undefined) {
      this.abandon();
      return;
    }
    this.#round = { receiptsByNode: new Map([[first.dest, 1]]), copiesByFingerprint: new Map() };
    this.#silentTicks = 0;
    first.deliver();
  }
}

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}
