/** An offence as a story: what a client suffered, why, and the steps that show it. */

import {
  elementsOf,
  formatValue,
  type Identity,
  isWrite,
  type MicroOperation,
  type Transaction,
  type Witness,
} from "@gossip-glomers/checkers";
import { type Datum, isClient, isVector, type SendEvent } from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { buildCase as tellClaims } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { hasShortBody } from "../wording/body-excerpt.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { ofCircle } from "./circle.ts";
import { whyStale } from "./missed.ts";
import { ofRead, type Plot } from "./plots.ts";
import type { Scene } from "./scene.ts";

/** What is said of several mistakes, or of the same as another claim. */
const MISTAKES: { readonly [kind: string]: string | null } = {
  "one-by-one": "had-it-late",
  "answered-without": null,
};

/** A story, and which mistake it shows: the kind of what is claimed of it; null if no cause is known. */
export interface Told extends FindingCase {
  readonly mistake: string | null;
}

export function tell(scene: Scene, anomaly: Witness): Told {
  const { reader } = anomaly;
  const {
    headline,
    why: known,
    advice,
    witness,
  } = ofChanged(scene, [reader, ...othersIn(anomaly)]) ??
  (anomaly.kind === "cycle" ? ofCircle(scene, anomaly.edges) : ofRead(scene, anomaly));
  // Whatever went wrong, an old answer of a service may have led to it.
  const why = known ?? whyStale(scene, witness ?? reader, anomaly.step);
  const { claims = [] } = why ?? {};
  const { kind = "" } = claims[0] ?? {};
  const others = [witness ?? reader, ...othersIn(anomaly)].filter((one) => one !== reader);
  const edges = anomaly.kind === "cycle" ? anomaly.edges : [];
  const steps = [anomaly.step, ...edges.flatMap(({ fromStep, toStep }) => [fromStep, toStep])];
  const isSource = (one: MicroOperation) =>
    isWrite(one) && one.value === elementsOf(anomaly.step.value).at(-1);
  if (anomaly.kind === "internal" && why === undefined) steps.push(...reader.steps.filter(isSource));
  const keys = new Set(steps.flatMap((step) => step?.keyIdentity ?? []));
  const told = tellClaims({
    ...{ headline, claims, advice: why?.advice ?? advice, at: reader.completion.time },
    // What matters most comes first: what proves it, the wrong answer, then as many others as there is room for.
    steps: [
      ...(why === undefined ? [] : proofOf(scene, why)),
      ...[reader, ...others].flatMap((one) => stepsOfOne(scene, one, keys, one === (witness ?? reader))),
    ],
  });
  const operations = [...new Set([...others, reader])].map(({ completion }) => completion.index);
  return { ...told, mistake: kind in MISTAKES ? (MISTAKES[kind] ?? null) : kind || null, operations };
}

/** Answers that have other writes than were asked for: all that follows from them is no use. */
export function ofChanged(scene: Scene, transactions: readonly Transaction[]): Plot | undefined {
  const textOf = ({ kind, key, value }: MicroOperation): string => {
    const name = kind === "read" ? "r" : scene.isList ? "append" : "w";
    return `["${name}", ${formatValue(key)}, ${value === null ? value : formatValue(value)}]`;
  };
  const isAltered = ({ status, steps, requestedSteps }: Transaction): boolean =>
    status === "ok" && steps !== requestedSteps;
  for (const one of transactions)
    for (const [place, asked] of isAltered(one) ? one.requestedSteps.entries() : []) {
      const step = one.steps[place];
      const [text, got] = [textOf(asked), step ? textOf(step) : "nothing"];
      if ((isWrite(asked) || step === undefined) && text !== got)
        return {
          headline: { kind: "answered-otherwise", node: scene.who(one), text, got },
          advice: phrase("advice-repeat-every-step"),
          witness: one,
        };
    }
  return undefined;
}

