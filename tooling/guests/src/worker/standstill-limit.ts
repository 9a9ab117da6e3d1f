/**
 * Ends a run in virtual time whose nodes exchange the same messages without end, and without a pause.
 *
 * Without latency, neither a message nor its handler takes time. So two nodes that reply to each other's replies
 * stop the clock, and the run would never reach its time limit. With the least latency, they slow it to a crawl.
 * Like a storm in real time (`StormLimit`), the run is judged as far as it got, so that the report shows the
 * message that circulates.
 *
 * A *burst* is a series of messages without a pause: at one instant if there is no latency, and else at most
 * one hop apart.
 */
import { DEFAULT_HOP_MS, HARD_LATENCY_MS } from "@gossip-glomers/engine";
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

/** Comparing messages takes time, so it begins only after this many in one burst, which few runs reach. */
const UNCOMPARED_MESSAGES = 1_000;

/** An exchange counts as endless after this many consecutive repeats, unless they may be a backlog. */
const MIN_REPEATS = 4_000;

/** A backlog has about one request for each operation and node. This leaves room for retries. */
const BACKLOG_PER_OPERATION_AND_NODE = 2;

export class StandstillLimit implements TraceSink {
  readonly #controller = new AbortController();
  readonly #nodeCount: number;
  /** The longest gap within a burst. */
  readonly #maxGap: Nanoseconds;
  #operations = 0;
  /** The messages between nodes, in the whole run, that are not replies. */
  #requests = 0;
  #lastSentAt: Nanoseconds = 0;
  #messagesInBurst = 0;
  readonly #fingerprintsInBurst = new Set<string>();
  /** The number of messages since the last one that was new in this burst. */
  #repeats = 0;
  /** The same among the nodes alone. A node that stores each repeat sends its service new values all the time. */
  #repeatsBetweenNodes = 0;

  constructor(nodeCount: number, latencyMs: number) {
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

/** Returns the part of a run's configuration from which the engine learns that the run was cut short. */
export function markStopped(stopReason: string | null): { readonly signal?: AbortSignal } {
  return stopReason === null ? {} : { signal: AbortSignal.abort(stopReason) };
}

function isReply({ body }: SendEvent): boolean {
  return isExactRecord(body) && typeof body.in_reply_to === "number";
}

function fingerprintWithoutIds({ src, dest, body }: SendEvent): string {
  const content = isExactRecord(body) ? { ...body, msg_id: null, in_reply_to: null } : body;
  return `${src} ${dest} ${printExactJson(content)}`;
}
