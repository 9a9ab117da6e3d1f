/**
 * Recognises the *polls* in a burst of messages. A poll is a request whose sender waits for the reply, as in
 * a spin lock on lin-kv. Repeated polls are not a storm, because they stop once another node acts, for
 * example by releasing the lock.
 *
 * We consider the polling futile if a client times out during the burst. We ignore timeouts that overlap
 * a fault, because the fault may have blocked the lock holder or whichever node must act.
 */
import {
  bodyField,
  classifyNemesisOperation,
  NEMESIS_OPERATIONS,
  type Operation,
  type OperationEvent,
  type SendEvent,
} from "@gossip-glomers/trace";

/**
 * If more requests than this are in flight, we assume that the senders do not wait for replies, and so are
 * not polling.
 */
const MAX_OPEN_POLLS = 1_000;

export class Polls {
  /** The sender and the `msg_id` of each poll that has no reply yet. */
  readonly #open = new Set<string>();
  /**
   * The requests that each node has received, stored as receiver and content. If a node later sends the same
   * content, we treat that message as forwarded rather than as a poll, unless a reply triggered it.
   */
  readonly #received = new Set<string>();
  /** For each active fault, the name of the nemesis operation that will stop it. */
  readonly #awaitedStops = new Set<string>();
  /** The client processes whose pending operation has not overlapped a fault. */
  readonly #undisturbed = new Set<Operation["process"]>();
  #areFutile = false;

  get areFutile(): boolean {
    return this.#areFutile;
  }

  get isFaultInForce(): boolean {
    return this.#awaitedStops.size > 0;
  }

  beginBurst(): void {
    this.#areFutile = false;
    if (this.#received.size === 0) return;
    this.#open.clear();
    this.#received.clear();
  }

  noteOperation({ op, request, reply }: OperationEvent): void {
    if (op.process === "nemesis") {
      this.#noteFault(op.f);
    } else if (op.type === "invoke") {
      if (!this.isFaultInForce) this.#undisturbed.add(op.process);
    } else if (this.#undisturbed.delete(op.process) && request !== undefined && reply === undefined) {
      this.#areFutile = true;
    }
  }

  /**
   * Returns whether the message is a poll, or the reply to one.
   * @param content - the body without its ids
   * @param isRetry - whether the reply to the sender's previous request triggered the message
   */
  noteMessage(message: SendEvent, content: string, isRetry: boolean): boolean {
    const { src, dest } = message;
    const requestId = bodyField(message, "in_reply_to");
    if (typeof requestId === "number") return this.#open.delete(`${dest} ${requestId}`);
    this.#received.add(`${dest} ${content}`);
    const id = bodyField(message, "msg_id");
    const isForwarded = !isRetry && this.#received.has(`${src} ${content}`);
    if (typeof id !== "number" || isForwarded) return false;
    if (this.#open.size >= MAX_OPEN_POLLS) return false;
    this.#open.add(`${src} ${id}`);
    return true;
  }

  #noteFault(f: string): void {
    const known = classifyNemesisOperation(f);
    if (known?.phase !== "start") {
      this.#awaitedStops.delete(f);
      return;
    }
    this.#awaitedStops.add(NEMESIS_OPERATIONS[known.kind].stop);
    this.#undisturbed.clear();
  }
}
