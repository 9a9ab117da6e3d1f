/** What the words of each rule say, checked word by word: which values came out, and by which messages they had come in. */
import type { Terms } from "../../src/causes/rule.ts";
import type { RuleName } from "../../src/causes/rules.ts";
import { carriersFrom, carriersTo, isClient, lastRead, type RawMessage, type RawTrace } from "./raw-trace.ts";

interface Kept {
  readonly raw: RawTrace;
  readonly node: string;
  readonly to: string | null;
  readonly terms: Terms;
  /** All that brought the node values, in order. */
  readonly came: readonly RawMessage[];
  /** The values that came out. */
  readonly out: ReadonlySet<unknown>;
  /** When the node had the last chance to let something out. */
  readonly end: number;
}

export function doesKeep(
  raw: RawTrace,
  node: string,
  to: string | null,
  rule: RuleName,
  terms: Terms,
): boolean {
  const read = lastRead(raw, node);
  const told = to === null ? [] : carriersFrom(raw, node, to);
  const end = to === null ? (read?.answered ?? 0) : (told.at(-1)?.sent ?? 0);
  const out = new Set<unknown>(to === null ? read?.values : told.flatMap(({ values }) => values));
  return (
    raw.nodes.includes(node) &&
    PROOFS[rule]({ raw, node, to, terms, came: carriersTo(raw, node, end), out, end })
  );
}

/** Whether all that came out had come in by such a message. */
const only = ({ came, out }: Kept, isSo: (one: RawMessage, value: number) => boolean): boolean =>
  [...out].every((value) =>
    came.some((one) => one.values.includes(Number(value)) && isSo(one, Number(value))),
  );

/** Whether nothing came out that had come in by such messages alone; a node passes on what is new to it, so then the first counts. */
const _nothing = ({ came, out, to }: Kept, isSo: (one: RawMessage) => boolean): boolean =>
  [...out].every((value) => {
    const bearers = came.filter(({ values }) => values.includes(Number(value)));
    return !(to === null
      ? bearers.length > 0 && bearers.every(isSo)
      : bearers[0] !== undefined && isSo(bearers[0]));
  });

const timeOf = ({ raw }: Kept, place: number): number => raw.events[place]?.at ?? Number.POSITIVE_INFINITY;

/** When the node next told the other anything. */
const nextTold = ({ raw, node, to }: Kept, after: number): number =>
  carriersFrom(raw, node, to ?? "").find(({ sent }) => sent > after)?.sent ?? Number.POSITIVE_INFINITY;

/** When values came in first, and not from whom they were to be told. */
const firsts = ({ came, to }: Kept): ReadonlyMap<number, RawMessage> => {
  const first = new Map<number, RawMessage>();
  for (const one of came) for (const value of one.values) if (!first.has(value)) first.set(value, one);
  return new Map([...first].filter(([, { src }]) => src !== to));
};

const PROOFS: { readonly [rule in RuleName]: (kept: Kept) => boolean } = {
  "since it was killed": (kept) => {
    const { number: killed = 0 } = kept.terms;
    if (kept.to === null) return only(kept, ({ arrived }) => arrived > killed);
    const isUnsent = ({ arrived }: RawMessage) => arrived < killed && nextTold(kept, arrived) > killed;
    return [...firsts(kept)].every(([value, first]) => !isUnsent(first) || !kept.out.has(value));
  },
  "all but 0": ({ came, out, to }) =>
    !out.has(0) &&
    (to !== null || came.every(({ values }) => values.every((value) => value === 0 || out.has(value)))),
  "only from clients": (kept) => only(kept, ({ src }) => isClient(src)),
  "only longer lists": ({ came, out }) => {
    const have = new Set<unknown>();
    for (const { src, values } of came)
      if (isClient(src) || new Set(values).size > have.size) for (const value of values) have.add(value);
    return [...out].every((value) => have.has(value));
  },
  "cleared by an answer": (kept) => {
    const isTold =
      (queued: number) =>
      ([value, { arrived }]: readonly [number, RawMessage]) => {
        const next = nextTold(kept, arrived);
        const isMeanwhile = kept.raw.messages.some(
          (one) =>
            one.src === kept.to &&
            one.dest === kept.node &&
            one.body?.type === kept.terms.type &&
            one.arrived > arrived &&
            one.arrived < next &&
            // What came just before the next message may have lain in a queue.
            timeOf(kept, next) - timeOf(kept, one.arrived) > queued,
        );
        return isMeanwhile && kept.out.has(value);
      };
    const all = [...firsts(kept)];
    // A busy machine makes a few wait for longer.
    return all.filter(isTold(5e6)).length <= all.length / 10 && !all.some(isTold(1e8));
  },
  "after a place in order": (kept) =>
    [...firsts(kept)].every(([value, { arrived }]) => {
      const next = nextTold(kept, arrived);
      const before = carriersFrom(kept.raw, kept.node, kept.to ?? "").filter(({ sent }) => sent <= next);
      return kept.out.has(value) || before.some(({ values }) => values.some((other) => other > value));
    }),
};
