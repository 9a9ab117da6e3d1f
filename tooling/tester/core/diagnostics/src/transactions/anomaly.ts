/** Defines a transaction anomaly as the history shows it, before we search for its cause. */

import type { Cycle, MicroOperation, MissedWrite, Transaction } from "@gossip-glomers/checkers";
import type { HeadlinePhrase } from "../wording/headline.ts";
import type { Phenomenon } from "../wording/phenomena.ts";
import type { Advice } from "../wording/phrase.ts";

export interface Anomaly {
  /** Null if the literature has no name for it. */
  readonly phenomenon: Phenomenon | null;
  readonly headline: HeadlinePhrase;
  /** Set for a cycle that can only be described by its dependencies. */
  readonly isUnnamed?: boolean;
  /** The rule of the protocol that a reply breaks. */
  readonly advice?: Advice;
  /** The transaction whose reply the diagram marks as wrong. */
  readonly wrongTxn: Transaction;
  /** The other transactions that the diagram shows. */
  readonly others: readonly Transaction[];
  /** The diagram shows only the keys of these micro-operations. */
  readonly microOps: readonly MicroOperation[];
  /** The writes that reads failed to see. The search for a cause starts from these, in this order. */
  readonly missedWrites?: readonly Miss[];
  /** The dependencies to list below the diagram. */
  readonly cycle?: Cycle;
}

/**
 * A read that did not see a write. The fields are named for the anti-dependency `reader -rw-> writer`:
 *
 *     from, fromStep    the reader, and its read
 *     to, toStep        the writer, and the write that was missed
 */
export interface Miss extends MissedWrite {
  /** Set if the reader saw only some of the writer's writes. Holds one of the visible writes. */
  readonly seenWrite?: MicroOperation;
}
