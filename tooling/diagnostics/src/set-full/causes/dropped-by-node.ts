/** Recognises a node that received the value but does not return it, and looks for a pattern in what it drops. */
import { isClient } from "@gossip-glomers/history";
import type { TracePosition } from "../../evidence/journal.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import { findFirstReadWithout, findLastReadWith, type MissingValue } from "../missing-value.ts";
import { returnsOnlyOwnValues } from "./ignored-peers.ts";
import { explainKill } from "./killed.ts";
import { listFailedLinks } from "./lost-messages.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainReplacedSet } from "./replaced-set.ts";

/** Fewer reads may all be empty because they came early. */
const MIN_EMPTY_READS = 3;

export function explainDroppedByNode(missing: MissingValue): MissingValueCause | undefined {
  const node = chooseNode(missing);
  if (node === undefined) return undefined;
  const site = { kind: "node", node } as const;
  const symptom = describeDrop(missing, node);

  const kill = findKillBeforeDrop(missing, node);
  if (kill !== undefined) return { ...kill, site, claims: [symptom, ...kill.claims] };

  if (dropsOnlyZero(missing, node)) {
    const claims: Claim[] = [symptom, { kind: "returns-all-but-zero", node }];
    return { site, claims, advice: phrase("advice-zero-is-falsy") };
  }

  // A follower may return a value only once its leader has sent it back. So if the origin's messages were
  // lost, they are the better explanation.
  const replaced = explainReplacedSet(missing, node);
  const mayAwaitPeers = replaced !== undefined || symptom.kind === "value-not-in-next-read";
  const hasLostMessages = listFailedLinks(missing.flow.run, missing.spread).length > 0;
  if (node === missing.origin && mayAwaitPeers && hasLostMessages) return undefined;
  if (replaced !== undefined) return replaced;

  const reads = missing.flow.nodes.flatMap((reader) => missing.readsAt(reader));
  if (reads.length >= MIN_EMPTY_READS && reads.every(({ values }) => values.length === 0)) {
    const claims: Claim[] = [symptom, { kind: "all-reads-empty", count: reads.length }];
    return { site, claims, advice: phrase("advice-store-and-return") };
  }

  if (returnsOnlyOwnValues(missing, node)) {
    const claims: Claim[] = [symptom, { kind: "returns-only-own-values", node }];
    return { site, claims, advice: phrase("advice-keeps-received-values") };
  }
  return { site, claims: [symptom] };
}

/** Chooses among the nodes that lack the value although they certainly had it. */
function chooseNode(missing: MissingValue): string | undefined {
  const { lackingNodes, readsAt } = missing;

  // A read with the value is stronger evidence than a delivery. The node that kept it longest is chosen.
  const forgetful = lackingNodes.flatMap((node) => {
    const lastReadWith = findLastReadWith(missing, node);
    return lastReadWith === undefined ? [] : [{ node, keptUntil: lastReadWith.completion.time }];
  });
  const [keptLongest] = forgetful.sort((a, b) => b.keptUntil - a.keptUntil);
  if (keptLongest !== undefined) return keptLongest.node;

  // The node that received the value first may have kept it from the others.
  const receivers = lackingNodes.filter(
    (node) => findReceiptPosition(missing, node) < (readsAt(node).at(-1)?.requestPosition ?? 0),
  );
  return receivers.sort((a, b) => findReceiptPosition(missing, a) - findReceiptPosition(missing, b))[0];
}

/** Infinity unless the node certainly received the value. */
function findReceiptPosition(missing: MissingValue, node: string): TracePosition {
  const { flow, spread, origin, request, arrivals } = missing;
  const message = node === origin ? request : arrivals.get(node);
  const isCertain = node === origin || spread.isCertain;
  return message !== undefined && isCertain
    ? flow.journal.arrivalPosition(message)
    : Number.POSITIVE_INFINITY;
}

function describeDrop(missing: MissingValue, node: string): Claim {
  const { flow, spread, value } = missing;
  const lastReadWith = findLastReadWith(missing, node);
  if (lastReadWith !== undefined)
    return { kind: "value-read-then-lost", node, value, at: lastReadWith.completion.time };

  const carrier = flow.firstReceiptsAt(node).get(spread.value)?.message;
  const from = carrier === undefined || isClient(carrier.src) ? null : carrier.src;
  const messages = carrier === undefined ? [] : [carrier.id];
  return { kind: "value-not-in-next-read", node, from, value, messages };
}

/** A kill explains the drop if the node lacked the value only afterwards, and was never sent it again. */
function findKillBeforeDrop(missing: MissingValue, node: string) {
  const { flow, spread } = missing;
  const readWithout = findFirstReadWithout(missing, node);
  if (readWithout === undefined) return undefined;
  const lastReceipt = flow.receiptsAt(node).findLast(({ values }) => values.includes(spread.value));
  const lastHeld = Math.max(lastReceipt?.position ?? 0, findLastReadWith(missing, node)?.replyPosition ?? 0);
  return explainKill(flow, node, lastHeld, readWithout.requestPosition);
}

function dropsOnlyZero({ flow, value, missingSpreads, readsAt }: MissingValue, node: string): boolean {
  const lastRead = readsAt(node).at(-1);
  if (value !== 0 || lastRead === undefined || lastRead.values.length === 0) return false;
  // If some carriers are unknown, the node may have received any of the other missing values, too.
  if (!flow.isProtocolUnderstood && missingSpreads.length > 1) return false;

  const returned = new Set(lastRead.values);
  for (const [received, { position }] of flow.firstReceiptsAt(node)) {
    const isDropped = position < lastRead.requestPosition && !returned.has(received.value);
    if (isDropped && received.value !== 0) return false;
  }
  return true;
}
