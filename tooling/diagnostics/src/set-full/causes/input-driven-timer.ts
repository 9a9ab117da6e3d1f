/**
 * Recognises a node that batches values, but looks at the clock only when a message arrives. Under load such
 * a node gossips regularly. When the clients stop, the last values stay with it.
 *
 *     4.6 s   c1 → n3   broadcast   message 60
 *             (n3 receives nothing and sends nothing)
 *     7.0 s   c2 → n1   read        60 is missing
 *
 * One silence could have any cause. So the node must also never send without input in the whole run, and must
 * hold some values back, which shows that it batches.
 */

import type { Journal } from "@gossip-glomers/history";
import {
  findIdlePeriod,
  type IdlePeriod,
  MAX_REACTION_NS,
  sendsOnlyOnInput,
} from "../../evidence/idle-periods.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import type { WrittenValue } from "../../evidence/written-values.ts";
import type { Step } from "../../story.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

export function explainInputDrivenTimer(missing: MissingValue): MissingValueCause | undefined {
  for (const node of listHolders(missing)) {
    const cause = explainIdleHolder(missing, node);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

function explainIdleHolder(missing: MissingValue, node: string): MissingValueCause | undefined {
  const { flow, spread, lackingNodes } = missing;
  const { journal } = flow;
  const receipt = flow.firstReceiptsAt(node).get(spread.writtenValue);
  if (receipt === undefined) return undefined;
  const idle = findIdlePeriod(journal, node, receipt.position);
  if (idle === undefined) return undefined;

  const gossip = flow.transmissionsFrom(node).filter(({ message }) => lackingNodes.includes(message.dest));
  // A node that never gossips to a lacking node was not the one to pass the value on.
  const to = gossip[0]?.message.dest;
  if (to === undefined) return undefined;

  // If the node did gossip between getting the value and the end of its silence, the timer is not at fault.
  const didGossip = gossip.some(({ position }) => receipt.position < position && position < idle.end);
  if (didGossip) return undefined;
  if (!sendsOnlyOnInput(journal, node) || !holdsValuesBack(flow, node)) return undefined;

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

/**
 * Whether a node batches: it first sent some value too long after receiving it for that to be a reaction. A
 * node that forwards each value immediately also sends only on input, but has no timer to get wrong.
 */
function holdsValuesBack(flow: ValueFlow, node: string): boolean {
  const firstReceipts = flow.firstReceiptsAt(node);
  const alreadySent = new Set<WrittenValue>();
  for (const { message, values } of flow.transmissionsFrom(node)) {
    for (const value of values) {
      // A retransmission is late by nature, so only the first send counts.
      if (alreadySent.has(value)) continue;
      alreadySent.add(value);
      const receipt = firstReceipts.get(value);
      if (receipt === undefined) continue;
      const delay = message.at - flow.journal.timeAt(receipt.position);
      if (delay > MAX_REACTION_NS) return true;
    }
  }
  return false;
}

/** The step is placed at the start of the idle period. */
function idleStep(journal: Journal, node: string, { end, duration }: IdlePeriod): Step {
  return {
    role: "silence",
    phrase: phrase("step-idle", { node, duration }),
    at: journal.timeAt(end) - duration,
    node,
    isGuilty: true,
  };
}
