/**
 * Ends a run whose nodes send messages without end. The run is judged as far as it got, like one that the user
 * interrupted, so that the report shows the message that circulates.
 *
 * In real time, a storm fills the memory with its trace, so its size is limited. In virtual time, it stops the
 * clock, or slows it to a crawl, long before that: two nodes that reply to each other's replies take no time.
 * There, the limit is on the repeats within a *burst*, a series of messages without a pause: at one instant if
 * there is no latency, and else at most one hop apart.
 */
import {
  involvesClient,
  isExactRecord,
  isService,
  type Nanoseconds,
  printExactJson,
  type SendEvent,
  type TraceEvent,
  type TraceSink,
} from "@gossip-glomers/history";

import { HARD_LATENCY_MS } from "../challenges/hard-runs.ts";
import { DEFAULT_HOP_MS } from "../options/test-options.ts";

/** With their deliveries and logs, this many messages take several hundred megabytes. */
const MAX_MESSAGES = 500_000;

/** Flooding every value to all of 25 nodes costs about 600 messages per operation. */
const MAX_MESSAGES_PER_OPERATION = 1_000;

/** Heartbeats reach the limits above only in a long run with few operations, and are much slower than this. */
const MAX_MESSAGES_PER_SECOND = 2_000;

/** Comparing messages takes time, so it begins only after this many in one burst, which few runs reach. */
const UNCOMPARED_MESSAGES = 1_000;

/** An exchange counts as endless after this many consecutive repeats, unless they may be a backlog. */
const MIN_REPEATS = 4_000;

/** A backlog has about one request for each operation and node. This leaves room for retries. */
const BACKLOG_PER_OPERATION_AND_NODE = 2;

interface Network {
  readonly nodeCount: number;
  readonly latencyMs: number;
  readonly isRealTime: boolean;
}

export class StormLimit implements TraceSink {
  readonly #controller = new AbortController();
  readonly #nodeCount: number;
  readonly #isRealTime: boolean;
  /** The longest gap within a burst. */
  readonly #maxGap: Nanoseconds;
  #operations = 0;
  #messages = 0;
  /** The messages between nodes, in the whole run, that are not replies. */
  #requests = 0;
  #lastSentAt: Nanoseconds = 0;
  #messagesInBurst = 0;
  readonly #fingerprintsInBurst = new Set<string>();
  /** The number of messages since the last one that was new in this burst. */
  #repeats = 0;
  /** The same among the nodes alone. A node that stores each repeat sends its service new values all the time. */
  #repeatsBetweenNodes = 0;

  constructor({ nodeCount, latencyMs, isRealTime }: Network) {
    this.#isRealTime = isRealTime;
    this.#nodeCount = nodeCount;
    // On a slow network, the periodic gossip of a large cluster can arrive without a pause, too.
    const isFastNetwork = latencyMs > 0 && latencyMs <= HARD_LATENCY_MS;
    this.#maxGap = isFastNetwork ? DEFAULT_HOP_MS * 1e6 : 0;
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Why the limit has ended the run, in words that follow "the run was". Null if it has not. */
  get stopReason(): string | null {
    return this.signal.aborted ? String(this.signal.reason) : null;
  }

  write(event: TraceEvent): void {
    if (event.kind === "op" && event.op.type === "invoke") this.#operations += 1;
    if (event.kind !== "send" || involvesClient(event)) return;
    if (this.#isRealTime) this.#limitSize(event);
    else this.#limitRepeats(event);
  }

  #limitSize({ at }: SendEvent): void {
    this.#messages += 1;
    const limit = Math.max(
      MAX_MESSAGES,
      this.#operations * MAX_MESSAGES_PER_OPERATION,
      (at / 1e9) * MAX_MESSAGES_PER_SECOND,
    );
    if (this.#messages > limit) this.#controller.abort(`stopped by a storm of ${this.#messages} messages`);
  }

  #limitRepeats(event: SendEvent): void {
    if (!isReply(event)) this.#requests += 1;
    if (event.at - this.#lastSentAt > this.#maxGap) this.#beginBurst();
    this.#lastSentAt = event.at;
    this.#messagesInBurst += 1;
    if (this.#messagesInBurst <= UNCOMPARED_MESSAGES) return;

    const fingerprint = fingerprintWithoutIds(event);
    const isRepeat = this.#fingerprintsInBurst.has(fingerprint);
    this.#fingerprintsInBurst.add(fingerprint);
    this.#repeats = isRepeat ? this.#repeats + 1 : 0;
    if (!isService(event.src) && !isService(event.dest)) {
      this.#repeatsBetweenNodes = isRepeat ? this.#repeatsBetweenNodes + 1 : 0;
    }
    const repeats = Math.max(this.#repeats, this.#repeatsBetweenNodes);
    if (repeats > Math.max(MIN_REPEATS, this.#countBacklogMessages())) {
      const pace = this.#maxGap === 0 ? "at one instant" : "without a pause";
      this.#controller.abort(`stopped by a storm of ${this.#messagesInBurst} messages ${pace}`);
    }
  }

  /**
   * Equal messages can be progress: after a partition, a node may forward each "add 1" that its peers have
   * missed. Returns the most messages that such a backlog can explain, with a reply to each request.
   */
  #countBacklogMessages(): number {
    const maxRequests = this.#operations * this.#nodeCount * BACKLOG_PER_OPERATION_AND_NODE;
    return 2 * Math.min(this.#requests, maxRequests);
  }

  #beginBurst(): void {
    if (this.#messagesInBurst > UNCOMPARED_MESSAGES) this.#fingerprintsInBurst.clear();
    this.#messagesInBurst = 0;
    this.#repeats = 0;
    this.#repeatsBetweenNodes = 0;
  }
}

function isReply({ body }: SendEvent): boolean {
  return isExactRecord(body) && typeof body.in_reply_to === "number";
}

function fingerprintWithoutIds({ src, dest, body }: SendEvent): string {
  const content = isExactRecord(body) ? { ...body, msg_id: null, in_reply_to: null } : body;
  return `${src} ${dest} ${printExactJson(content)}`;
}
