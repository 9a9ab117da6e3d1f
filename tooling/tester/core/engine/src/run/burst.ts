/**
 * The state of the current *burst*: a series of messages without a pause. storm-limit.ts updates and limits
 * it.
 */
import type { Nanoseconds, SendEvent } from "@gossip-glomers/trace";

/**
 * Comparing messages is slow, so it starts only when a burst exceeds this length. Few runs have such a burst.
 */
export const UNCOMPARED_MESSAGES = 1_000;

/** Counts the repeated messages in a burst. A new message shows progress, so it lowers the counts. */
export class RepeatCounts {
  all = 0;
  /** How many of `all` are polls, or replies to polls. */
  ofPolls = 0;

  addRepeat({ isPoll }: { readonly isPoll: boolean }): void {
    this.all += 1;
    if (isPoll) this.ofPolls += 1;
  }

  cancel(repeats: number): void {
    this.all = Math.max(0, this.all - repeats);
    this.ofPolls = Math.min(this.ofPolls, this.all);
  }
}

export class Burst {
  start: Nanoseconds = 0;
  lastSentAt: Nanoseconds = 0;
  messages = 0;
  /** The total size of the bodies that have been compared. */
  characters = 0;
  /** Whether the burst has had too many repeats, and will be stopped unless it ends soon. */
  isOverLimit = false;
  /**
   * The service messages that still need checking for repeats. A correct node may make tens of thousands of
   * calls at one instant to read a long log. We therefore defer the check until a limit could be reached.
   */
  postponed: SendEvent[] = [];
  /** The link and the body of each message that has been compared. */
  readonly fingerprints = new Set<string>();
  repeats = new RepeatCounts();
  /**
   * Like `repeats`, but ignores service messages. A node may write each repeated message to a service. Each
   * write looks like a new message, and would reset the count.
   */
  repeatsBetweenNodes = new RepeatCounts();

  /** Begins the next burst. The object is reused, because most bursts contain only a few messages. */
  restart(at: Nanoseconds): void {
    if (this.messages > UNCOMPARED_MESSAGES) {
      this.postponed = [];
      this.fingerprints.clear();
      this.repeats = new RepeatCounts();
      this.repeatsBetweenNodes = new RepeatCounts();
    }
    this.start = at;
    this.messages = 0;
    this.characters = 0;
    this.isOverLimit = false;
  }
}
