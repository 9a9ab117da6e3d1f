/**
 * Recognises a node that batches values, but looks at the clock only when a message arrives.
 *
 * Under load such a node gossips regularly. When the clients stop, the last values stay with it.
 */
import {
  findIdlePeriod,
  type IdlePeriod,
  MAX_REACTION_NS,
  sendsOnlyOnInput,
} from "../../evidence/idle-periods.ts";
import type { Journal } from "../../evidence/journal.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import type { WrittenValue } from "../../evidence/written-values.ts";
import type { Step } from "../../story.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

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
