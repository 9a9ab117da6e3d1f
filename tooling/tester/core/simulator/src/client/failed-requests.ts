/** Tracks the last failed request of each type at each node, so that the final phase can retry it. */
import type { ExactRecord } from "@gossip-glomers/trace";

interface FailedRequest {
  readonly node: string;
  /** The body without its `msg_id`. */
  readonly body: ExactRecord;
}

/** The most recent request that timed out, for one node and request type. */
export interface HungRequest extends FailedRequest {
  /** Whether the node has answered a request of the same type since the timeout. */
  readonly isTypeAnsweredSince: boolean;
}

/** A request that got an error reply. That error is the node's latest reply to any request of this type. */
export interface RefusedRequest extends FailedRequest {
  readonly reply: ExactRecord;
}

export interface FailedRequests {
  readonly hung: readonly HungRequest[];
  readonly refused: readonly RefusedRequest[];
}

export class FailedRequestLog {
  readonly #hung = new Map<string, HungRequest>();
  readonly #refused = new Map<string, RefusedRequest>();

  list(): FailedRequests {
    return { hung: [...this.#hung.values()], refused: [...this.#refused.values()] };
  }

  noteReply(node: string, request: ExactRecord, reply: ExactRecord): void {
    const isError = reply.type === "error";
    if (!isError && this.#hung.size === 0 && this.#refused.size === 0) return;
    const key = toKey(node, request);
    const hung = this.#hung.get(key);
    if (hung !== undefined) this.#hung.set(key, { ...hung, isTypeAnsweredSince: true });
    if (isError) this.#refused.set(key, { node, body: request, reply });
    else this.#refused.delete(key);
  }

  noteTimeout(node: string, request: ExactRecord): void {
    this.#hung.set(toKey(node, request), { node, body: request, isTypeAnsweredSince: false });
  }
}

function toKey(node: string, { type }: ExactRecord): string {
  return `${node} ${String(type)}`;
}
