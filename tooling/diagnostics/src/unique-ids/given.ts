/** Ids as they were given out, and one that was given twice. */

import { lazily, type Run } from "@gossip-glomers/checkers";
import { type Datum, isVector, type Nanoseconds, type Operation, printEdn } from "@gossip-glomers/history";
import type { Cause } from "../finding/cause.ts";

export interface Given {
  /** Empty if there is no trace. */
  readonly node: string;
  readonly id: Datum;
  readonly text: string;
  /** The number that the id is, or the last in it but for the node's name: `id-17`, `17-n0`, `[n0, 17]`. */
  readonly number: number;
  readonly numbers: () => readonly number[];
  /** When the client asked for it. */
  readonly asked: Nanoseconds;
  /** When the answer went out: the client may have heard it much later. */
  readonly time: Nanoseconds;
}

export interface Duplicate {
  readonly run: Run;
  readonly first: Given;
  readonly second: Given;
  /** All ids of the run, in order, and those of the two nodes. */
  readonly all: readonly Given[];
  readonly ones: readonly Given[];
  readonly others: readonly Given[];
  /** For each id that was given out again, who gave it each time. */
  readonly givers: readonly (readonly string[])[];
  /** Whether one node gave it out twice. */
  readonly isOne: boolean;
}

/** A reason why an id was given twice, if it is so. */
export type Why = (duplicate: Duplicate) => Cause | false | undefined;

export function givenBy({ operationEvents, messages }: Run, { index, value: id, time }: Operation): Given {
  const { node = "", request = -1, reply: answer = -1 } = operationEvents.get(index) ?? {};
  const text = typeof id === "string" ? id : printEdn(id);
  const asked = messages.get(request)?.at ?? 0;
  // `Date.now().toString(36)` has letters, too.
  const numbers = lazily(() => [
    ...text.split(/[^0-9a-z]+/i).map((part) => Number.parseInt(part, 36)),
    ...(text.match(/\d+/g) ?? []).map(Number),
  ]);
  return {
    node,
    id,
    text,
    number: numberIn(id, node),
    numbers,
    asked,
    time: messages.get(answer)?.at ?? time,
  };
}

function numberIn(id: Datum, node: string): number {
  if (isVector(id)) return numberIn(id.at(-1) ?? null, node);
  const digits = typeof id === "string" ? /\d+(?=\D*$)/.exec(id.replace(node, ""))?.[0] : undefined;
  return typeof id === "number" ? id : Number(digits ?? Number.NaN);
}
