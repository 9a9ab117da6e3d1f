/**
 * Recognises nodes that forward every incoming value, even after a long delay. storm.ts reports the finding.
 *
 * endless-exchange.ts assumes that a node forwards a value soon after receiving it. But a slow node may queue
 * the value for so long that the forward looks timer-driven. So this file uses counts instead of times. It
 * calls each forwarded message a *copy*, and checks two rules on every link A → B.
 *
 * Rule 1: Each copy has a separate *cause*. A cause is a message that brought the value to A, from a client
 * or from any node except B. Periodic gossip breaks this rule, because it resends a value without receiving
 * it again.
 *
 * Rule 2: Suppose A receives n values, and then another from a client. A must send n copies before it
 * acknowledges that client. A node breaks this rule if it ignores known values, or buffers values until its
 * next tick.
 *
 * If both rules hold, a value that completes one cycle will circulate forever. We detect a cycle by following
 * a copy's causes back to the same link.
 */

import {
  clientRequests,
  countBefore,
  groupBy,
  isBetweenNodes,
  isClient,
  isExactList,
  isExactRecord,
  Journal,
  type Run,
  type SendEvent,
} from "@gossip-glomers/history";
import { ENVELOPE_FIELDS } from "../evidence/message-body.ts";
import { maxBy } from "../performance/max-by.ts";
import { MIN_REACTION_SHARE, MIN_REPEATS } from "./endless-exchange.ts";

/** Returns a message's payload if it is exactly one value from a client, and undefined otherwise. */
type ValueReader = (message: SendEvent) => number | undefined;

interface Cause {
  readonly receipt: SendEvent;
  /** How many times the value had already been sent over this link. */
  readonly earlierCopies: number;
}

/**
 * Returns a copy of a value that was still going round at the end of the run, or null.
 *
 * @param sample - the last messages between nodes
 */
export function findEndlessForwarding(run: Run, sample: readonly SendEvent[]): SendEvent | null {
  if (sample.every((message) => readSoleNumber(message) === undefined)) return null;
  const valueRequests = clientRequests(run).filter(({ request }) => readSoleNumber(request) !== undefined);
  // Give up if there are too few acknowledgements to test rule 2 in the file header.
  if (valueRequests.filter(({ reply }) => reply !== undefined).length < MIN_REPEATS) return null;
  const clientValues = new Set(valueRequests.map(({ request }) => readSoleNumber(request)));
  const readValue: ValueReader = (message) => {
    if (!isBetweenNodes(message) && !isClient(message.src)) return undefined;
    const value = Journal.of(run).isReply(message) ? undefined : readSoleNumber(message);
    return clientValues.has(value) ? value : undefined;
  };

  const causes = new Map<SendEvent, Cause>();
  const traffic = [...run.messages.values()].filter(isBetweenNodes);
  for (const messages of groupBy(traffic, nameLink).values()) {
    const copies = messages.filter((message) => readValue(message) !== undefined);
    const causesOnLink = matchCauses(run, copies, readValue);
    if (causesOnLink === null) return null;
    for (const [copy, cause] of causesOnLink) causes.set(copy, cause);
  }
  const circling = sample.flatMap((copy) => findCopyOnCycle(copy, causes) ?? []);
  return maxBy(circling, (copy) => causes.get(copy)?.earlierCopies ?? 0) ?? null;
}

/**
 * Pairs each copy on one link with the incoming message that caused it. Returns null if the link breaks
 * either rule in the file header.
 */
function matchCauses(
  run: Run,
  copies: readonly SendEvent[],
  readValue: ValueReader,
): ReadonlyMap<SendEvent, Cause> | null {
  const journal = Journal.of(run);
  const causes = new Map<SendEvent, Cause>();
  const [link] = copies;
  if (link === undefined) return causes;
  const receipts = journal
    .deliveriesTo(link.src)
    .filter(({ message }) => message.src !== link.dest && readValue(message) !== undefined);

  const receiptsByValue = groupBy(receipts, ({ message }) => readValue(message));
  for (const [value, copiesOfValue] of groupBy(copies, readValue)) {
    for (const [earlierCopies, copy] of copiesOfValue.entries()) {
      const receipt = receiptsByValue.get(value)?.[earlierCopies];
      if (receipt === undefined || receipt.position > journal.sendPosition(copy)) return null;
      causes.set(copy, { receipt: receipt.message, earlierCopies });
    }
  }
  const received = receipts.map(({ message }) => message);
  return forwardsInTurn(journal, received, copies) ? causes : null;
}

/**
 * Checks rule 2 in the file header. Tolerates some violations, because concurrent handlers sometimes overtake
 * each other.
 */
function forwardsInTurn(
  journal: Journal,
  received: readonly SendEvent[],
  copies: readonly SendEvent[],
): boolean {
  let acknowledgementCount = 0;
  let inTurnCount = 0;
  for (const [earlierReceipts, message] of received.entries()) {
    const reply = isClient(message.src) ? journal.replyTo(message) : undefined;
    if (reply === undefined) continue;
    acknowledgementCount += 1;
    const sentCount = countBefore(copies, (copy) => journal.sendPosition(copy), journal.sendPosition(reply));
    if (sentCount >= earlierReceipts) inTurnCount += 1;
  }
  return acknowledgementCount > 0 && inTurnCount >= acknowledgementCount * MIN_REACTION_SHARE;
}

/**
 * Retraces a value's route backwards from `last` until a link appears twice. Returns the later copy on that
 * link, or null if the route has no cycle.
 */
function findCopyOnCycle(last: SendEvent, causes: ReadonlyMap<SendEvent, Cause>): SendEvent | null {
  const latestByLink = new Map<string, SendEvent>();
  let copy: SendEvent | undefined = last;
  while (copy !== undefined) {
    const later = latestByLink.get(nameLink(copy));
    if (later !== undefined) return later;
    latestByLink.set(nameLink(copy), copy);
    copy = causes.get(copy)?.receipt;
  }
  return null;
}

function nameLink({ src, dest }: SendEvent): string {
  return `${src} ${dest}`;
}

/**
 * Returns a message's only number. A node may forward `{"message": 5}` as `{"value": 5}` or
 * `{"messages": [5]}`.
 */
function readSoleNumber({ body }: SendEvent): number | undefined {
  if (!isExactRecord(body)) return undefined;
  const [name, ...otherNames] = Object.keys(body).filter((field) => !ENVELOPE_FIELDS.includes(field));
  if (name === undefined || otherNames.length > 0) return undefined;
  const field = body[name];
  const value = isExactList(field) && field.length === 1 ? field[0] : field;
  return typeof value === "number" ? value : undefined;
}