/** The transactions beside the reader that it takes to understand an anomaly. */
function othersIn(anomaly: Witness): readonly Transaction[] {
  if (anomaly.kind === "cycle")
    return anomaly.edges.map(({ from }) => from).filter((one) => one !== anomaly.reader);
  if ("writer" in anomaly) return [anomaly.writer];
  return "other" in anomaly ? [anomaly.other] : [];
}

/** The messages that claims name, of which the last went wrong. */
function proofOf(scene: Scene, { claims, isInternal: isInside = false }: Cause): readonly Step[] {
  const steps = claims.flatMap((claim) =>
    (claim.messages ?? []).flatMap((id) => {
      const message = scene.run.messages.get(id);
      return message === undefined || isClient(message.src) ? [] : [stepFor(scene, claim, message)];
    }),
  );
  return steps.map((step, place) =>
    place === steps.length - 1 && !isInside ? { ...step, isGuilty: true } : step,
  );
}

/** A message as it is, or what a long one says of the key of a claim: `n0 sends n1 [3,4] for key 9`. */
function stepFor({ run, isList }: Scene, claim: Claim, message: SendEvent): Step {
  const { src, dest, id } = message;
  const facts = ValueFlow.of(run).carriedBy(message);
  const keys = ["key" in claim ? claim.key : "", "otherKey" in claim ? claim.otherKey : ""];
  const key = keys.find((one) => facts.some((fact) => fact.key === one)) ?? keys[0];
  const elements = facts.flatMap((fact) => (fact.key === key ? fact.value : []));
  const step = quotedStep(run, message, key);
  if (elements.length === 0 || hasShortBody(message)) return step;
  const sends = phrase("step-sends-key", { from: src, to: dest, key: String(key), values: elements, isList });
  return { ...step, phrase: appendDeliveryOutcome(run, id, sends) };
}

/** Lists are shown whole up to twice Maelstrom's usual length: the value that a story is about may be anywhere in them. */
const inFull = (value: Datum): string =>
  isVector(value) && value.length <= 32 ? `[${value.map(formatValue)}]` : formatValue(value);

/** What a client asked for, as far as it matters, and what it was told. */
export function stepsOfOne(
  scene: Scene,
  transaction: Transaction,
  keys: ReadonlySet<Identity>,
  isWrong: boolean,
): readonly Step[] {
  const { run, isList } = scene;
  const { invocation, completion, process, status, steps, requestedSteps } = transaction;
  const write = isList ? "append" : "write";
  const wish = (step: MicroOperation, at: number, all: readonly MicroOperation[]) =>
    ({
      f: isWrite(step) ? write : "read",
      key: formatValue(step.key),
      value: formatValue(step.value),
      isSameKey: all[at - 1]?.keyIdentity === step.keyIdentity,
    }) as const;
  const isMeant = ({ keyIdentity }: MicroOperation): boolean => keys.has(keyIdentity);
  const reads = steps
    .filter((step) => isMeant(step) && !isWrite(step))
    .map(({ key, value }) => ({
      key: formatValue(key),
      value: elementsOf(value).length === 0 ? null : inFull(value),
    }))
    .filter(({ key, value }, at, all) => key !== all[at - 1]?.key || value !== all[at - 1]?.value);
  const client = scene.clientOf(transaction);
  const meant = requestedSteps.filter(isMeant);
  const sentence = phrase("step-transaction", { client, steps: meant.map(wish) });
  const request = requestStep(run, invocation, { phrase: sentence });
  if (completion === invocation) return [request];
  const answer = replyStep(run, completion, { isWrong });
  const parties = { node: answer.node ?? `process ${process}`, client };
  const confirmed =
    reads.length === 0
      ? phrase("step-confirms-transaction", parties)
      : phrase("step-answers-transaction", { ...parties, hasWrites: meant.some(isWrite), reads });
  const told = status === "fail" ? phrase("step-refuses-transaction", parties) : confirmed;
  const forwards = findHandling(run, completion)?.forwards ?? [];
  return [
    request,
    status === "info" ? answer : { ...answer, phrase: told },
    ...forwards.map(({ request: { src, dest, id } }) =>
      messageStep(run, id, { phrase: phrase("step-forwards", { from: src, to: dest }) }),
    ),
  ];
}
