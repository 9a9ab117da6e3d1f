/**
 * Recognises a node that stores the indexes of a received list in place of its elements. Loops such as Go's
 * `for x := range list` and JavaScript's `for (x in list)` invite this mistake.
 *
 *     n0 → n1   gossip    values [7, 8, 9]
 *     n1 → c2   read_ok   messages [0, 1, 2]
 *
 * The read must have every number from 0 to n - 1, and a peer must have sent the node a list of exactly n
 * elements before. That list must lack the unexpected number, which could otherwise be one of its elements.
 */
import { type Run, type SetRead, typeOf } from "@gossip-glomers/checkers";
import { type Datum, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../../evidence/journal.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";

/** The length of a shorter list may match by chance. */
const MIN_LIST_LENGTH = 3;

/**
 * @param reply the message that answered the read
 * @param invented a value in the read that no client had added
 */
export function explainIndexesAsValues(
  run: Run,
  read: SetRead,
  reply: SendEvent,
  invented: Datum,
): Cause | undefined {
  const length = countConsecutiveFromZero(read.values);
  const isIndex = typeof invented === "number" && invented >= 0 && invented < length;
  if (!isIndex || length < MIN_LIST_LENGTH) return undefined;

  const journal = Journal.of(run);
  const node = reply.src;
  const explainsRead = (list: readonly unknown[]) => list.length === length && !list.includes(invented);
  const delivery = journal
    .deliveriesTo(node)
    .filter(({ message, position }) => isBetweenNodes(message) && position < journal.sendPosition(reply))
    .find(({ message }) => listArrayFields(message).some(explainsRead));
  if (delivery === undefined) return undefined;

  const { message } = delivery;
  const claim: Claim = {
    kind: "read-has-indexes-of-list",
    node,
    from: message.src,
    type: typeOf(message),
    length,
    messages: [message.id],
  };
  return cause(claim, phrase("advice-loop-over-indexes"));
}

/** Returns 3 for `[2, 0, 9, 1]`. */
function countConsecutiveFromZero(values: readonly Datum[]): number {
  const present = new Set(values);
  let count = 0;
  while (present.has(count)) count++;
  return count;
}

function listArrayFields({ body }: SendEvent): readonly (readonly unknown[])[] {
  return isExactRecord(body) ? Object.values(body).filter(isExactList) : [];
}
