/**
 * Recognises a node that stores the indexes of a received list in place of its elements. Loops such as Go's
 * `for x := range list` and JavaScript's `for (x in list)` invite this mistake.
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
  const numbers = new Set(read.values);
  let length = 0;
  while (numbers.has(length)) length++;
  const isIndex = typeof invented === "number" && invented >= 0 && invented < length;
  if (!isIndex || length < MIN_LIST_LENGTH) return undefined;

  const journal = Journal.of(run);
  const node = reply.src;
  const delivery = journal
    .deliveriesTo(node)
    .find(
      ({ message, position }) =>
        position < journal.sendPosition(reply) &&
        isBetweenNodes(message) &&
        listArrayFields(message).some((list) => list.length === length && !list.includes(invented)),
    );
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

function listArrayFields({ body }: SendEvent): readonly (readonly unknown[])[] {
  return isExactRecord(body) ? Object.values(body).filter(isExactList) : [];
}
