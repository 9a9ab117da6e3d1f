/**
 * Recognises a node that received the value, but does not return it.
 *
 *     n0 → n1   gossip    values [5]
 *     c2 → n1   read
 *     n1 → c2   read_ok   messages [1, 2]
 *
 * The node must certainly have had the value: a client gave it, an earlier read returned it, or it arrived in
 * a field that is known to carry values. Advice needs more: a kill, or a pattern in what the node drops.
 *
 * The first rule that fits decides:
 *
 * 1. The node was killed. That erases any value, so it would also produce each of the patterns below.
 * 2. It drops only 0. This precedes 3, because it holds whether or not messages were lost too.
 * 3. It may be waiting for a leader. Then it has dropped nothing, and another recogniser takes over.
 * 4. All reads are empty, or it returns only its own clients' values. These two exclude each other. They only
 *    add advice to a drop, so they come after 3, which denies that there was one.
 */
import type { Delivery, Nanoseconds } from "@gossip-glomers/history";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import { findFirstReadWithout, findLastReadWith, type MissingValue } from "../missing-value.ts";
import { explainOnlyOwnValues } from "./ignored-peers.ts";
import { explainKill } from "./killed.ts";
import type { CauseWithoutSite, MissingValueCause } from "./missing-value-cause.ts";

/** Fewer reads may all be empty because they came early. */
const MIN_EMPTY_READS = 3;

interface Drop {
  readonly node: string;
  readonly symptom: Claim;
}

export function explainDroppedByNode(missing: MissingValue): MissingValueCause | undefined {
  const drop = findNodeThatForgot(missing) ?? findFirstReceiver(missing);
  if (drop === undefined) return undefined;
  const { node, symptom } = drop;
  const site = { kind: "node", node } as const;

  const kill = explainKillBeforeDrop(missing, node);
  if (kill !== undefined) return { ...kill, site, claims: [symptom, ...kill.claims] };

  if (dropsOnlyZero(missing, node) && !isAcceptedElsewhere(missing, node)) {
    const claims: Claim[] = [symptom, { kind: "returns-all-but-zero", node }];
    return { site, claims, advice: phrase("advice-zero-is-falsy") };
  }
  if (mayBeWaitingForLeader(missing, node)) return undefined;

  const pattern = explainEmptyReads(missing) ?? explainOnlyOwnValues(missing, node);
  if (pattern === undefined) return { site, claims: [symptom] };
  return { site, claims: [symptom, ...pattern.claims], advice: pattern.advice };
}

/** Finds the node that kept the value longest, among those that returned it once and lack it now. */
function findNodeThatForgot(missing: MissingValue): Drop | undefined {
  let latest: { readonly node: string; readonly keptUntil: Nanoseconds } | undefined;
  for (const node of missing.lackingNodes) {
    const keptUntil = findLastReadWith(missing, node)?.completion.time;
    if (keptUntil === undefined) continue;
    if (latest === undefined || keptUntil > latest.keptUntil) latest = { node, keptUntil };
  }
  if (latest === undefined) return undefined;
  const { node, keptUntil } = latest;
  return { node, symptom: { kind: "value-read-then-lost", node, value: missing.value, at: keptUntil } };
}

/** Finds the first lacking node that received the value. It may have kept the value from the others. */
function findFirstReceiver({ flow, losses }: MissingValue): Drop | undefined {
  const [first] = losses
    .flatMap(({ fate, claim }) => (fate.kind === "received" ? [{ carrier: fate.carrier, claim }] : []))
    .sort((a, b) => flow.journal.arrivalPosition(a.carrier) - flow.journal.arrivalPosition(b.carrier));
  return first && { node: first.carrier.dest, symptom: first.claim };
}

/** The deliveries that certainly brought the value to a node, from a client or a peer, in order. */
function listReceipts({ flow, spread, request }: MissingValue, node: string): readonly Delivery[] {
  const fromClient = request === undefined ? [] : [request];
  const fromPeers = spread.isCertain ? spread.messages : [];
  return [...fromClient, ...fromPeers]
    .filter(({ dest }) => dest === node)
    .map((message) => ({ message, position: flow.journal.arrivalPosition(message) }))
    .filter(({ position }) => Number.isFinite(position))
    .sort((a, b) => a.position - b.position);
}

/** A kill explains the drop if the node lacked the value only afterwards, and was never sent it again. */
function explainKillBeforeDrop(missing: MissingValue, node: string): CauseWithoutSite | undefined {
  const readWithout = findFirstReadWithout(missing, node);
  if (readWithout === undefined) return undefined;
  const lastReceipt = listReceipts(missing, node).at(-1);
  const lastHeldAt = Math.max(
    lastReceipt?.position ?? 0,
    findLastReadWith(missing, node)?.replyPosition ?? 0,
  );
  return explainKill(missing.flow, node, lastHeldAt, readWithout.requestPosition);
}

/** Whether the node returns everything that it received, except 0. That is the effect of `if (value) …`. */
function dropsOnlyZero({ flow, value, missingSpreads, readsAt }: MissingValue, node: string): boolean {
  if (value !== 0) return false;
  const lastRead = readsAt(node).at(-1);
  if (lastRead === undefined || lastRead.values.length === 0) return false;
  // If some carriers are unknown, the node may have received any of the other missing values, too.
  if (!flow.isProtocolUnderstood && missingSpreads.length > 1) return false;

  const returned = new Set(lastRead.values);
  for (const [{ value: received }, { position }] of flow.firstReceiptsAt(node)) {
    const isDropped = position < lastRead.requestPosition && !returned.has(received);
    if (isDropped && received !== 0) return false;
  }
  return true;
}

/**
 * Whether a node that got the value in the same way once returned it. All nodes run the same code, so that
 * code then does not reject the value as such.
 *
 * Say a client gave 0 to n0, and n1 lacks it. If n2 returns 0, the handler of gossip accepts it. That n0
 * returns 0 proves nothing, because the handler of clients' requests stored it there.
 */
function isAcceptedElsewhere(missing: MissingValue, node: string): boolean {
  const { flow, origin } = missing;
  const comparable = node === origin ? [node] : flow.nodes.filter((other) => other !== origin);
  return comparable.some((other) => findLastReadWith(missing, other) !== undefined);
}

/**
 * A follower may return its own client's value only once the leader has sent it back. If the follower's
 * messages were lost, they are the better explanation, which lost-messages.ts gives.
 */
function mayBeWaitingForLeader(missing: MissingValue, node: string): boolean {
  if (node !== missing.origin || findLastReadWith(missing, node) !== undefined) return false;
  return missing.losses.some(({ fate }) => fate.kind === "lost");
}

/** Recognises nodes that store nothing at all. */
function explainEmptyReads({ flow, readsAt }: MissingValue): Cause | undefined {
  const reads = flow.nodes.flatMap((node) => readsAt(node));
  if (reads.length < MIN_EMPTY_READS || reads.some(({ values }) => values.length > 0)) return undefined;
  return cause({ kind: "all-reads-empty", count: reads.length }, phrase("advice-store-and-return"));
}
