/**
 * Decides which incoming message caused a node's request, for hop-counter.ts.
 *
 * That is easy if the node has just received a single message. But several messages may arrive at the same
 * instant, and the node may read them all before it sends anything. We then compare the new request's fields
 * with those of the incoming messages, to tell a forwarded request from a retry.
 */
import {
  bodyField,
  flattenFields,
  isClient,
  isExactRecord,
  type Nanoseconds,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

export interface Hop {
  readonly request: SendEvent;
  /** The hop that caused this one, if the trace leaves no doubt. */
  readonly previous?: Hop;
  /** The number of hops so far, including this one. A client's request has none. */
  readonly count: number;
}

/** A delivered message: either a request to handle, or the reply to the receiver's own request. */
export type Input = { readonly received: Hop } | { readonly answered: Hop; readonly reply?: SendEvent };

/** The messages that reach a node at the same instant, before the node sends anything. */
export class InputBatch {
  readonly at: Nanoseconds;
  /** For each type, the received request with the fewest hops. */
  readonly shortestByType: Map<string, Hop> = new Map();
  /** Whether the node has sent a message, so that later deliveries belong to a new batch. */
  isClosed = false;

  /** The requests that the node received. */
  readonly #received: SendEvent[] = [];
  /** The node's own requests whose replies it received. */
  readonly #answered: SendEvent[] = [];
  /** The receiver and type of each answered request that the node has not sent again since. */
  readonly #retryableCalls = new Set<string>();
  /** The receiver and type of each answered request whose reply contained data, and so may be a poll. */
  readonly #callsWithData = new Set<string>();
  #fewestAnsweredHops = Number.POSITIVE_INFINITY;
  /** These two cache the fields of `#received` and `#answered`. They are filled once the batch is closed. */
  #receivedFields: ReadonlySet<string> | undefined;
  #answeredFields: ReadonlySet<string> | undefined;

  constructor(at: Nanoseconds) {
    this.at = at;
  }

  get size(): number {
    return this.#received.length + this.#answered.length;
  }

  add(input: Input): void {
    if ("answered" in input) {
      this.#answered.push(input.answered.request);
      this.#retryableCalls.add(nameCall(input.answered.request));
      if (input.reply !== undefined && addsField(input.reply, input.answered.request))
        this.#callsWithData.add(nameCall(input.answered.request));
      this.#fewestAnsweredHops = Math.min(this.#fewestAnsweredHops, input.answered.count);
      return;
    }
    const hop = input.received;
    const type = typeOf(hop.request);
    this.#received.push(hop.request);
    if (hop.count < this.shortestByType.getOrInsertComputed(type, () => hop).count)
      this.shortestByType.set(type, hop);
  }

  listClientValues(): ReadonlySet<string> {
    const requests = this.#received.filter(({ src }) => isClient(src));
    return new Set(requests.flatMap((request) => Array.from(flattenFields([request]), ([, value]) => value)));
  }

  /** Whether the batch contains the reply to a request like this one. Each reply explains one request. */
  takeReplyTo(request: SendEvent): boolean {
    return this.#retryableCalls.delete(nameCall(request));
  }

  /**
   * Checks whether `request` forwards one of this batch's requests, and if so returns the new hop. Returns
   * undefined if the batch mixes request types, because the cause is then ambiguous.
   *
   * @param constants - the fields that all requests of this type share, which are no evidence of forwarding
   */
  findNextHop(request: SendEvent, constants: ReadonlySet<string>): Hop | undefined {
    const previous = this.shortestByType.get(typeOf(request));
    if (previous === undefined || this.shortestByType.size > 1) return undefined;
    if (this.size === 1) return { request, previous, count: previous.count + 1 };

    this.#receivedFields ??= new Set(this.#received.flatMap((message) => listFields(message)));
    this.#answeredFields ??= new Set(this.#answered.flatMap((message) => listFields(message)));
    const copied = listFields(request).filter((field) => this.#receivedFields?.has(field));
    if (copied.length === 0) return undefined;
    // Treat the request as the next poll if only constant fields match.
    const isPoll = this.#retryableCalls.has(nameCall(request)) && this.#callsWithData.has(nameCall(request));
    if (isPoll && copied.every((field) => constants.has(field))) return undefined;
    // Do not count an extra hop for a possible retry. For example, n0 and n1 poll each other's locks. In one
    // batch, n0 receives both a poll and a refusal from n1. Its next poll is a retry, but looks like
    // forwarding.
    const mayBeRetry = copied.every((field) => this.#answeredFields?.has(field));
    const count = previous.count + 1;
    return { request, count: mayBeRetry ? Math.min(count, this.#fewestAnsweredHops) : count };
  }
}

function nameCall(request: SendEvent): string {
  return `${request.dest} ${typeOf(request)}`;
}

/** Returns each field as a "path value" string, omitting the fields that have one of `skippedValues`. */
export function listFields(message: SendEvent, skippedValues?: ReadonlySet<string>): string[] {
  const fields = [...flattenFields([message])].filter(([, value]) => !skippedValues?.has(value));
  return fields.map(([path, value]) => `${path} ${value}`);
}

/** Whether a reply has a field that its request lacks, so that it is more than an acknowledgement. */
function addsField({ body: reply }: SendEvent, request: SendEvent): boolean {
  const names = isExactRecord(reply) ? Object.keys(reply) : [];
  return names.some((name) => name !== "in_reply_to" && bodyField(request, name) === undefined);
}
