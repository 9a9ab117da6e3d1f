/** Counts repeated messages in real time, and starts a `CirculationExperiment` once they exceed the limit. */

import type { Clock, Envelope } from "@gossip-glomers/simulator";
import { bodyField, isBetweenNodes } from "@gossip-glomers/trace";
import { CirculationExperiment } from "./circulation-experiment.ts";
import { printWithoutIds } from "./message-bodies.ts";

interface Rules {
  /** Whether the run has sent enough messages to start looking for repeats. */
  isComparing(): boolean;
  getMaxRepeats(): number;
  /** Whether a fault is active. A fault invalidates the experiment, because it can silence a node. */
  isFaultInForce(): boolean;
  /** Whether the network is behind with its deliveries. */
  hasBacklog(): boolean;
  onStorm(): void;
}

export class RepeatGate {
  readonly #clock: Clock;
  readonly #rules: Rules;
  /** The sender and the `msg_id` of each request that has no reply yet. */
  readonly #openRequests = new Set<string>();
  /** Records which node has received which message content, as "receiver content" strings. */
  readonly #received = new Set<string>();
  /** Numbers the distinct messages in the order of their arrival. */
  readonly #serialsByFingerprint = new Map<string, number>();
  #repeats = 0;
  #repeatsAtLastExperiment = 0;
  #experiment: CirculationExperiment | null = null;
  #serialsAtExperiment = 0;

  constructor(clock: Clock, rules: Rules) {
    this.#clock = clock;
    this.#rules = rules;
  }

  /** Whether an experiment has begun. */
  get hasHeldMessages(): boolean {
    return this.#experiment !== null || this.#repeatsAtLastExperiment > 0;
  }

  /** Calls `deliver` now, or after an experiment. */
  pass(message: Envelope, deliver: () => void): void {
    const repeat = this.#recognizeRepeat(message);
    if (repeat === null) {
      deliver();
      return;
    }
    this.#repeats += 1;
    if (this.#experiment === null && this.#isExperimentDue()) this.#beginExperiment();
    if (this.#experiment === null) {
      deliver();
      return;
    }
    const { src, dest } = message;
    const { fingerprint, serial } = repeat;
    this.#experiment.take({ src, dest, fingerprint, isRecent: serial >= this.#serialsAtExperiment, deliver });
  }

  noteFault(): void {
    this.#experiment?.abandon();
  }

  close(): void {
    this.#experiment?.cancel();
  }

  #recognizeRepeat(message: Envelope): { readonly fingerprint: string; readonly serial: number } | null {
    if (!isBetweenNodes(message) || this.#closesRequest(message) || !this.#rules.isComparing()) return null;
    const { src, dest } = message;
    const content = printWithoutIds(message);
    const fingerprint = `${src} ${dest} ${content}`;
    const serial = this.#serialsByFingerprint.get(fingerprint);
    if (serial !== undefined) return this.#received.has(`${src} ${content}`) ? { fingerprint, serial } : null;
    this.#serialsByFingerprint.set(fingerprint, this.#serialsByFingerprint.size);
    this.#received.add(`${dest} ${content}`);
    return null;
  }

  /**
   * Tracks open requests, and returns whether the message answers one of them. Answering an open request
   * cannot keep a message loop going. Answering a reply can.
   */
  #closesRequest(message: Envelope): boolean {
    const requestId = bodyField(message, "in_reply_to");
    const isReply = typeof requestId === "number";
    if (isReply && this.#openRequests.delete(`${message.dest} ${message.src} ${requestId}`)) return true;
    const id = bodyField(message, "msg_id");
    // Treat `in_reply_to: 0` as a request, because a Go node may include it in every request.
    if (typeof id === "number" && (!isReply || requestId === 0)) {
      this.#openRequests.add(`${message.src} ${message.dest} ${id}`);
    }
    return false;
  }

  /** Doubles the threshold after each experiment, to avoid disturbing nodes that gossip a lot. */
  #isExperimentDue(): boolean {
    const threshold = Math.max(this.#rules.getMaxRepeats(), 2 * this.#repeatsAtLastExperiment);
    return this.#repeats > threshold && !this.#rules.isFaultInForce();
  }

  #beginExperiment(): void {
    this.#serialsAtExperiment = this.#serialsByFingerprint.size;
    this.#experiment = new CirculationExperiment(this.#clock, this.#rules.hasBacklog, (isCirculating) => {
      this.#repeatsAtLastExperiment = this.#repeats;
      this.#experiment = null;
      if (isCirculating) this.#rules.onStorm();
    });
  }
}
