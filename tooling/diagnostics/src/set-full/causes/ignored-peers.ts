/**
 * Recognises a node that returns only the values of its own clients.
 *
 * If all nodes ignore their peers, no read shows that a message carried a value, so no message is certain to be
 * a carrier. This recogniser therefore needs only the reads and the clients' requests.
 */
import { typeOf } from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** Fewer values of other nodes may all be missing by chance. */
const MIN_IGNORED_VALUES = 3;

export function explainIgnoredPeers(missing: MissingValue): MissingValueCause | undefined {
  const { value, origin, lackingNodes, arrivals } = missing;
  const node = lackingNodes.find((lacking) => arrivals.has(lacking)) ?? lackingNodes[0];
  if (!returnsOnlyOwnValues(missing, node)) return undefined;

  const onlyOwnValues: Claim = { kind: "returns-only-own-values", node };
  const advice = phrase("advice-keeps-received-values");
  const message = arrivals.get(node);
  if (message === undefined)
    return { site: { kind: "unknown", from: origin, to: node }, claims: [onlyOwnValues], advice };

  const delivered: Claim = {
    kind: "number-delivered",
    node,
    from: message.src,
    type: typeOf(message),
    value,
    messages: [message.id],
  };
  return { site: { kind: "node", node }, claims: [delivered, onlyOwnValues], advice };
}

export function returnsOnlyOwnValues({ flow, readsAt }: MissingValue, node: string): boolean {
  const ownValues = new Set<Datum>();
  for (const { message } of flow.journal.deliveriesTo(node)) {
    for (const { value } of flow.writtenValues.inRequest(message.id)) ownValues.add(value);
  }
  const otherCount = flow.writtenValues.all.length - ownValues.size;
  const returned = readsAt(node).at(-1)?.values ?? [];
  // An empty read would suggest that the node stores nothing at all.
  if (flow.nodes.length === 1 || otherCount < MIN_IGNORED_VALUES || returned.length === 0) return false;
  return returned.every((value) => ownValues.has(value));
}
