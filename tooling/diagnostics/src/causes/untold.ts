/** Why nobody told a node of a fact that others had, though no message was lost. */

import { getOrAdd, perRun, typeOf } from "@gossip-glomers/checkers";
import { isBetweenNodes } from "../evidence/journal.ts";
import type { ValueFlow } from "../evidence/value-flow.ts";
import { cause } from "../finding/cause.ts";
import { findLoggedError } from "../triage/stack-trace.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { type Box, type BoxEvent, type ToldBox, toldBox } from "./box.ts";
import { whyDropped } from "./dropped.ts";
import { alwaysEmpty } from "./empty.ts";
import { explainIsolatedNodes } from "./isolated-nodes.ts";
import { type Explanation, holdersOf, type Missing, namesOf } from "./missing.ts";
import { whyNotInAnswer } from "./questions.ts";
import { RULES } from "./rules.ts";

/** Undefined if it is not certain that nobody told it. */
export function whyUntold(missing: Missing): Explanation | undefined {
  const { flow: knowledge, origin, lacking, fact, spreadOf } = missing;
  const { messages, isCompleteFor: isAllTold } = spreadOf(fact);
  const isOnItsWay = messages.some(({ dest }) => lacking.includes(dest));
  if (isOnItsWay || !isAllTold([...holdersOf(missing), ...lacking])) return undefined;
  const all = [...knowledge.run.messages.values()];
  if (all.some(isBetweenNodes)) return notPassedOn(missing) ?? withError(missing, silent(missing));
  const advice = [phrase("advice-tell-others")];
  if (!all.some((message) => typeOf(message) === "topology")) advice.push(phrase("advice-init-names-nodes"));
  const why = explainIsolatedNodes(knowledge.run, origin, advice);
  return why && withError(missing, { link: { kind: "untold", from: origin, to: lacking[0] ?? "" }, ...why });
}

/** A node that is silent may have logged why. */
function withError({ flow: knowledge, origin: node }: Missing, why: Explanation): Explanation {
  const error = findLoggedError((knowledge.run.logs.get(node) ?? []).map(({ line }) => line));
  if (error === null) return why;
  const logged = {
    kind: "node-logged",
    node,
    text: firstWords(error.message.replace(/^\/\S*\//, ""), 9),
  } as const;
  return { ...why, claims: [...why.claims, logged], advice: phrase("advice-error-stops-sending") };
}

const boxesOf = perRun((): Map<string, ToldBox> => new Map());

/** What one node told another; it is the same for all facts. */
const boxOf = (knowledge: ValueFlow, from: string, to: string): ToldBox =>
  getOrAdd(boxesOf(knowledge.run), `${from} ${to}`, () => toldBox(knowledge, from, to));

/** A node that tells another one facts, but not this one. */
function notPassedOn(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, lacking, origin } = missing;
  const reasons = holdersOf(missing).flatMap((from) =>
    lacking.flatMap((to): readonly Explanation[] => {
      const box = boxOf(knowledge, from, to);
      if (!box.entered.has(fact) || box.out.size === 0) return [];
      const part = box.heeded.entered.has(fact) ? box.heeded : box;
      const isZero = missing.all.every(({ value }) => value === 0);
      const guess = isZero ? RULES["all but 0"].advice : guessFrom(knowledge, part);
      const untold = cause({ kind: "value-not-sent-to-peer", from, to, ...namesOf(fact) }, guess);
      const why = whyDropped(knowledge.run, part, fact);
      // Where each node tells all others itself, nobody needs to pass anything on.
      const isDirect = from !== origin && boxOf(knowledge, origin, to).out.size > 0;
      if (
        isDirect &&
        why?.claims.some(
          (claim) => claim.kind === "value-dropped-by-rule" && claim.rule === "only from clients",
        )
      )
        return [];
      return [{ link: { kind: "untold", from, to }, ...(why ?? untold) }];
    }),
  );
  const certain = reasons.find(({ claims }) => claims[0]?.kind !== "value-not-sent-to-peer");
  return certain ?? whyNotInAnswer(missing) ?? reasons[0];
}

/** Asks about what came next on the link, if that was the same for nearly all facts that were left out. */
function guessFrom({ run, journal }: ValueFlow, { entered, out, events, to }: Box): Phrase | undefined {
  const timeOf = ({ kind, at, message }: BoxEvent) =>
    kind === "in" && message ? journal.arrivalPosition(message) : at;
  const onLink = events.filter(
    ({ kind, message, doesTell }) => kind === "told" || (message?.src === to && !doesTell),
  );
  const left = [...entered].flatMap(([fact, { message }]) => (out.has(fact) ? [] : (message ?? [])));
  const next = left.flatMap(
    (first) => onLink.find((one) => timeOf(one) > journal.arrivalPosition(first)) ?? [],
  );
  const isUsual = (is: (event: BoxEvent) => boolean) => next.filter(is).length > 0.8 * next.length;
  if (isUsual(({ kind }) => kind === "in"))
    return phrase("advice-acknowledgement-clears-queue", { to: String(to) });
  return isUsual(({ message }) => run.drops.has(message?.id ?? -1))
    ? phrase("advice-drops-while-unreachable", { to: String(to) })
    : undefined;
}

const ONCE = phrase("advice-timer-fires-once");

/** Whoever was given the fact told nobody, or only nodes that told nobody else. */
function silent(missing: Missing): Explanation {
  const { flow: knowledge, fact, lacking, origin, request, spreadOf } = missing;
  const link = { kind: "untold", from: origin, to: lacking[0] ?? "" } as const;
  const told = spreadOf(fact).messages.find(({ src }) => src === origin);
  const all = [...knowledge.run.messages.values()];
  const { id = 0, at = 0 } = all.findLast(isBetweenNodes) ?? {};
  // Most values were given after the last message between nodes.
  const later = all.filter((one) => one.id > id && knowledge.writtenValues.inRequest(one.id).length > 0);
  if (later.length > knowledge.writtenValues.all.length / 2)
    return { link, ...cause({ kind: "all-nodes-stopped-sending", at, messages: [id] }, ONCE) };
  if (told !== undefined) {
    const reached = {
      kind: "value-not-sent-by-holders",
      holders: holdersOf(missing),
      lacking,
      ...namesOf(fact),
    } as const;
    const advice = phrase("advice-send-to-all-neighbours");
    return { link, ...cause(reached, advice) };
  }
  const empty = alwaysEmpty(knowledge.run, origin, request);
  const guilty = empty?.claims[0]?.messages?.[0];
  if (empty !== undefined && guilty !== undefined) return { link, ...empty, guilty };
  const alone = { kind: "value-sent-to-no-node", node: origin, ...namesOf(fact) } as const;
  return { link, ...cause(alone) };
}
