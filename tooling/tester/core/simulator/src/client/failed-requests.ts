/** Tracks the last failed request of each type at each node, so that the final phase can retry it. */
import type { ExactRecord } from "@gossip-glomers/trace";

/** The most recent request that timed out, or that got an error, for one node and request type. */
export interface FailedRequest {
  readonly node: string;
  /** The body without its `msg_id`. */
  readonly body: ExactRecord;
  /** Whether the node has answered a request of the same type since. */
  readonly isTypeAnsweredSince: boolean;
}

export interface RefusedRequest extends FailedRequest {
  readonly reply: ExactRecord;
}

export interface FailedRequests {
  readonly hung: readonly FailedRequest[];
  readonly refused: readonly RefusedRequest[];
}

export class FailedRequestLog {
  readonly #hung = new Map<string, FailedRequest>();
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
    const refused = this.#refused.get(key);
    if (isError) this.#refused.set(key, { node, body: request, reply, isTypeAnsweredSince: false });
    else if (refused !== undefined) this.#refused.set(key, { ...refused, isTypeAnsweredSince: true });
  }

  noteTimeout(node: string, request: ExactRecord): void {
    this.#hung.set(toKey(node, request), { node, body: request, isTypeAnsweredSince: false });
  }
}

function toKey(node: string, { type }: ExactRecord): string {
  return `${node} ${String(type)}`;
}
