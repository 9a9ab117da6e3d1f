/** A fact that clients should have been shown, and what an explanation of that is made of. */
import type { Nanoseconds, Operation, SendEvent } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";
import type { Spread, ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import type { Cause } from "../finding/cause.ts";
import type { Step } from "../story.ts";
import type { Answer } from "./box.ts";

/** A verdict's checker hands over this contradiction: a fact, and the answers that should have had it. */
export interface Missing {
  readonly flow: ValueFlow;
  readonly fact: WrittenValue;
  /** The node that a client gave it to, and the request. */
  readonly origin: string;
  readonly request: SendEvent | undefined;
  /** The nodes whose last answers lack it. */
  readonly lacking: readonly string[];
  /** What each node answered, in order. */
  readonly answers: ReadonlyMap<string, readonly Answer[]>;
  /** When an answer of a node had it last, if one ever had. */
  readonly shownAt: (node: string) => Nanoseconds | undefined;
  /** The first answer of a node that lacks the fact though the node had it at a moment. */
  readonly answerWithout: (node: string, since: TracePosition) => Operation | undefined;
  /** All facts that are missing somewhere, and the messages that told them. */
  readonly all: readonly WrittenValue[];
  readonly spreadOf: (fact: WrittenValue) => Spread;
  /** The message that first brought the fact to each node that was told in time. */
  readonly arrivals: ReadonlyMap<string, SendEvent>;
}

/** Where the fact was dropped: in a node, on its way, or before anybody sent it. */
export type Link =
  | { readonly kind: "inside"; readonly node: string }
  | { readonly kind: "lost" | "untold"; readonly from: string; readonly to: string };

export interface Explanation extends Pick<Cause, "claims" | "advice"> {
  readonly link: Link;
  /** The message that went wrong; if there is none, it is the answer, or that nothing was sent. */
  readonly guilty?: number;
  /** Steps that say more than the claims' messages by themselves, and of what is no message: a node was killed. */
  readonly steps?: readonly Step[];
}

/** The nodes that had the fact, in the order in which they came to know it. */
export function holdersOf({ origin, arrivals }: Pick<Missing, "origin" | "arrivals">): readonly string[] {
  return [origin, ...[...arrivals.keys()].filter((node) => node !== origin)];
}

/** A fact as claims name it. */
export function namesOf({ value, key }: WrittenValue): Pick<WrittenValue, "value" | "key"> {
  return key === undefined ? { value } : { value, key };
}
