/**
 * Finds out why a node's last read lacks a value. `MissingValue.losses` says where the value was lost, and the
 * recognisers add why: backwards from the read to the client, since a node that drops a value also fails to
 * pass it on.
 */
import { explainLoss } from "../../causes/lost-write.ts";
import type { MissingValue } from "../missing-value.ts";
import { explainDroppedByNode } from "./dropped-by-node.ts";
import { explainIgnoredPeers } from "./ignored-peers.ts";
import { explainInputDrivenTimer } from "./input-driven-timer.ts";
import { explainLostMessages } from "./lost-messages.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainNestedList } from "./nested-list.ts";
import { explainNeverSent } from "./never-sent.ts";

type Recogniser = (missing: MissingValue) => MissingValueCause | undefined;

/**
 * The first recogniser that returns a cause wins, so a specific one precedes the general one that would also
 * match: a nested list is a value that a node dropped, and an input-driven timer a value that was never sent.
 * `explainIgnoredPeers` comes late, because it uses no evidence from the messages between nodes.
 */
const RECOGNISERS: readonly Recogniser[] = [
  explainNestedList,
  explainDroppedByNode,
  explainLostMessages,
  explainInputDrivenTimer,
  explainNeverSent,
  explainIgnoredPeers,
  explainLateMessage,
];

export function findCause(missing: MissingValue): MissingValueCause {
  for (const recognise of RECOGNISERS) {
    const cause = recognise(missing);
    if (cause !== undefined) return cause;
  }
  // The steps still show which messages contain the number.
  const site = { kind: "unknown", from: missing.origin, to: missing.lackingNodes[0] } as const;
  return { site, claims: [] };
}

function explainLateMessage({ losses }: MissingValue): MissingValueCause | undefined {
  const loss = losses.find(({ fate }) => fate.kind === "late");
  if (loss?.fate.kind !== "late") return undefined;
  const { carrier } = loss.fate;
  const site = { kind: "network", from: carrier.src, to: carrier.dest } as const;
  return { ...explainLoss(loss), site, rootCause: carrier };
}
