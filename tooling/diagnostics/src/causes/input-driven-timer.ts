/**
 * Recognises a node that batches values, but looks at the clock only when a message arrives.
 *
 * Under load such a node gossips regularly. When the clients stop, the last values stay with it.
 */

import type { Nanoseconds } from "@gossip-glomers/history";
import { isBetweenNodes, type Journal, type TracePosition } from "../evidence/journal.ts";
import type { ValueFlow } from "../evidence/value-flow.ts";
import { phrase } from "../wording/phrase.ts";
import { type Explanation, holdersOf, type Missing } from "./missing.ts";

/** A message that is sent within this time of an arrival may be a reaction to it. */
const MAX_REACTION_NS: Nanoseconds = 1e8;

/** A real gossip timer would have fired within this time. */
const MIN_IDLE_NS: Nanoseconds = 1e9;

/** Fewer messages may all follow an arrival by chance. */
const MIN_MESSAGES = 5;

export function findInputDrivenTimer(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, lacking } = missing;
  const { journal } = knowledge;
  for (const node of holdersOf(missing)) {
    const receivedAt = knowledge.firstReceiptsAt(node).get(fact)?.position;
    const idle = receivedAt === undefined ? null : findIdlePeriod(journal, node, receivedAt);
    if (receivedAt === undefined || idle === null) continue;
    const toLacking = knowledge
      .transmissionsFrom(node)
      .filter(({ message }) => lacking.includes(message.dest));
    const to = toLacking[0]?.message.dest;
    // If it sent them anything while it had the value, then the timer did fire.
    if (to === undefined || toLacking.some(({ position: at }) => at > receivedAt && at < idle.end)) continue;
    if (!sendsOnlyOnInput(journal, node) || !holdsValuesBack(knowledge, node)) continue;
    const sentence = phrase("step-idle", { node, time: idle.length });
    return {
      link: { kind: "untold", from: node, to },
      claims: [
        { kind: "silent-without-input", node, duration: idle.length },
        { kind: "sends-only-on-input", node },
      ],
      advice: phrase("advice-use-real-timer"),
      steps: [
        {
          role: "silence",
          phrase: sentence,
          at: journal.timeAt(idle.end) - idle.length,
          node,
          isGuilty: true,
        },
      ],
    };
  }
  return undefined;
}

interface IdlePeriod {
  /** The arrival that ended it. */
  readonly end: TracePosition;
  readonly length: Nanoseconds;
}

/** Finds the first long time after `since` in which the node neither received nor sent anything. */
function findIdlePeriod(journal: Journal, node: string, since: TracePosition): IdlePeriod | null {
  let previous = since;
  for (const { position: at } of journal.deliveriesTo(node)) {
    if (at <= since) continue;
    const lastSentAt = journal.sentBetween(node, previous, at).at(-1)?.at ?? 0;
    const length = journal.timeAt(at) - Math.max(journal.timeAt(previous), lastSentAt);
    if (length >= MIN_IDLE_NS) return { end: at, length };
    previous = at;
  }
  return null;
}

function sendsOnlyOnInput(journal: Journal, node: string): boolean {
  const sent = journal.sentBy(node).filter(isBetweenNodes);
  const arrivals = journal.deliveriesTo(node);
  const followsArrival = (sentAt: TracePosition) => {
    const cause = arrivals.findLast(({ position: at }) => at < sentAt);
    return cause !== undefined && journal.timeAt(sentAt) - journal.timeAt(cause.position) <= MAX_REACTION_NS;
  };
  return (
    sent.length >= MIN_MESSAGES && sent.every((message) => followsArrival(journal.sendPosition(message)))
  );
}

/** A node that forwards each value at once also sends only on input, but has no timer to get wrong. */
function holdsValuesBack(knowledge: ValueFlow, node: string): boolean {
  const { journal } = knowledge;
  const firstHeard = knowledge.firstReceiptsAt(node);
  const forwarded = new Set<unknown>();
  for (const { message, values: facts } of knowledge.transmissionsFrom(node)) {
    for (const fact of facts) {
      const receivedAt = forwarded.has(fact) ? undefined : firstHeard.get(fact)?.position;
      if (receivedAt !== undefined && message.at - journal.timeAt(receivedAt) > MAX_REACTION_NS) return true;
      forwarded.add(fact);
    }
  }
  return false;
}
