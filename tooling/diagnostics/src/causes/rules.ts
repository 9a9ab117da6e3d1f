/**
 * Mistakes of nodes that lose facts. Each is a small model of a faulty node, which is played through all that reached the real one
 * (box.ts), and names the mistake if just the same comes out. One that only makes sense for some workloads stands in their folder.
 */

import { typeOf } from "@gossip-glomers/checkers";
import type { WrittenValue } from "../evidence/written-values.ts";
import { phrase } from "../wording/phrase.ts";
import type { Box } from "./box.ts";
import { keeping, type Rule, type Terms } from "./rule.ts";

export type RuleName =
  | "all but 0"
  | "only from clients"
  | "only longer lists"
  | "after a place in order"
  | "since it was killed"
  | "cleared by an answer";

/** Among those that fit equally well the first is told. */
export const RULES: { readonly [name in RuleName]: Rule } = {
  "all but 0": {
    model: keeping(({ values: facts }) => facts.filter(({ value }) => value !== 0)),
    what: (_, to) => (to === null ? "every value it got except 0" : "only values other than 0"),
    advice: phrase("advice-zero-is-falsy"),
    isOfValues: true,
    cases: 1,
  },

  "only from clients": {
    model: keeping(({ values: facts, isOwn }) => (isOwn ? facts : [])),
    what: () => "only what its own clients gave it",
    advice: phrase("advice-ignores-values-from-peers"),
    cases: 1,
  },

  "only longer lists": {
    terms: ({ to }) => (to === null ? [{}] : []),
    model:
      () =>
      ({ values: facts, isOwn }, have) =>
        isOwn || facts.length > have.size ? facts : [],
    what: () => "nothing from a list that is no longer than its own",
    advice: phrase("advice-always-merge"),
    cases: 1,
  },

  "after a place in order": {
    // The place is the greatest value that the other node was told, or a position.
    terms: (box) =>
      box.to === null ? [] : [{}, ...answersIn(box)].flatMap((one) => [one, { ...one, isGreatest: true }]),
    model: ({ type, isGreatest }, { to }) => {
      let [all, told]: [readonly WrittenValue[], readonly WrittenValue[]] = [[], []];
      let [place, greatest] = [0, Number.NEGATIVE_INFINITY];
      return ({ kind, message, values: facts }, have) => {
        if (facts.length > 0) all = [...all, ...facts];
        const isConfirmed = kind === "in" && message?.src === to && typeOf(message) === type;
        if (kind === "told") {
          have.clear();
          all = all.toSorted((one, other) => one.value - other.value);
          for (const fact of isGreatest === true
            ? all.filter(({ value }) => value > greatest)
            : all.slice(place))
            have.add(fact);
          told = all;
        }
        if (isConfirmed || (kind === "told" && type === undefined))
          [place, greatest] = [told.length, told.at(-1)?.value ?? greatest];
        return [];
      };
    },
    advice: phrase("advice-values-above-mark"),
  },

  "since it was killed": {
    terms: ({ events }) => events.flatMap(({ kind, at }) => (kind === "killed" ? [{ number: at }] : [])),
    model: () => (event, have) => {
      if (event.kind === "killed") have.clear();
      return event.values;
    },
    what: (_, to) =>
      `${to ? "nothing that was still unsent when" : "only what reached it after"} it was killed`,
    advice: phrase("advice-restart-empties-memory"),
    cases: 1,
  },

  "cleared by an answer": {
    terms: answersIn,
    model:
      ({ type }, { to }) =>
      ({ message, kind, values: facts }, have) => {
        if (kind === "in" && message?.src === to && typeOf(message) === type) have.clear();
        return facts;
      },
    deed: ({ type }, to) => `forgets everything queued for ${to} whenever it handles ${to}'s "${type}"`,
    advice: phrase("advice-remove-only-acknowledged"),
  },
};

/** The types of the messages by which the other node may confirm what it was told. */
function answersIn({ events, to }: Box): readonly Terms[] {
  const answers = events.flatMap(({ kind, message, doesTell }) =>
    kind === "in" && message?.src === to && !doesTell ? typeOf(message) : [],
  );
  return [...new Set(answers)].map((type) => ({ type }));
}
