/** A field that is empty in all messages, though nodes have something to tell: `{"type":"gossip","items":{}}`. */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import { isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";

/** Fewer messages may be empty because there was nothing to tell. */
const ENOUGH = 3;

/** @param after the message after which the node surely had something to tell */
export function alwaysEmpty(run: Run, node: string, after: SendEvent | undefined): Cause | undefined {
  const journal = Journal.of(run);
  const since = after === undefined ? Number.POSITIVE_INFINITY : journal.arrivalPosition(after);
  const told = journal.sentBetween(node, since, Number.POSITIVE_INFINITY).filter(isBetweenNodes);
  for (const first of new Map(told.toReversed().map((one) => [typeOf(one), one])).values()) {
    const type = typeOf(first);
    const alike = [...run.messages.values()].filter((one) => isBetweenNodes(one) && typeOf(one) === type);
    const textIn = (message: SendEvent, name: string) => printExactJson(bodyField(message, name) ?? null);
    const name = Object.keys(isExactRecord(first.body) ? first.body : {}).find((field) => {
      const text = textIn(first, field);
      return /^(\{\}|\[\])$/.test(text) && alike.every((one) => textIn(one, field) === text);
    });
    if (name === undefined || alike.length < ENOUGH) continue;
    const text = textIn(first, name);
    return cause(
      {
        kind: "field-always-empty",
        type,
        field: name,
        json: text,
        count: alike.length,
        messages: [first.id],
      },
      text === "{}" ? phrase("advice-send-set-as-list") : undefined,
    );
  }
  return undefined;
}
