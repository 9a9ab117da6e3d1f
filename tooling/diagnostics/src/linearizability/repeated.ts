/** Changes that were carried out again, since the node that a client had asked sent them several times: to the owner of the key, or to a service. */

import { formatValue, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { isBetweenNodes, isService, Journal } from "../evidence/journal.ts";
import { fingerprintMessage } from "../evidence/message-body.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { type Deed, idsOf } from "./deeds.ts";
import { asksFor } from "./refused.ts";

/** A late copy came after the value had been replaced, and before somebody found it there again. */
export function doneAgain(run: Run, ofKey: readonly Deed[], told: readonly Deed[]): Cause | null {
  const [wrong, other] = told.toReversed();
  if (wrong === undefined || other === undefined) return null;
  const journal = Journal.of(run);
  // A cas from a value to itself changes nothing, but is sent like any other.
  const alike = ofKey.filter(
    ({ f, wish, invokedAt }) =>
      f !== "read" && isSameDatum(wish, wrong.expected) && invokedAt < wrong.completedAt,
  );
  const change = alike.findLast((one) => one !== wrong && one.outcome !== "fail");
  const request = change?.request;
  if (change === undefined || request === undefined) return null;
  const sent = journal
    .sentBetween(request.dest, journal.arrivalPosition(request), wrong.completedAt)
    .filter((message) => !isClient(message.dest) && asksFor(message, change));
  const copies = sent.filter(
    (message) => fingerprintMessage(message) === fingerprintMessage(sent[0] ?? message),
  );
  const late = copies.slice(1).find((message) => {
    const at = journal.arrivalPosition(message);
    return at > other.invokedAt && at < wrong.completedAt && copies[0]?.dest === message.dest;
  });
  // Another client may have asked the same node for the same change.
  const isForOthers = alike.some(
    (one) => one !== change && one.request?.dest === request.dest && one.done > change.asked,
  );
  if (late === undefined || isForOthers) return null;
  const { src: node, dest } = late;
  const messages = [...idsOf(change).messages, late.id];
  const named = { client: request.src, node, other: dest, content: formatValue(change.wish), messages };
  return cause(
    { kind: "sent-it-again", ...named },
    isService(dest) ? phrase("advice-do-not-repeat-write") : phrase("advice-apply-change-once"),
  );
}

/** Whether a message reached a node between two answers of its own that may have put the value there which the second one shows. */
export function cameBetween(
  run: Run,
  other: Deed,
  { node, key, expected: wish = null, done }: Deed,
): boolean {
  const heard = Journal.of(run).deliveriesTo(node);
  return heard.some(
    ({ position: at, message }) =>
      at > other.done && at < done && isBetweenNodes(message) && asksFor(message, { key, wish }),
  );
}
