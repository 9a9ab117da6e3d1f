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

/** Returns 664 for `664` and for `"id-664-n2"`. The digits of the node's name are left out. */
function readNumber({ node, value, text }: RawId): number {
  if (typeof value === "number") return value;
  const withoutName = node === undefined ? text : text.replace(node, "");
  return Number(withoutName.replaceAll(/\D/g, ""));
}

function issuedConsecutively(raw: RawTrace, node: string, claimed: readonly Operand[]): boolean {
  const texts = listIdsOf(raw, node).map(({ text }) => text);
  const claimedTexts = claimed.map((id) => (typeof id === "string" ? id : id.edn));
  return texts.some((_, start) => claimedTexts.every((text, offset) => texts[start + offset] === text));
}

/** September 2001. A smaller number is taken for a counter. */
const MIN_UNIX_TIME_SECONDS = 1e9;

/** A timestamp in seconds lags by up to one second, and the reply may be sent later still. */
const CLOCK_TOLERANCE_SECONDS = 2;

const TICKS_PER_SECOND = new Map([
  ["seconds", 1],
  ["milliseconds", 1e3],
  ["microseconds", 1e6],
  ["nanoseconds", 1e9],
]);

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

  "ids-contain-time": ({ count, unit }, raw) => {
    const ids = listIds(raw);
    const ticksPerSecond = TICKS_PER_SECOND.get(unit);
    if (ticksPerSecond === undefined) return false;
    // If a number in an id is a clock reading, then subtracting the time of the reply gives the start of the
    // run.
    const impliedRunStarts = ({ text, at }: RawId): number[] =>
      (text.match(/\d+/g) ?? []).map((digits) => Number(digits) / ticksPerSecond - at / 1e9);
    const agreeOn = (start: number): boolean =>
      ids.every((id) =>
        impliedRunStarts(id).some((other) => Math.abs(other - start) <= CLOCK_TOLERANCE_SECONDS),
      );
    const candidates = ids.slice(0, 1).flatMap(impliedRunStarts);
    return (
      ids.length === count && candidates.some((start) => start > MIN_UNIX_TIME_SECONDS && agreeOn(start))
    );
  },

  "ids-in-small-range": ({ count, min, max }, raw) => {
    const numbers = listIds(raw).map(readNumber);
    return numbers.length === count && Math.min(...numbers) === min && Math.max(...numbers) === max;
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
