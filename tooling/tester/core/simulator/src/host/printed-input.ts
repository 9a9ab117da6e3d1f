/**
 * Detects a node that prints its input to stdout, usually as a debugging aid. Such a line is a valid message, so
 * the network would deliver it to the node again, and the node would print it again, without end.
 *
 * Maelstrom does not require `src` to be the sender, so a correct node may postpone a client's request by sending
 * it to itself. But it has no reason to do that with `init`, or with a request that it has answered.
 */
import { isClient, isExactRecord } from "@gossip-glomers/trace";
import type { OutgoingMessage } from "../network/message.ts";

export class PrintedInputDetector {
  readonly #node: string;
  /** The clients' requests that the node has sent to itself, by client and `msg_id`. */
  readonly #requests = new Map<string, "postponed" | "answered">();
  #printsInput = false;

  constructor(node: string) {
    this.#node = node;
  }

  /** Call this with each message that the node sends. Returns true if the message must not be delivered. */
  detect({ src, dest, body }: OutgoingMessage): boolean {
    if (!isExactRecord(body)) return false;
    if (dest !== this.#node || src === this.#node) {
      if (this.#requests.size > 0) this.#noteReply(`${dest} ${body.in_reply_to}`);
      return false;
    }
    if (this.#printsInput || !isClient(src)) return this.#printsInput;
    const key = `${src} ${body.msg_id}`;
    this.#printsInput = body.type === "init" || this.#requests.get(key) === "answered";
    this.#requests.set(key, "postponed");
    return this.#printsInput;
  }

  #noteReply(key: string): void {
    if (this.#requests.has(key)) this.#requests.set(key, "answered");
  }
}
