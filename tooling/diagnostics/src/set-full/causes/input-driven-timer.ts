/**
 * Recognises a node that batches values, but looks at the clock only when a message arrives.
 *
 * Under load such a node gossips regularly. When the clients stop, the last values stay with it.
 */
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, type Journal, type TracePosition } from "../../evidence/journal.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import type { WrittenValue } from "../../evidence/written-values.ts";
import type { Step } from "../../story.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** A message that is sent within this time of an arrival may be a reaction to it. */
const MAX_REACTION_NS: Nanoseconds = 1e8;

/** A real gossip timer would have fired within this time. */
const MIN_IDLE_NS: Nanoseconds = 1e9;

/** Fewer messages may all follow an arrival by chance. */
const MIN_MESSAGES = 5;

interface IdlePeriod {
  /** The arrival that ended it. */
  readonly end: TracePosition;
  readonly duration: Nanoseconds;
}

export function explainInputDrivenTimer(missing: MissingValue): MissingValueCause | undefined {
  const { flow, spread, lackingNodes } = missing;
  const { journal } = flow;
  for (const node of listHolders(missing)) {
    const receipt = flow.firstReceiptsAt(node).get(spread.value);
    const idle = receipt && findIdlePeriod(journal, node, receipt.position);
    if (receipt === undefined || idle === undefined) continue;

    const toLackingNodes = flow
      .transmissionsFrom(node)
      .filter(({ message }) => lackingNodes.includes(message.dest));
    const to = toLackingNodes[0]?.message.dest;
    const didTimerFire = toLackingNodes.some(
      ({ position }) => receipt.position < position && position < idle.end,
    );
    if (to === undefined || didTimerFire) continue;
    if (!sendsOnlyOnInput(journal, node) || !holdsValuesBack(flow, node)) continue;

    return {
      site: { kind: "sender", from: node, to },
      claims: [
        { kind: "silent-without-input", node, duration: idle.duration },
        { kind: "sends-only-on-input", node },
      ],
      advice: phrase("advice-use-real-timer"),
      steps: [idleStep(journal, node, idle)],
    };
  }
  return undefined;
}

/** Finds the first long time after `since` in which the node neither received nor sent anything. */
function findIdlePeriod(journal: Journal, node: string, since: TracePosition): IdlePeriod | undefined {
  let previous = since;
  for (const { position } of journal.deliveriesTo(node)) {
    if (position <= since) continue;
    const lastSentAt = journal.sentBetween(node, previous, position).at(-1)?.at ?? 0;
    const duration = journal.timeAt(position) - Math.max(journal.timeAt(previous), lastSentAt);
    if (duration >= MIN_IDLE_NS) return { end: position, duration };
    previous = position;
  }
  return undefined;
}

function sendsOnlyOnInput(journal: Journal, node: string): boolean {
  const sent = journal.sentBy(node).filter(isBetweenNodes);
  const deliveries = journal.deliveriesTo(node);
  const followsDelivery = (message: SendEvent) => {
    const delivery = deliveries.findLast(({ position }) => position < journal.sendPosition(message));
    return delivery !== undefined && message.at - journal.timeAt(delivery.position) <= MAX_REACTION_NS;
  };
  return sent.length >= MIN_MESSAGES && sent.every(followsDelivery);
}

/** A node that forwards each value immediately also sends only on input, but has no timer to get wrong. */
function holdsValuesBack(flow: ValueFlow, node: string): boolean {
  const firstReceipts = flow.firstReceiptsAt(node);
  const forwarded = new Set<WrittenValue>();
  for (const { message, values } of flow.transmissionsFrom(node)) {
    for (const value of values) {
      const receipt = forwarded.has(value) ? undefined : firstReceipts.get(value);
      if (receipt !== undefined && message.at - flow.journal.timeAt(receipt.position) > MAX_REACTION_NS)
        return true;
      forwarded.add(value);
    }
  }
  return false;
}

function idleStep(journal: Journal, node: string, { end, duration }: IdlePeriod): Step {
  return {
    role: "silence",
    phrase: phrase("step-idle", { node, duration }),
    at: journal.timeAt(end) - duration,
    node,
    isGuilty: true,
  };
}
