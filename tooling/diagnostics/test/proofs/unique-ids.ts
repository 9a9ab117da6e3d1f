/** Proofs of the claims about ids. */
import { isDeepStrictEqual } from "node:util";
import { type Datum, type Nanoseconds, printEdn } from "@gossip-glomers/history";
import type { ID_CLAIMS } from "../../src/unique-ids/claims.ts";
import type { Operand } from "../../src/wording/phrase.ts";
import { wasKilledAt } from "./kills.ts";
import type { ProofsOf } from "./proof.ts";
import { cachePerTrace, listCompletions, type RawTrace } from "./raw-trace.ts";

interface RawId {
  /** Undefined if the history does not say which node replied. */
  readonly node: string | undefined;
  readonly value: Datum;
  readonly text: string;
  /** When the node sent its reply. */
  readonly at: Nanoseconds;
}

/** The ids that clients got, in the order of the replies. */
const listIds = cachePerTrace((raw): readonly RawId[] => {
  const sendPositions = new Map(raw.messages.map(({ id, sendPosition }) => [id, sendPosition]));
  const ids: RawId[] = [];
  for (const { op, node, reply } of listCompletions(raw)) {
    if (op.type !== "ok") continue;
    const position = reply === undefined ? undefined : sendPositions.get(reply);
    const at = position === undefined ? op.time : raw.timeAt(position);
    ids.push({
      node,
      value: op.value,
      text: typeof op.value === "string" ? op.value : printEdn(op.value),
      at,
    });
  }
  return ids.sort((a, b) => a.at - b.at);
});

function listIdsOf(raw: RawTrace, node: string): readonly RawId[] {
  return listIds(raw).filter((id) => id.node === node);
}

function issuedConsecutively(raw: RawTrace, node: string, claimed: readonly Operand[]): boolean {
  const texts = listIdsOf(raw, node).map(({ text }) => text);
  const claimedTexts = claimed.map((id) => (typeof id === "string" ? id : id.edn));
  return texts.some((_, start) => claimedTexts.every((text, offset) => texts[start + offset] === text));
}

export const ID_PROOFS: ProofsOf<typeof ID_CLAIMS> = {
  "duplicate-id": ({ nodes, value, count }, raw) => {
    const copies = listIds(raw).filter((id) => printEdn(id.value) === value.edn);
    const issuers = [...new Set(copies.map(({ node }) => node))].sort();
    return count > 1 && copies.length === count && isDeepStrictEqual(issuers, nodes);
  },

  "ids-all-equal": ({ count }, raw) => {
    const texts = listIds(raw).map(({ text }) => text);
    return texts.length === count && new Set(texts).size === 1;
  },

  "ids-look-rounded": ({ count, spacing }, raw) => {
    const ids = listIds(raw);
    if (ids.length !== count || spacing < 2) return false;
    const survivesFloat = ({ value, text }: RawId): boolean =>
      typeof value === "number" || `${Number(text)}` === text || `${BigInt(Number(text))}` === text;
    const largest = Math.max(...ids.map(({ text }) => Math.abs(Number(text))));
    // A float has 53 significant bits.
    return ids.every(survivesFloat) && largest >= spacing * 2 ** 52 && largest < spacing * 2 ** 53;
  },

  "ids-repeat-only-across-nodes": (_, raw) => {
    const pairs = listIds(raw).map(({ node, value }) => `${node} ${printEdn(value)}`);
    return new Set(pairs).size === pairs.length;
  },

  "killed-between-ids": ({ node, at }, raw) => {
    const ids = listIdsOf(raw, node);
    const before = new Set(ids.filter((id) => id.at < at).map(({ text }) => text));
    return wasKilledAt(raw, node, at) && ids.some((id) => id.at > at && before.has(id.text));
  },

  "ids-of-one-node": ({ node, ids }, raw) => issuedConsecutively(raw, node, ids),

  "ids-of-two-nodes": ({ node, ids, otherNode, otherIds }, raw) =>
    node !== otherNode &&
    issuedConsecutively(raw, node, ids) &&
    issuedConsecutively(raw, otherNode, otherIds),
};
