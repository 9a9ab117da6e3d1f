/** Keeps the last request of each type that has timed out at each node, so that the final phase can ask again. */
import type { ExactRecord } from "@gossip-glomers/history";

export interface HungRequest {
  readonly node: string;
  /** The body without its `msg_id`. */
  readonly body: ExactRecord;
  /** Whether the node has answered a request of the same type since the timeout. */
  readonly isTypeAnsweredSince: boolean;
}

export class HungRequests {
  readonly #requests = new Map<string, HungRequest>();

  list(): readonly HungRequest[] {
    return [...this.#requests.values()];
  }

  noteReply(node: string, request: ExactRecord): void {
    if (this.#requests.size === 0) return;
    const key = toKey(node, request);
    const hung = this.#requests.get(key);
    if (hung !== undefined) this.#requests.set(key, { ...hung, isTypeAnsweredSince: true });
  }

  noteTimeout(node: string, request: ExactRecord): void {
    this.#requests.set(toKey(node, request), { node, body: request, isTypeAnsweredSince: false });
  }
}

function toKey(node: string, { type }: ExactRecord): string {
  return `${node} ${String(type)}`;
}
