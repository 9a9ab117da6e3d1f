/**
 * Answers from a try that was refused. A node reads a key and answers with that, but its cas fails; the next one succeeds on newer
 * data. So the store is right, and only the answer is old.
 */

import {
  elementsOf,
  formatValue,
  isWrite,
  type MicroOperation,
  type MissedWrite,
  type Run,
} from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import type { Handling } from "../evidence/handling.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { callsFor, readsFor } from "./holder.ts";
import type { Scene } from "./scene.ts";
import { dataCalls, elementsFor, hasFor } from "./versions.ts";

/** What a cas expected to find in a key. */
const foundBy = (call: ServiceCall, key: Datum) => elementsFor({ ...call, value: call.from }, key) ?? [];

/** Whether a cas was to store a write that it did not expect to be there yet. */
const adds = (call: ServiceCall, { key, value }: MicroOperation): boolean =>
  call.type === "cas" && hasFor(call, key, value) && !foundBy(call, key).includes(value);

/** Each cas that was to store a write of a transaction. */
export const triesOf = (run: Run, steps: readonly MicroOperation[], handling: Handling): ServiceCall[] =>
  callsFor(run, handling).filter((call) => steps.some((step) => isWrite(step) && adds(call, step)));

export const timesIn = (list: readonly Datum[], value: Datum): number =>
  list.filter((one) => one === value).length;

/** One cas that stored an append several times, with the tries before it. */
export function whyAddedAgain(scene: Scene, write: MicroOperation): Cause | undefined {
  const tries = dataCalls(scene.run).filter((call) => adds(call, write));
  const stored = tries.find(({ isOk: isDone }) => isDone);
  const count = stored ? timesIn(elementsFor(stored, write.key) ?? [], write.value) : 0;
  if (stored === undefined || count < 2) return undefined;
  const refused = tries.slice(0, Math.min(tries.indexOf(stored), 3));
  const messages = [...refused, stored].map(({ reply: answer }) => answer.id);
  const named = { node: stored.node, key: formatValue(write.key), value: formatValue(write.value) };
  return cause({ kind: "added-again", ...named, count, messages }, phrase("advice-retry-from-fresh-copy"));
}

/** Undefined unless the try that succeeded found what the answer lacks. */
export function whyFirstTry(
  { run, isList }: Scene,
  { from: { steps }, fromStep, toStep }: MissedWrite,
  handling: Handling,
): Cause | undefined {
  const { key, value: got } = fromStep;
  const tries = triesOf(run, steps, handling);
  const others = (list: readonly Datum[]) =>
    `${list.filter((value) => !steps.some((step) => isWrite(step) && step.key === key && step.value === value))}`;
  const isGot = (found: readonly Datum[] | undefined) =>
    found !== undefined && others(found) === others(elementsOf(got));
  const refused = tries.find((one) => !one.isOk && isGot(elementsFor({ ...one, value: one.from }, key)));
  const stored = tries.findLast(({ isOk: isDone }) => isDone);
  if (stored === undefined || refused === undefined) return undefined;
  const found = foundBy(stored, key);
  // A register may have been given yet another value.
  if (isList ? !found.includes(toStep.value) : isGot(found)) return undefined;
  const read = readsFor(run, handling).find((one) => isGot(elementsFor(one, key)));
  const messages = [read?.reply, refused.reply, stored.request].flatMap((one) => one?.id ?? []);
  const named = { node: handling.node, service: stored.service, key: formatValue(key) };
  return {
    claims: [
      { kind: "first-try", ...named, got: formatValue(isList ? [...found] : (found[0] ?? null)), messages },
    ],
    advice: phrase("advice-answer-with-last-try"),
    isInternal: true,
  };
}
