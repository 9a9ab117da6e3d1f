/**
 * Handles a retry loop against a handler that only throws, in virtual time. Such a loop looks like a wait for a lock
 * (polls.ts), but it may run in the background, where no client's timeout shows that it is futile.
 *
 * The error `crash` alone proves nothing. A handler may throw until its node is ready, and Go's library sends that
 * code for any plain error, such as "locked". So the handler gets as much time as a client would give it. At full speed,
 * that wait would cost hundreds of thousands of exceptions, so the error replies are delayed with exponential backoff.
 */
import { bodyField, type Nanoseconds, NS_PER_MS, type SendEvent, typeOf } from "@gossip-glomers/history";
import { CLIENT_TIMEOUT_MS } from "../challenges/machine-load.ts";

const CRASH_CODE = 13;

/** A delay is this share of the time since the first error, so a loop notices a recovery at most 10 % late. */
const BACKOFF_SHARE = 0.1;

/** The requests of one type have got nothing but crashes since some time. */
interface Outage {
  readonly since: Nanoseconds;
  /** The repeated requests and their replies. */
  repeats: number;
}

interface Host {
  getMaxRepeats(): number;
  onEndlessLoop(): void;
}

export class CrashLoops {
  readonly #host: Host;
  /** The type of each open request, by its sender and `msg_id`. */
  readonly #openTypes = new Map<string, string>();
  readonly #outagesByType = new Map<string, Outage>();
  readonly #slowedTypes = new Set<string>();
  readonly #delaysByMessage = new Map<number, Nanoseconds>();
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
    else if (typeof id === "number") this.#openTypes.set(`${message.src} ${id}`, typeOf(message));
  }

  noteRepeatedRequest(request: SendEvent): void {
    const type = typeOf(request);
    const outage = this.#outagesByType.get(type);
    if (outage === undefined) return;
    outage.repeats += 2;
    if (outage.repeats > this.#host.getMaxRepeats()) this.#slowedTypes.add(type);
  }

  /** Returns how long to hold a message back before its delivery, if at all. */
  takeDelay(messageId: number): Nanoseconds | undefined {
    const delay = this.#delaysByMessage.get(messageId);
    this.#delaysByMessage.delete(messageId);
    return delay;
  }

  #noteReply(reply: SendEvent, requestKey: string): void {
    const type = this.#openTypes.get(requestKey);
    if (type === undefined) return;
    this.#openTypes.delete(requestKey);
    const outage = this.#outagesByType.get(type);
    if (bodyField(reply, "code") !== CRASH_CODE) {
      this.#outagesByType.delete(type);
      this.#slowedTypes.delete(type);
    } else if (outage === undefined) {
      this.#outagesByType.set(type, { since: reply.at, repeats: 0 });
    } else if (this.#slowedTypes.has(type)) {
      this.#backOff(reply, outage);
    }
  }

  #backOff({ id, at }: SendEvent, { since }: Outage): void {
    // Without latency, no time may have passed yet.
    this.#delaysByMessage.set(id, NS_PER_MS + Math.round((at - since) * BACKOFF_SHARE));
    const timeWithoutFault = at - Math.max(since, this.#lastFaultAt);
    if (timeWithoutFault > CLIENT_TIMEOUT_MS * NS_PER_MS) this.#host.onEndlessLoop();
  }
}
