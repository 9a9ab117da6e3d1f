/**
 * Recognises a node that returns only the values of its own clients. Usually it fails to decode its peers'
 * messages, for example into a Go struct whose fields are not exported.
 *
 *     c1 → n1   broadcast   message 7
 *     n0 → n1   gossip      values [1, 2, 3]
 *     n1 → c1   read_ok     messages [7]
 *
 * If all nodes ignore their peers, no read shows that a message carried a value, so no message is certain to
 * be a carrier. This recogniser therefore needs only the reads, the clients' requests, and that some peer's
 * message reached the node.
 */
import { type Datum, isFromPeer, typeOf } from "@gossip-glomers/history";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** Fewer values of other nodes may all be missing by chance. */
const MIN_IGNORED_VALUES = 3;

export function explainIgnoredPeers(missing: MissingValue): MissingValueCause | undefined {
  const { value, origin, lackingNodes, arrivals } = missing;
  const node = lackingNodes.find((lacking) => arrivals.has(lacking)) ?? lackingNodes[0];
  const onlyOwnValues = explainOnlyOwnValues(missing, node);
  if (onlyOwnValues === undefined) return undefined;

  const { claims, advice } = onlyOwnValues;
  const message = arrivals.get(node);
  if (message === undefined) return { site: { kind: "unknown", from: origin, to: node }, claims, advice };

  const delivered: Claim = {
    kind: "number-delivered",
    node,
    from: message.src,
    type: typeOf(message),
    value,
    messages: [message.id],
  };
  return { site: { kind: "node", node }, claims: [delivered, ...claims], advice };
}

/** Returns undefined unless the node's last read has some of its own clients' values, and no others. */
export function explainOnlyOwnValues({ flow, readsAt }: MissingValue, node: string): Cause | undefined {
  // A node that never hears from a peer has nothing to ignore.
  if (!flow.journal.deliveriesTo(node).some(({ message }) => isFromPeer(message))) return undefined;
  const ownValues = new Set<Datum>();
  for (const { message } of flow.journal.deliveriesTo(node)) {
    for (const { value } of flow.writtenValues.inRequest(message.id)) ownValues.add(value);
  }
  const peerValueCount = flow.writtenValues.all.length - ownValues.size;
  if (peerValueCount < MIN_IGNORED_VALUES) return undefined;

  const returned = readsAt(node).at(-1)?.values ?? [];
  // An empty read would suggest that the node stores nothing at all.
  if (returned.length === 0 || returned.some((value) => !ownValues.has(value))) return undefined;
  return cause({ kind: "returns-only-own-values", node }, phrase("advice-keeps-received-values"));
}
