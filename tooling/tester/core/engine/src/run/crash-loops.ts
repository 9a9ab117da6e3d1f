/**
 * Handles crash loops in virtual time. In a crash loop, a node keeps retrying a request, and the handler
 * throws every time. This resembles polling for a lock (polls.ts). However, the loop may run in the
 * background, so we cannot rely on a client timeout to detect it.
 *
 * A `crash` error alone does not prove a bug. A handler may throw until its node is ready, and Go's library
 * sends that code for any plain error, such as "locked". So the loop fails the run only when it reaches the
 * message limit, like any other wait. Reaching that limit would cost hundreds of thousands of exceptions.
 * Instead, we delay the errors with exponential backoff, and count the messages saved as if they had been
 * sent.
 *
 * That count is right only if the loops would have kept retrying. To find out, one loop, the *probe*, is
 * exempt from the backoff. If the probe gives up, the backoff ends and the count is discarded.
 */

import type { SimulationConfig } from "@gossip-glomers/simulator";
import {
  bodyField,
  isClient,
  type Nanoseconds,
  NS_PER_MS,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { CLIENT_TIMEOUT_MS } from "./suspension.ts";
import { type RetryLoop, WaitingLoops } from "./waiting-loops.ts";

const CRASH_CODE = 13;

/** Each retry costs a request and a reply. */
const MESSAGES_PER_RETRY = 2;

/**
 * Each delay is this fraction of the time since the first error, so a loop notices a recovery at most 10 %
 * late.
 */
const BACKOFF_SHARE = 0.1;

/**
 * The duration of a typical official test, including recovery. An extra test may be too short for a retry
 * loop to reach the message limit. We therefore scale its message count up to this duration.
 */
const OFFICIAL_TEST_NS: Nanoseconds = 30_000 * NS_PER_MS;

/** A period in which every request of one type has received a `crash` error. */
interface Outage {
  readonly since: Nanoseconds;
  /** The number of messages spent on retries, counting both requests and replies. */
  repeats: number;
  /** The send time of the latest error reply. During a backoff, this includes the backoff delay. */
  lastErrorAt: Nanoseconds;
  /** An estimate of the messages that the loops would have sent during the delays. */
  savedMessages: number;
  readonly waiting: WaitingLoops;
  /** Null until the backoff begins. */
  probe: RetryLoop | null;
}

/** The network timing and the limits that storm-limit.ts supplies. */
interface Limits {
  /**
   * The round-trip time for estimating message counts. If the run's latency is below the default, we use the
   * default to keep the estimate realistic.
   */
  readonly roundTrip: Nanoseconds;
  /** `roundTrip` minus the network's actual round-trip time. */
  readonly roundTripShortfall: Nanoseconds;
  getMaxRepeats(): number;
  /** Ends the run if it exceeds the message limit. `savedMessages` count as if they had been sent. */
  limitSize(reply: SendEvent, savedMessages: number): void;
}

export class CrashLoops {
  readonly #limits: Limits;
  /** Maps each unanswered request (sender and `msg_id`) to its retry loop. */
  readonly #openLoops = new Map<string, RetryLoop>();
  readonly #outagesByType = new Map<string, Outage>();
  /** The request types whose error replies we are delaying. */
  readonly #slowedTypes = new Set<string>();
  /** During a backoff, maps the message id of each in-flight error reply to its retry loop. */
  readonly #loopsByError = new Map<number, RetryLoop>();
  /** When each node last received a request from a client. */
  readonly #lastClientRequestAt = new Map<string, Nanoseconds>();
  #lastFaultAt: Nanoseconds = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  get isBackingOff(): boolean {
    return this.#slowedTypes.size > 0;
  }

  /**
   * Stops tracking the loops when the nodes pause. A loop that sleeps between retries is cheap to simulate.
   */
  notePause(): void {
    const isEmpty = this.#openLoops.size === 0 && this.#outagesByType.size === 0;
    if (isEmpty || this.isBackingOff) return;
    this.#openLoops.clear();
    this.#outagesByType.clear();
  }

  /** Records that a fault is active. Even a correct handler may keep throwing until the fault ends. */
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
    outage.repeats += MESSAGES_PER_RETRY;
    if (outage.repeats > this.#limits.getMaxRepeats()) this.#slowedTypes.add(type);
  }

  /** Hooks into message delivery, so that the backoff can delay error replies. */
  attach({ clock, network }: Pick<SimulationConfig, "clock" | "network">): void {
    network.gateDeliveries(({ id, src, dest }, deliver) => {
      if (this.isBackingOff && isClient(src)) this.#lastClientRequestAt.set(dest, clock.now());
      const loop = this.#loopsByError.get(id);
      if (loop === undefined) {
        deliver();
        return;
      }
      this.#loopsByError.delete(id);
      const deliverError = (): void => {
        this.#outagesByType.get(typeOf(loop.request))?.waiting.add(loop, clock.now());
        deliver();
      };
      if (loop.delay === 0) deliverError();
      else clock.schedule(clock.now() + loop.delay, deliverError);
    });
  }

  #noteRequest(request: SendEvent, requestKey: string): void {
    const outage = this.#outagesByType.get(typeOf(request));
    const isForClient = this.#lastClientRequestAt.get(request.src) === request.at;
    const loop = outage?.waiting.take(request, isForClient);
    if (outage === undefined || loop === undefined) {
      this.#openLoops.set(requestKey, { request, delay: 0, failedAt: null });
      return;
    }
    // Without our delay, each retry would take a round trip plus the node's own pause.
    const period = this.#limits.roundTrip + request.at - (loop.failedAt ?? request.at);
    if (loop !== outage.probe) outage.savedMessages += (MESSAGES_PER_RETRY * loop.delay) / period;
    loop.request = request;
    loop.delay = 0;
    loop.failedAt = null;
    this.#openLoops.set(requestKey, loop);
  }

  #noteReply(reply: SendEvent, requestKey: string): void {
    const loop = this.#openLoops.get(requestKey);
    if (loop === undefined) return;
    this.#openLoops.delete(requestKey);
    const type = typeOf(loop.request);
    const outage = this.#outagesByType.get(type);
    if (bodyField(reply, "code") !== CRASH_CODE) {
      this.#endOutage(type);
    } else if (outage === undefined) {
      this.#outagesByType.set(type, {
        since: reply.at,
        repeats: 0,
        lastErrorAt: reply.at,
        savedMessages: 0,
        waiting: new WaitingLoops(),
        probe: null,
      });
    } else if (this.#slowedTypes.has(type)) {
      this.#backOff(reply, loop, outage);
    } else {
      outage.lastErrorAt = reply.at;
    }
  }

  #endOutage(type: string): void {
    this.#outagesByType.delete(type);
    this.#slowedTypes.delete(type);
  }

  /** Decides how long to delay an error reply, and stores that delay in `loop`. */
  #backOff(reply: SendEvent, loop: RetryLoop, outage: Outage): void {
    const { at } = reply;
    // Add 1 ms so that the delay is never 0. Without latency, the clock may not have advanced since the
    // outage began.
    const delay = NS_PER_MS + Math.round((at - outage.since) * BACKOFF_SHARE);
    const isStale = (time: Nanoseconds): boolean => at - time > this.#limits.roundTrip + delay;
    if (isStale(outage.lastErrorAt)) {
      this.#endOutage(typeOf(loop.request));
      return;
    }
    outage.lastErrorAt = at + delay;
    this.#loopsByError.set(reply.id, loop);

    outage.probe ??= loop;
    const { request, failedAt } = outage.probe;
    // If the probe is stuck waiting for a lost message, make this loop the new probe. A stuck probe cannot
    // show whether the other loops would keep retrying.
    if (failedAt === null && isStale(request.at)) outage.probe = loop;

    if (loop === outage.probe) {
      loop.delay = this.#limits.roundTripShortfall;
      this.#limitEndlessLoops(reply, outage);
    } else if (failedAt !== null && isStale(failedAt)) {
      // The probe seems to have given up. If it was only sleeping, its next retry restarts the backoff.
      outage.savedMessages = 0;
    } else {
      loop.delay = delay;
    }
  }

  /** Treats the loops as endless once the probe has been retrying for longer than the client timeout. */
  #limitEndlessLoops(reply: SendEvent, outage: Outage): void {
    const timeWithoutFault = reply.at - Math.max(outage.since, this.#lastFaultAt);
    if (timeWithoutFault <= CLIENT_TIMEOUT_MS * NS_PER_MS) return;
    const extrapolation = Math.max(1, OFFICIAL_TEST_NS / (reply.at - outage.since));
    this.#limits.limitSize(reply, outage.savedMessages * extrapolation);
  }
}
