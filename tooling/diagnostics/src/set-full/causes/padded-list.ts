/**
 * Recognises a node that creates a list at its final length, and then appends the values. In Go that is
 * `make([]int, n)` in place of `make([]int, 0, n)`. The filler is the zero value of the list's type.
 *
 *     n0 → c1   read_ok   messages [0, 0, 0, 7, 8, 9]
 *     n0 → c1   read_ok   messages [null, null, null, 7, 8, 9]
 *
 * The mistake affects every read, so the first half of each of the node's reads must be the filler. Some read
 * must also end in another value: a list of nothing but the filler has other causes.
 */
import { groupBy, type Run, type SetRead } from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { historyValue, phrase } from "../../wording/phrase.ts";

const ZERO_VALUES: readonly Datum[] = [0, null, ""];

/** `[0, 0]` may as well be one value that was stored twice. */
const MIN_LIST_LENGTH = 4;

/**
 * @param filler a value that `node` should not have returned
 * @param allReads the reads of all nodes
 */
export function explainPaddedList(
  run: Run,
  node: string,
  filler: Datum,
  allReads: readonly SetRead[],
): Cause | undefined {
  if (!ZERO_VALUES.includes(filler)) return undefined;
  const readsByNode = groupBy(allReads, ({ completion }) => run.operationEvents.get(completion.index)?.node);
  const nodes: string[] = [];
  for (const [reader, reads] of readsByNode) {
    if (reader !== undefined && arePadded(reads, filler)) nodes.push(reader);
  }
  if (!nodes.includes(node)) return undefined;
  const claim: Claim = { kind: "reads-padded", nodes, filler: historyValue(filler) };
  return cause(claim, phrase("advice-list-created-with-length"));
}

function arePadded(reads: readonly SetRead[], filler: Datum): boolean {
  const isLongAndEndsInValue = ({ values }: SetRead) =>
    values.length >= MIN_LIST_LENGTH && values.at(-1) !== filler;
  const isFirstHalfFiller = ({ values }: SetRead) =>
    values.length % 2 === 0 && values.slice(0, values.length / 2).every((value) => value === filler);
  return reads.some(isLongAndEndsInValue) && reads.every(isFirstHalfFiller);
}
