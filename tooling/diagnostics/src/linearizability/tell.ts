import { formatValue, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import { describeRequest } from "../steps/describe-operation.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep, requestStep, type StepOverrides } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { type Advice, phrase } from "../wording/phrase.ts";
import type { Done } from "./claims.ts";
import { type Deed, idsOf } from "./deeds.ts";
import type { RefusedYetDone } from "./refused.ts";

export interface Explained extends FindingCase {
  /** Faults with the same are told as one. */
  readonly advice: Advice | undefined;
}

/** @param seen who found what should not have been done */
export function tellRefused(run: Run, refused: RefusedYetDone, seen: readonly Deed[]): Explained {
  const { deed, done, code } = refused;
  const { src: node, dest: other } = done.request;
  const exchanges = [done, refused.refused ?? []].flat().sort((one, two) => one.request.id - two.request.id);
  const isRepeated = exchanges.length > 1;
  const messages = [...idsOf(deed).messages, done.request.id, done.reply.id];
  const claim: Claim = isRepeated
    ? { kind: "did-it-once", node, other, messages: exchanges.map(({ request }) => request.id) }
    : { kind: "another-did-it", node, other, number: code, messages };
  const advice = isRepeated
    ? phrase("advice-apply-repeated-request-once")
    : phrase("advice-unknown-outcome-is-error-0");
  const steps = [
    ...stepsOf(run, deed, isRepeated ? {} : { isGuilty: true }),
    ...exchanges.flatMap(({ request, reply }, place) => [
      { ...quotedStep(run, request), ...(place > 0 ? { isGuilty: true } : {}) },
      quotedStep(run, reply),
    ]),
    ...seen.flatMap((one) => stepsOf(run, one)),
  ];
  const { key, f, expected = null, wish } = deed;
  const refusedWish = describeRequest({ f, value: [key, f === "cas" ? [expected, wish] : wish] });
  const headline: Claim = {
    kind: "refused-yet-done",
    node,
    wish: refusedWish,
    isSeen: seen.length > 0,
    ...idsOf(deed),
  };
  return {
    ...buildCase({ headline, claims: [claim], advice, steps, at: (seen[0] ?? deed).end.time }),
    advice,
  };
}

/**
 * The operations that contradict each other, and why it came to that.
 *
 * @param wrong the one with the wrong answer
 */
export function story(
  run: Run,
  ofKey: readonly Deed[],
  told: readonly Deed[],
  wrong: Deed,
  { claims, advice }: Cause,
): Explained {
  const ids = claims.flatMap(({ messages = [] }) => messages);
  const proofs = ids.flatMap((id) => run.messages.get(id) ?? []);
  const last = proofs.slice(-1).find(({ src, dest }) => !isClient(src) && !isClient(dest))?.id;
  // Of several changes that are under way, each confirmation needs its client's name.
  const isAlone = (deed: Deed) =>
    told.every((one) => one === deed || one.completedAt < deed.invokedAt || one.invokedAt > deed.completedAt);
  const confirmed = ({ f, outcome, request }: Deed) =>
    f === "read" || outcome !== "ok" || request === undefined
      ? {}
      : { phrase: phrase("step-confirms-change", { node: request.dest, client: request.src }) };
  const steps = [
    ...told.toReversed().flatMap((deed) =>
      stepsOf(run, deed, {
        ...(deed === wrong ? { isWrong: true } : {}),
        ...(isAlone(deed) ? {} : confirmed(deed)),
      }),
    ),
    // Where a client's message comes last, those between nodes were as they should be.
    ...proofs.map((message) => ({
      ...quotedStep(run, message),
      ...(message.id === last ? { isGuilty: true } : {}),
    })),
  ];
  const operations = told.map(({ end }) => end.index);
  const at = wrong.end.time;
  return {
    ...buildCase({ headline: headlineOf(ofKey, told), claims, advice, steps, at }),
    operations,
    advice,
  };
}

function headlineOf(ofKey: readonly Deed[], told: readonly Deed[]): Claim {
  const [last, other, ...more] = told.toReversed();
  const key = formatValue(last?.key ?? null);
  const several: Claim = { kind: "no-order-of-several", key, count: told.length, ...idsOf(...told) };
  if (last === undefined) return several;
  const named = { key, wrong: doneBy(last), ...idsOf(...told) };
  if (other === undefined) {
    const makers = ofKey.filter(
      (deed) =>
        deed !== last &&
        deed.f !== "read" &&
        deed.invokedAt < last.completedAt &&
        isSameDatum(deed.wish, last.expected),
    );
    return makers.some(({ outcome }) => outcome !== "fail")
      ? { kind: "no-order-at-all", ...named }
      : { kind: "never-written", ...named, isRefused: makers.length > 0 };
  }
  const areAlike = last.f === "cas" && other.f === "cas" && isSameDatum(last.expected, other.expected);
  return more.length === 0 && (other.completedAt < last.invokedAt || areAlike)
    ? { kind: "no-order", ...named, other: doneBy(other) }
    : several;
}

export function doneBy({ node, f, expected, wish }: Deed): Done {
  return {
    node,
    f,
    found: f === "write" ? null : formatValue(expected ?? null),
    made: f === "read" ? null : formatValue(wish),
  };
}

/** What a client asked, who passed it on, and what it was told. */
function stepsOf(run: Run, { end, handling, outcome }: Deed, marks: StepOverrides = {}): readonly Step[] {
  return [
    requestStep(run, end),
    ...(outcome === "info" ? [] : [replyStep(run, end, marks)]),
    ...(handling?.forwards ?? []).map(({ firstAttempt: first }) =>
      messageStep(run, first, { phrase: phrase("step-forwards", { from: first.src, to: first.dest }) }),
    ),
  ];
}
