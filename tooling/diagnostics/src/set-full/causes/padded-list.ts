/**
 * Recognises a node that creates a list at its final length, and then appends the values. In Go that is
 * `make([]int, n)` in place of `make([]int, 0, n)`.
 *
 *     n0 → c1   read_ok   messages [0, 0, 0, 7, 8, 9]
 *
 * The mistake affects every read, so the first half of each of the node's reads must be zeros. Some read must
 * also end in another number: a list of nothing but zeros has other causes.
 */
import type { Run, SetRead } from "@gossip-glomers/checkers";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";

/** `[0, 0]` may as well be one value that was stored twice. */
const MIN_LIST_LENGTH = 4;

/** @param allReads the reads of all nodes */
export function explainPaddedList(run: Run, node: string, allReads: readonly SetRead[]): Cause | undefined {
  const reads = allReads.filter(({ completion }) => run.operationEvents.get(completion.index)?.node === node);
  if (!reads.some(isLongAndEndsInValue) || !reads.every(isFirstHalfZeros)) return undefined;
  return cause({ kind: "reads-padded-with-zeros", node }, phrase("advice-list-created-with-length"));
}

function isLongAndEndsInValue({ values }: SetRead): boolean {
  return values.length >= MIN_LIST_LENGTH && values.at(-1) !== 0;
}

function isFirstHalfZeros({ values }: SetRead): boolean {
  return values.length % 2 === 0 && values.slice(0, values.length / 2).every((value) => value === 0);
}
