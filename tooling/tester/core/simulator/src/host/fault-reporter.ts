import { MUTING_FAULTS, type Nanoseconds, type NodeFault } from "@gossip-glomers/trace";
import type { Clock } from "../clock/clock.ts";
import { seconds } from "../vocabulary.ts";
import type { HostEvents } from "./host.ts";
import { PrintedInputDetector } from "./printed-input.ts";

/** Faults of one kind beyond this number are only counted. */
const MAX_REPORTS_PER_KIND = 5;

/** How long late replies are tolerated after a pause. It equals the clients' timeout (MAELSTROM.md 7.1). */
const GRACE_PERIOD_NS: Nanoseconds = seconds(5);

/**
 * Reports a node's first few faults of each kind, and only counts the rest. Otherwise a node that prints a
 * debug line for every message would flood the report.
 */
export class FaultReporter {
  readonly node: string;
  readonly printedInput: PrintedInputDetector;
  readonly #events: HostEvents;
  readonly #muteOnFault: boolean;
  readonly #counts = new Map<string, number>();
  #isMuted = false;
  #gracePeriod: { readonly clock: Clock; readonly until: Nanoseconds } | null = null;

  constructor(node: string, events: HostEvents, muteOnFault: boolean) {
    this.node = node;
    this.printedInput = new PrintedInputDetector(node);
    this.#events = events;
    this.#muteOnFault = muteOnFault;
  }

  /** Whether the node's output is to be ignored, as Maelstrom does after a fault. */
  get isMuted(): boolean {
    return this.#isMuted;
  }

  /** Tolerates late replies for a while. A resumed node cannot know that a waiting request has timed out. */
  tolerateLateReplies(clock: Clock): void {
    this.#gracePeriod = { clock, until: clock.now() + GRACE_PERIOD_NS };
  }

  report(fault: NodeFault): void {
    if (fault.fault === "late-reply" && this.#gracePeriod !== null) {
      if (this.#gracePeriod.clock.now() <= this.#gracePeriod.until) return;
      this.#gracePeriod = null;
    }
    const count = (this.#counts.get(fault.fault) ?? 0) + 1;
    this.#counts.set(fault.fault, count);
    if (count <= MAX_REPORTS_PER_KIND) this.#events.fault(this.node, fault);
    if (this.#muteOnFault && MUTING_FAULTS.includes(fault.fault)) this.#isMuted = true;
  }

  /** Reports the number of suppressed faults. Call this when the node has ended. Idempotent. */
  finish(): void {
    for (const [kind, count] of this.#counts) {
      if (count > MAX_REPORTS_PER_KIND) {
        this.#events.fault(this.node, { fault: "repeated", of: kind, count: count - MAX_REPORTS_PER_KIND });
      }
    }
    this.#counts.clear();
  }
}
