/**
 * Requests that a node passes on to the one that does the work: a leader, a primary, the owner of a key.
 *
 * A message passes a request on if all that the client asked for is in it, and if its sender tells nobody else and answers only
 * after the receiver has. A node that copies its writes to a single backup looks the same. What tells the two apart is a read:
 * the leader's answer has the value that the client is told, and a backup's has none.
 */

import { getOrAdd, lazily, type Run } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  isClient,
  isExactList,
  isExactRecord,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { isService, type Journal } from "./journal.ts";
import { containsError, fingerprintMessage, mentions } from "./message-body.ts";

export interface Forward {
  /** Of a request that was sent more than once, the one that was answered last, and the first of them. */
  readonly request: SendEvent;
  readonly firstAttempt: SendEvent;
  /** Null if the receiver answered the client itself. */
  readonly reply: SendEvent | null;
}

/** Longer chains are not followed. */
const MOST_FORWARDS = 3;

/** With so many more on one side than on the other, the rest is not looked at. */
const ENOUGH_PROOFS = 100;

/** Chance may put the value of a read into the answer of a backup, but not into so many more than not. */
const PROOFS_FOR_EACH_DOUBT = 5;

interface Followed extends Forward {
  /** Above 0 if the reply had what the client was told, below 0 if it had not. */
  readonly weight: number;
}

/** Who asked whom, and when. */
type Questions = Pick<Journal, "arrivalPosition" | "sendPosition" | "sentBetween" | "requestOf" | "replyTo">;

export class Forwards {
  readonly #journal: Questions;
  /** The requests of clients that were answered, by their ids. */
  readonly #answered = new Map<number, { readonly asked: SendEvent; readonly answer: SendEvent }>();
  readonly #chains = new Map<number, readonly Followed[]>();
  readonly #values = new Map<SendEvent, readonly string[]>();
  readonly #proven = new Map<string, boolean>();

  constructor(run: Run, journal: Questions) {
    this.#journal = journal;
    for (const { op, request, reply } of run.operationEvents.values()) {
      const [asked, answer] = [run.messages.get(request ?? -1), run.messages.get(reply ?? -1)];
      if (op.type === "invoke" || asked === undefined || answer === undefined) continue;
      this.#answered.set(asked.id, { asked, answer });
    }
  }

  /** How a client's request was passed on, in order; none if the node that was asked did the work. */
  chainFor({ id }: SendEvent): readonly Forward[] {
    const chain = this.#chainOf(id);
    // In most runs nobody passes anything on, and proofs are dear.
    if (chain.length === 0) return chain;
    const doubtful = chain.findIndex(({ request, reply }) => reply !== null && !this.#isProven(request.dest));
    return doubtful < 0 ? chain : chain.slice(0, doubtful);
  }

  /** Whether the answers of a node had what clients were told, by far more often than not. */
  #isProven(node: string): boolean {
    return getOrAdd(this.#proven, node, () => {
      let proofs = 0;
      for (const id of this.#answered.keys()) {
        for (const { request, weight } of this.#chainOf(id)) if (request.dest === node) proofs += weight;
        if (Math.abs(proofs) >= ENOUGH_PROOFS) break;
      }
      return proofs > 0;
    });
  }

