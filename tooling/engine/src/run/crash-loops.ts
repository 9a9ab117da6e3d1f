/**
 * Handles a retry loop against a handler that only throws, in virtual time. Such a loop looks like a wait for a lock
 * (polls.ts), but it may run in the background, where no client's timeout shows that it is futile.
 *
 * The error `crash` alone proves nothing. A handler may throw until its node is ready, and Go's library sends that
 * code for any plain error, such as "locked". So the limit on messages decides, as for any wait. Reaching it would
 * cost hundreds of thousands of exceptions, so the errors are delayed with exponential backoff, and the messages
 * that this saves count towards the limit.
 */
import {
  bodyField,
  getOrAdd,
  type Nanoseconds,
  NS_PER_MS,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import type { SimulationConfig } from "@gossip-glomers/simulator";
import { CLIENT_TIMEOUT_MS } from "../challenges/machine-load.ts";

const CRASH_CODE = 13;

/** A delay is this share of the time since the first error, so a loop notices a recovery at most 10 % late. */
const BACKOFF_SHARE = 0.1;

/** The length of a typical official run, with its recovery. A hard run may end before its loops reach the limit. */
const OFFICIAL_RUN_NS: Nanoseconds = 30_000 * NS_PER_MS;

/** The requests of one type have got nothing but crashes since some time. */
interface Outage {
  readonly since: Nanoseconds;
  /** The repeated requests and their replies. */
  repeats: number;
  /** When the latest error was sent, plus its delay. */
  lastErrorAt: Nanoseconds;
  /** An estimate of the messages that the loops would have sent during the delays. */
  savedMessages: number;
  /** The delayed errors that each node has received and not yet retried, oldest first. */
  readonly errorsByNode: Map<string, DelayedError[]>;
}

interface DelayedError {
  readonly delay: Nanoseconds;
  readonly deliveredAt: Nanoseconds;
}

interface Hold {
  readonly delay: Nanoseconds;
  /** The receiver's list in `errorsByNode`. */
  readonly errors: DelayedError[];
}

interface Host {
  readonly roundTrip: Nanoseconds;
  getMaxRepeats(): number;
  /** Ends the run if it would be too large with the saved messages. */
  limitSize(reply: SendEvent, savedMessages: number): void;
}

export class CrashLoops {
  readonly #host: Host;
  /** The type of each open request, by its sender and `msg_id`. */
  readonly #openTypes = new Map<string, string>();
  readonly #outagesByType = new Map<string, Outage>();
  readonly #slowedTypes = new Set<string>();
  readonly #holdsByMessage = new Map<number, Hold>();
  #lastFaultAt: Nanoseconds = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  get isBackingOff(): boolean {
    return this.#slowedTypes.size > 0;
  }

  /** A loop that pauses by itself is cheap, so it is forgotten. */
  notePause(): void {
    const isEmpty = this.#openTypes.size === 0 && this.#outagesByType.size === 0;
    if (isEmpty || this.isBackingOff) return;
    this.#openTypes.clear();
    this.#outagesByType.clear();
  }

  /** A handler may throw for as long as a fault lasts. */
  noteFault(at: Nanoseconds): void {
    this.#lastFaultAt = at;
  }

  noteMessage(message: SendEvent): void {
    const requestId = bodyField(message, "in_reply_to");
    const id = bodyField(message, "msg_id");
    if (typeof requestId === "number") this.#noteReply(message, `${message.dest} ${requestId}`);
    else if (typeof id === "number") this.#noteRequest(message, `${message.src} ${id}`);
  }

  noteRepeatedRequest(request: SendEvent): void {
    const type = typeOf(request);
    const outage = this.#outagesByType.get(type);
    if (outage === undefined) return;
    outage.repeats += 2;
    if (outage.repeats > this.#host.getMaxRepeats()) this.#slowedTypes.add(type);
  }

  /** Lets the backoff delay deliveries. */
  attach({ clock, network }: Pick<SimulationConfig, "clock" | "network">): void {
    network.gateDeliveries(({ id }, deliver) => {
      const hold = this.#holdsByMessage.get(id);
      if (hold === undefined) {
        deliver();
        return;
      }
      this.#holdsByMessage.delete(id);
      clock.schedule(clock.now() + hold.delay, () => {
        hold.errors.push({ delay: hold.delay, deliveredAt: clock.now() });
        deliver();
      });
    });
  }

  #noteRequest(request: SendEvent, requestKey: string): void {
    const type = typeOf(request);
    this.#openTypes.set(requestKey, type);
    const outage = this.#outagesByType.get(type);
    const error = outage?.errorsByNode.get(request.src)?.shift();
    if (outage === undefined || error === undefined) return;
    // Each turn of the loop has two messages, and takes a round trip plus the node's own pause.
    const period = this.#host.roundTrip + request.at - error.deliveredAt;
    outage.savedMessages += (2 * error.delay) / period;
  }

  #noteReply(reply: SendEvent, requestKey: string): void {
    const type = this.#openTypes.get(requestKey);
    if (type === undefined) return;
    this.#openTypes.delete(requestKey);
    const outage = this.#outagesByType.get(type);
    if (bodyField(reply, "code") !== CRASH_CODE) {
      this.#forget(type);
    } else if (outage === undefined) {
      this.#outagesByType.set(type, {
        since: reply.at,
        repeats: 0,
        lastErrorAt: reply.at,
        savedMessages: 0,
        errorsByNode: new Map(),
      });
    } else if (this.#slowedTypes.has(type)) {
      this.#backOff(reply, type, outage);
    } else {
      outage.lastErrorAt = reply.at;
    }
  }

  #forget(type: string): void {
    this.#outagesByType.delete(type);
    this.#slowedTypes.delete(type);
  }

  #backOff(reply: SendEvent, type: string, outage: Outage): void {
    const { id, at, dest } = reply;
    // Without latency, no time may have passed yet.
    const delay = NS_PER_MS + Math.round((at - outage.since) * BACKOFF_SHARE);
    const hasLoopEnded = at - outage.lastErrorAt > this.#host.roundTrip + delay;
    if (hasLoopEnded) {
      this.#forget(type);
      return;
    }
    outage.lastErrorAt = at + delay;
    const errors = getOrAdd(outage.errorsByNode, dest, (): DelayedError[] => []);
    this.#holdsByMessage.set(id, { delay, errors });
    const timeWithoutFault = at - Math.max(outage.since, this.#lastFaultAt);
    if (timeWithoutFault <= CLIENT_TIMEOUT_MS * NS_PER_MS) return;
    const extrapolation = Math.max(1, OFFICIAL_RUN_NS / (at - outage.since));
    this.#host.limitSize(reply, outage.savedMessages * extrapolation);
  }
}
