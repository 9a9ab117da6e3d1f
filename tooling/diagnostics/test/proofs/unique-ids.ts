/** Checks of what is claimed of ids. */
import { printEdn } from "@gossip-glomers/history";
import type { ID_CLAIMS } from "../../src/unique-ids/claims.ts";
import type { Operand } from "../../src/wording/phrase.ts";
import type { ProofsOf } from "./proof.ts";
import { cachePerTrace, type RawMessage, type RawTrace } from "./raw-trace.ts";

/** The ids that clients were given, in order. */
const idsIn = (raw: RawTrace, node?: string) => allIds(raw).filter((id) => id.node === (node ?? id.node));

const allIds = cachePerTrace((raw) => {
  const byId = new Map(raw.messages.map((message) => [message.id, message]));
  return raw.events.flatMap((event) => {
    if (event.kind !== "op" || event.op.type !== "ok" || event.op.f !== "generate") return [];
    const text = typeof event.op.value === "string" ? event.op.value : printEdn(event.op.value);
    const [request, reply] = [event.request, event.reply].map((id) => byId.get(id ?? -1));
    const at = reply === undefined ? event.op.time : raw.timeAt(reply.sent);
    return [{ node: event.node, value: event.op.value, text, at, request, reply }];
  });
});

const numbersIn = (raw: RawTrace, node?: string): readonly number[] =>
  idsIn(raw, node).map(({ node: giver = "", value, text }) =>
    typeof value === "number" ? value : Number(/\d+(?=\D*$)/.exec(text.replace(giver, ""))?.[0]),
  );
const isFrom = ({ src, dest }: RawMessage, from: string, to: string): boolean => src === from && dest === to;
/** Ids that a node gave out again. */
const twice = (raw: RawTrace, node: string) => {
  const all = idsIn(raw, node);
  return all.flatMap((first, place) => {
    const second = all.slice(place + 1).find(({ text }) => text === first.text);
    return second === undefined ? [] : [{ first, second }];
  });
};

/** Whether ids were given one after the other. */
function isInRow(
  ids: readonly { readonly text: string; readonly at: number }[],
  row: readonly Operand[],
): boolean {
  const all = ids.toSorted((one, other) => one.at - other.at);
  return all.some((_, start) =>
    row.every((id, place) => all[start + place]?.text === (typeof id === "string" ? id : id.edn)),
  );
}

export const ID_PROOFS: ProofsOf<typeof ID_CLAIMS> = {
  "given-out-again": ({ nodes, value: id, count }, raw) => {
    const all = idsIn(raw).filter(({ value }) => printEdn(value) === id.edn);
    return all.length >= count && count > 1 && nodes.every((node) => all.some((one) => one.node === node));
  },
  "all-are-one": ({ count }, raw) => {
    const ids = idsIn(raw).map(({ text }) => text);
    return ids.length === count && new Set(ids).size === 1;
  },
  "are-floats": ({ number }, raw) =>
    idsIn(raw).some(({ value }) => 2 ** (Math.floor(Math.log2(Number(value))) - 52) === number),
  "hold-the-time": ({ count, text, unit: perSecond, time }, raw) => {
    const plain = { seconds: 1, milliseconds: 1e3, microseconds: 1e6, nanoseconds: 1e9 }[text] ?? Number.NaN;
    if (!Number.isInteger(Math.log2(perSecond / plain))) return false;
    const all = idsIn(raw);
    const isTime = (place: number, base: number) => {
      const begins = all.map(({ text, at }) => {
        const part = text.split(/\W|_/)[place]?.replace(base === 10 ? /^\D+/ : "", "") ?? "";
        return Number.parseInt(part, base) / perSecond - at / 1e9;
      });
      return Math.abs(1e9 * (Math.max(...begins) - Math.min(...begins)) - time) < 1e6;
    };
    return all.length === count && [0, 1, 2, 3].some((place) => isTime(place, 10) || isTime(place, 36));
  },
  "are-drawn": ({ count, earlier, number }, raw) =>
    idsIn(raw).length === count &&
    Math.min(...numbersIn(raw)) === earlier &&
    Math.max(...numbersIn(raw)) === number,

  "killed-between": ({ node, at }, raw) =>
    twice(raw, node).some(({ first, second }) => first.at < at && second.at > at) &&
    raw.events.some((event) => event.at === at),
  "refused-and-used": (claim, raw) => {
    const [request, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      isFrom(request, claim.node, claim.service) &&
      String(request.body.from) === claim.before &&
      String(request.body.to) === claim.text &&
      answer.body.type === "error" &&
      raw.replyTo(request) === answer &&
      // One that it gave out after that, and that was given out twice.
      idsIn(raw, claim.node).some(
        ({ at, text }) =>
          at >= raw.timeAt(answer.arrived) && idsIn(raw).filter((one) => one.text === text).length > 1,
      )
    );
  },
  "gave-around": ({ from, fromIds, to, toIds }, raw) =>
    from !== to && isInRow(idsIn(raw, from), fromIds) && isInRow(idsIn(raw, to), toIds),
  "share-ids": ({ nodes, count }, raw) => {
    const givers = new Map<string, string[]>();
    for (const { text, node = "" } of idsIn(raw)) givers.set(text, [...(givers.get(text) ?? []), node]);
    const shared = [...givers.values()].filter(({ length }) => length > 1);
    return (
      shared.length === count &&
      shared.every((names) => new Set(names).size === names.length) &&
      [...new Set(shared.flat())].sort().join() === nodes.toSorted().join()
    );
  },
  "gave-before": ({ node, ids }, raw) => isInRow(idsIn(raw, node), ids),
};