  #chainOf(id: number): readonly Followed[] {
    return getOrAdd(this.#chains, id, () => {
      const request = this.#answered.get(id);
      return request === undefined ? [] : this.#follow(request.asked, request.answer);
    });
  }

  #follow(asked: SendEvent, answer: SendEvent): readonly Followed[] {
    // Most nodes have sent nobody else anything by then.
    const wanted = lazily(() => partsOf(asked.body));
    const told = lazily(() => partsOf(answer.body, true).filter((part) => !wanted().includes(part)));
    const chain: Followed[] = [];
    for (let request = asked, until = answer; chain.length < MOST_FORWARDS; ) {
      const sent = this.#passedOn(request, until, wanted);
      const [first] = sent;
      // What comes back is another client's request for the same.
      if (first === undefined || chain.some(({ request: { src } }) => src === first.dest)) break;
      if (until === answer && answer.src !== request.dest) {
        // To reply directly, the receiver must be told the client. Other messages have the same numbers by chance.
        const [forward = first] = this.#ownOf(sent.filter((message) => mentions(message, asked.src)));
        if (answer.src === first.dest)
          chain.push({ request: forward, firstAttempt: forward, reply: null, weight: 0 });
        break;
      }
      const next = this.#lastAnswered(this.#ownOf(sent), until, told());
      if (next === null) break;
      chain.push(next);
      [request, until] = [next.request, next.reply];
    }
    return chain;
  }

  /** The messages by which a node may have passed on what it was asked, before it answered; none if they go to several. */
  #passedOn(request: SendEvent, answer: SendEvent, wanted: () => readonly string[]): readonly SendEvent[] {
    const [from, to] = [this.#journal.arrivalPosition(request), this.#journal.sendPosition(answer)];
    const sent = this.#journal.sentBetween(request.dest, from, to).filter((message) => {
      const { dest } = message;
      if (isClient(dest) || isService(dest)) return false;
      if (this.#journal.requestOf(message) !== undefined) return false;
      return this.#hasParts(message, wanted());
    });
    return sent.some(({ dest }) => dest !== sent[0]?.dest) ? [] : sent;
  }

  /** The one whose answer says what the client was told; of a request that was sent again, the last. */
  #lastAnswered(sent: readonly SendEvent[], until: SendEvent, told: readonly string[]) {
    const answered = sent.toReversed().flatMap((request) => {
      const reply = this.#journal.replyTo(request);
      if (reply === undefined || this.#journal.arrivalPosition(reply) > this.#journal.sendPosition(until))
        return [];
      if (containsError(reply.body) !== containsError(until.body)) return [];
      return [{ request, reply, isProof: this.#hasParts(reply, told) }];
    });
    const best = answered.find(({ isProof }) => isProof) ?? answered[0];
    if (best === undefined) return null;
    const { request, reply, isProof } = best;
    const weight = told.length === 0 ? 0 : isProof ? 1 : -PROOFS_FOR_EACH_DOUBT;
    const first =
      sent.find((message) => fingerprintMessage(message) === fingerprintMessage(request)) ?? request;
    return { request, firstAttempt: first, reply, weight };
  }

  /** Those that say no more than they must: `cas 3 to 4` has the 3 of `write 3`, and is another client's. */
  #ownOf(sent: readonly SendEvent[]): readonly SendEvent[] {
    const sizes = sent.map((message) => this.#valuesOf(message).length);
    const least = Math.min(...sizes);
    return sent.filter((_, place) => sizes[place] === least);
  }

  /** Whether all of it is in a message; to write 0 to key 0 takes two of them. */
  #hasParts(message: SendEvent, wanted: readonly string[]): boolean {
    const values = this.#valuesOf(message);
    if (!wanted.every((part) => values.includes(part))) return false;
    const left = [...values];
    return wanted.every((part) => left.includes(part) && left.splice(left.indexOf(part), 1));
  }

  #valuesOf(message: SendEvent): readonly string[] {
    return getOrAdd(this.#values, message, () => valuesIn(message.body));
  }
}

/**
 * What a body says beside its type and its number: each field, and of a list each item.
 *
 * @param isAnswer then of `{"offsets":{"9":3}}` the 3, as whoever is asked for one key need not name it
 */
function partsOf(body: ExactJson, isAnswer = false): readonly string[] {
  if (!isExactRecord(body)) return [];
  return Object.entries(body).flatMap(([name, part]) => {
    if (/^(type|msg_id|in_reply_to|text)$/.test(name) || part === undefined) return [];
    if (isAnswer && isExactRecord(part))
      return Object.values(part).flatMap((inner) => (inner === undefined ? [] : printExactJson(inner)));
    return isExactList(part) ? part.map(printExactJson) : [printExactJson(part)];
  });
}

/** All values in a body, however deep. */
function valuesIn(part: ExactJson, values: string[] = []): readonly string[] {
  values.push(printExactJson(part));
  for (const inner of isExactList(part) ? part : isExactRecord(part) ? Object.values(part) : [])
    if (inner !== undefined) valuesIn(inner, values);
  return values;
}
