/**
 * The messages of a run by who sent them and whom they reached, and which of them answers which.
 *
 * Many things happen at one time, above all in virtual time. So a moment is a place in the trace: of a message that came in the
 * same instant as an answer went out, only their places tell which was first.
 */

import { bodyField, countBefore, getOrAdd, lazily, perRun, type Run } from "@gossip-glomers/checkers";
import { isClient, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { matchRepliesByCorrelationId } from "./correlation-ids.ts";

export type TracePosition = number;

/** A message when it arrived. One that the network delivered twice arrived twice. */
export interface Delivery {
  readonly message: SendEvent;
  readonly position: TracePosition;
}

/** Messages by their sender and receiver, and their msg_id. */
type Numbered = Map<string, Map<number, SendEvent>>;

export class Journal {
  /** Looks through a trace once, however often it is asked for. */
  static readonly of: (run: Run) => Journal = perRun((run) => new Journal(run));

  readonly #run: Run;
  /** By the ids of messages, which count from 0. */
  readonly #sent: TracePosition[] = [];
  readonly #arrived: TracePosition[] = [];
  readonly #from = new Map<string, SendEvent[]>();
  readonly #to = new Map<string, Delivery[]>();
  /** By the ids of replies. A node that was restarted uses its msg_ids again, so a reply means the last request before it. */
  readonly #requests: (SendEvent | undefined)[] = [];
  /** What answered a request first: it may arrive twice, and be answered as often. */
  readonly #replies = new Map<SendEvent, SendEvent>();
  /** What nodes answered each other by numbers of their own, both ways round. */
  readonly #ownNumbers = lazily(() => {
    // What got a reply by its msg_id is a question: `{"type":"cas","key":0}` is no answer to `{"type":"backup","key":0}`.
    const isOpen = (message: SendEvent) => isBetweenNodes(message) && !this.#replies.has(message);
    const between = [...this.#run.messages.values()].filter(isOpen);
    const answers = matchRepliesByCorrelationId(
      between,
      (asked, answer) => this.arrivalPosition(asked) < this.sendPosition(answer),
    );
    return { answers, answered: new Map([...answers].map(([answer, asked]) => [asked, answer])) };
  });

  private constructor(run: Run) {
    this.#run = run;
    const numbered: Numbered = new Map();
    run.events.forEach((event, at) => {
      if (event.kind === "send") this.#send(event, at, numbered);
      const message = event.kind === "recv" ? run.messages.get(event.id) : undefined;
      if (message === undefined) return;
      this.#arrived[message.id] ??= at;
      getOrAdd(this.#to, message.dest, (): Delivery[] => []).push({ message, position: at });
    });
  }

  #send(message: SendEvent, at: TracePosition, numbered: Numbered): void {
    const { id, src, dest } = message;
    this.#sent[id] = at;
    getOrAdd(this.#from, src, (): SendEvent[] => []).push(message);
    const [own, answered] = [bodyField(message, "msg_id"), bodyField(message, "in_reply_to")];
    if (typeof own === "number") getOrAdd(numbered, `${src} ${dest}`, () => new Map()).set(own, message);
    // Some nodes write `in_reply_to` as text, which says what they mean but is no reply.
    const number = typeof answered === "string" && answered !== "" ? Number(answered) : answered;
    const request = typeof number === "number" ? numbered.get(`${dest} ${src}`)?.get(number) : undefined;
    this.#requests[id] = request;
    if (request && number === answered && !this.#replies.has(request)) this.#replies.set(request, message);
  }

  sendPosition({ id }: SendEvent): TracePosition {
    return this.#sent[id] ?? 0;
  }

  /** When it arrived first; infinity if it never did. */
  arrivalPosition({ id }: Pick<SendEvent, "id">): TracePosition {
    return this.#arrived[id] ?? Number.POSITIVE_INFINITY;
  }

  timeAt(moment: TracePosition): Nanoseconds {
    return this.#run.events[moment]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** The first moment of a time. */
  positionAt(time: Nanoseconds): TracePosition {
    return countBefore(this.#run.events, ({ at }) => at, time);
  }

  /** What reached somebody, in the order in which it did. */
  deliveriesTo(receiver: string): readonly Delivery[] {
    return this.#to.get(receiver) ?? [];
  }

  /** What somebody sent, in order, lost or not. */
  sentBy(sender: string): readonly SendEvent[] {
    return this.#from.get(sender) ?? [];
  }

  /** What somebody sent between two moments. */
  sentBetween(sender: string, from: TracePosition, to: TracePosition): readonly SendEvent[] {
    const sent = this.sentBy(sender);
    const before = (moment: TracePosition) =>
      countBefore(sent, (message) => this.sendPosition(message), moment);
    return sent.slice(before(from), before(to + 1));
  }

  /** What somebody sent within a time. */
  sentDuring(sender: string, from: Nanoseconds, to: Nanoseconds): readonly SendEvent[] {
    return this.sentBetween(sender, this.positionAt(from), this.positionAt(to + 1) - 1);
  }

  /** What one node sent another one. */
  sentOnLink(sender: string, receiver: string): readonly SendEvent[] {
    return this.sentBy(sender).filter(({ dest }) => dest === receiver);
  }

  replyTo(request: SendEvent): SendEvent | undefined {
    return this.#replies.get(request) ?? this.#ownNumbers().answered.get(request);
  }

  /** What a message answers, if it says so. */
  requestOf(reply: SendEvent): SendEvent | undefined {
    return this.#requests[reply.id] ?? this.#ownNumbers().answers.get(reply);
  }
}

export function isBetweenNodes({ src, dest }: SendEvent): boolean {
  return !(isClient(src) || isClient(dest) || isService(src) || isService(dest));
}

/** Maelstrom's services that keep values. Only the first of them never answers with an old one. */
export function isService(address: string): boolean {
  return address === "lin-kv" || address === "seq-kv" || address === "lww-kv";
}
