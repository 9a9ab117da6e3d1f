/**
 * Recognises a node that replaces its set by a peer's instead of merging the two.
 *
 * A read then returns exactly the values of one received message, plus those that clients have added since.
 */
import { getOrAdd } from "@gossip-glomers/checkers";
import { type Datum, isClient } from "@gossip-glomers/history";
import type { TracePosition } from "../../evidence/journal.ts";
import type { Receipt, ValueFlow } from "../../evidence/value-flow.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import {
  findFirstReadWithout,
  findLastReadWith,
  type MissingValue,
  type TracedRead,
} from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** One read may equal a received list by chance. This many reads must, each of which lacks a received value. */
const MIN_MATCHING_READS = 3;

/** The answer of `areSetsOftenReplaced` is the same for all missing values of a run. */
const verdicts = new WeakMap<ValueFlow, boolean>();

export function explainReplacedSet(missing: MissingValue, node: string): MissingValueCause | undefined {
  const { flow, spread, value } = missing;
  const receipt = flow.firstReceiptsAt(node).get(spread.value);
  const read = findFirstReadWithout(missing, node);
  if (receipt === undefined || read?.reply === undefined) return undefined;

  const heldAt = Math.max(receipt.position, findLastReadWith(missing, node)?.requestPosition ?? 0);
  const list = findListBehindRead(flow, node, read, heldAt);
  if (list === undefined) return undefined;
  if (!getOrAdd(verdicts, flow, () => areSetsOftenReplaced(missing))) return undefined;

  const claim: Claim = {
    kind: "set-replaced-by-list",
    node,
    from: isClient(receipt.message.src) ? null : receipt.message.src,
    value,
    by: list.message.src,
    hasNewerValues: new Set(read.values).size > list.values.length,
    messages: [receipt.message.id, list.message.id, read.reply.id],
  };
  return {
    site: { kind: "node", node },
    claims: [claim],
    advice: phrase("advice-merge-lists"),
    rootCause: list.message,
  };
}

/** Finds the first list from a peer after `since` that, with later adds, makes up exactly what a read returned. */
function findListBehindRead(
  flow: ValueFlow,
  node: string,
  read: TracedRead,
  since: TracePosition,
): Receipt | undefined {
  const returned = new Set(read.values);
  const receipts = flow
    .receiptsAt(node)
    .filter(({ position }) => since < position && position < read.replyPosition);
  const adds = receipts.filter(({ message }) => isClient(message.src));

  return receipts.find((list) => {
    if (!flow.hasCarrierType(list.message)) return false;
    if (!list.values.every(({ value }) => returned.has(value))) return false;
    const laterAdds = adds.filter(({ position }) => position > list.position);
    const explained = new Set<Datum>(
      [list, ...laterAdds].flatMap(({ values }) => values.map(({ value }) => value)),
    );
    return read.values.every((value) => explained.has(value));
  });
}

function areSetsOftenReplaced({ flow, readsAt }: MissingValue): boolean {
  let matchCount = 0;
  for (const node of flow.nodes) {
    for (const read of readsAt(node)) {
      if (suggestsReplacement(flow, node, read)) matchCount++;
      if (matchCount === MIN_MATCHING_READS) return true;
    }
  }
  return false;
}

function suggestsReplacement(flow: ValueFlow, node: string, read: TracedRead): boolean {
  const returned = new Set(read.values);
  const lacksReceivedValue = [...flow.firstReceiptsAt(node)].some(
    ([{ value }, { position }]) => position < read.requestPosition && !returned.has(value),
  );
  if (!lacksReceivedValue) return false;
  // An empty list would also match the reads of a node that ignores its peers.
  const list = findListBehindRead(flow, node, read, 0);
  return list !== undefined && list.values.length > 0;
}
