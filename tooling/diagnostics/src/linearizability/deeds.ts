/** What nodes did to registers: each operation of a client with the node that really did it, and when. */

import {
  effectOf,
  exchangeOf,
  lazily,
  pairCalls,
  perRun,
  type RegisterOp,
  type Run,
} from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactJson,
  isExactRecord,
  isVector,
  Keyword,
  type Operation,
  type SendEvent,
} from "@gossip-glomers/history";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { Journal, type TracePosition } from "../evidence/journal.ts";

export interface Deed extends RegisterOp {
  readonly f: string;
  readonly key: Datum;
  /** What a write or a cas was to put there, done or not; null for a read. */
  readonly wish: Datum;
  readonly outcome: Operation["type"];
  readonly invocation: Operation;
  /** The completion, or the invocation of what has none. */
  readonly end: Operation;
  /** The node that did it, or the client's process where no trace tells. */
  readonly node: string;
  /** Null if no trace tells. */
  readonly handling: Handling | null;
  /** When that node was asked, and when it answered. */
  readonly asked: TracePosition;
  readonly done: TracePosition;
  readonly request: SendEvent | undefined;
  readonly reply: SendEvent | undefined;
}

/** Every operation of a run, in the order in which clients began them. */
export const deedsIn: (run: Run) => readonly Deed[] = perRun((run) => {
  const places = new Map<number, TracePosition>();
  run.events.forEach((event, place) => {
    if (event.kind === "op") places.set(event.op.index, place);
  });
  const momentOf = ({ index }: Operation): TracePosition => places.get(index) ?? index;
  return pairCalls(run.history).map(({ invocation, completion }): Deed => {
    const outcome = completion?.type ?? "info";
    const end = completion ?? invocation;
    const { f, value } = outcome === "ok" ? end : invocation;
    const [key = null, content = null] = isVector(value) ? value : [];
    const wish = f === "cas" && isVector(content) ? (content[1] ?? null) : f === "read" ? null : content;
    const [invokedAt, completedAt] = [
      momentOf(invocation),
      outcome === "ok" ? momentOf(end) : Number.POSITIVE_INFINITY,
    ];
    // To find out who passed what on takes time, and most operations are never asked about.
    const handling = lazily(() => findHandling(run, end));
    const { node } = run.operationEvents.get(end.index) ?? {};
    return {
      ...{ f, key, wish, outcome, invocation, end, invokedAt, completedAt },
      ...(effectOf(f, content) ?? { expected: undefined, written: undefined }),
      ...exchangeOf(run, end.index),
      get handling() {
        return handling();
      },
      get node() {
        return handling()?.node ?? node ?? `process ${invocation.process}`;
      },
      get asked() {
        const handled = handling();
        return handled === null ? invokedAt : Journal.of(run).arrivalPosition(handled.request);
      },
      get done() {
        return handling()?.handlerReplyPosition ?? completedAt;
      },
    };
  });
});

/** The name of the error with which an operation failed, as `precondition-failed`. */
export function refusalOf({ end, outcome }: Deed): string {
  const [kind] = outcome === "fail" && isVector(end.error) ? end.error : [];
  return kind instanceof Keyword ? kind.name : "";
}

/** What a service has for a key, which may be one field of a value for all keys. */
export function held(value: ExactJson | undefined, key: Datum): ExactJson {
  return (isExactRecord(value) ? value[String(key)] : value) ?? null;
}

/** The requests of clients by which a test finds the operations. */
export function idsOf(...deeds: readonly Deed[]): { readonly messages: readonly number[] } {
  return { messages: deeds.flatMap(({ request }) => request?.id ?? []) };
}
