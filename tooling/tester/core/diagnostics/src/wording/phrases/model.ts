/**
 * Wording for histories that contradict a model or an invariant. Calls, states and results are already
 * formatted.
 */

import type { DescribedOutcome } from "@gossip-glomers/checkers";
import { pluralize } from "../english.ts";
import { firstWords } from "../excerpts.ts";
import type { HistoryParams } from "../params.ts";

interface CallOutcome extends Pick<HistoryParams, "server"> {
  readonly call: string;
  readonly outcome: DescribedOutcome;
}

export function formatServer({ server }: HistoryParams): string {
  return server === undefined ? "" : ` on ${server}`;
}

/** Formats a call's outcome as a verb phrase, such as `returned 3`. */
export function printOutcome(outcome: DescribedOutcome): string {
  if (outcome.type === "info") return "has an unknown outcome";
  if (outcome.type === "ok") return outcome.output === null ? "succeeded" : `returned ${outcome.output}`;
  return outcome.error === null ? "failed" : `failed with the error ${outcome.error}`;
}

/** Formats the outcomes as a list of alternatives, such as `1, 2 or 3`. */
function printAlternatives(outcomes: readonly DescribedOutcome[]): string {
  const nouns = outcomes.map((outcome) => {
    if (outcome.type === "fail") return `the error ${outcome.error}`;
    if (outcome.type === "ok" && outcome.output !== null) return outcome.output;
    return "success";
  });
  const last = nouns.pop() ?? "nothing";
  return nouns.length === 0 ? last : `${nouns.join(", ")} or ${last}`;
}

/** Prints a short label for the picture, such as `ok` or `error locked`. */
function printResult(outcome: DescribedOutcome): string {
  if (outcome.type === "info") return "unknown";
  if (outcome.type === "ok") return outcome.output ?? "ok";
  return outcome.error === null ? "error" : `error ${outcome.error}`;
}

export const MODEL_WORDING = {
  "message-delivered-twice": (p: { from: string; to: string; type: string }): string =>
    `The network delivered ${p.from}'s "${firstWords(p.type, 2)}" to ${p.to} twice.`,

  "model-allows-only": (p: CallOutcome & { readonly allowed: readonly DescribedOutcome[] }): string =>
    `${p.call}${formatServer(p)} ${printOutcome(p.outcome)}, but the model allows only ${printAlternatives(p.allowed)}.`,
  "model-forbids": (p: CallOutcome): string =>
    `${p.call}${formatServer(p)} ${printOutcome(p.outcome)}, which the model does not allow at that point.`,
  "model-state-after": (p: HistoryParams & { call: string; state: string }): string =>
    `After ${p.call}${formatServer(p)}, the state is ${p.state}.`,
  "model-state-seen-earlier": (
    p: CallOutcome & Record<"client" | "laterClient" | "laterCall", string>,
  ): string =>
    `${p.client}'s ${p.call} had already ${printOutcome(p.outcome)} before ${p.laterClient}'s ${p.laterCall} began.`,
  "model-state-unchanged": (p: { state: string }): string => `The state is still ${p.state}.`,
  "model-several-states": (p: { count: number; hasMore: boolean }): string =>
    p.hasMore
      ? "None of the possible states allows it."
      : `There are ${p.count} possible states at that point.`,
  "model-witness": (p: { count: number }): string =>
    p.count === 1
      ? "That result is impossible, whichever other operations took effect."
      : `These ${p.count} operations contradict each other, whichever others took effect.`,
  "model-witness-with-earlier": (p: { count: number; earlierCount: number }): string =>
    p.count === 1
      ? "No order of the earlier operations explains it."
      : `These ${p.count} operations contradict each other, given the ${pluralize(p.earlierCount, "operation")} before them.`,
  "model-refuses-unknown-outcome": (p: { call: string }): string =>
    `But ${p.call} has an unknown outcome, and the model did not let it take effect.`,
  "advice-step-without-reply":
    "If it may have taken effect, the model's step must return a result even when no reply was observed.",
  "model-failure-took-effect": (p: CallOutcome): string =>
    `That reply would be legal if ${p.call} took effect, but it ${printOutcome(p.outcome)}.`,
  "advice-definite-error":
    "A definite error guarantees that nothing happened. If unsure, reply with error 0 or 13.",
  "detail-model-more-states": (p: { count: number; hasMore: boolean }): string =>
    `… and ${p.hasMore ? "at least " : ""}${p.count} more.`,
  "detail-model-allows": (p: { state: string; allowed: readonly DescribedOutcome[] }): string =>
    `In the state ${p.state}, the model allows ${printAlternatives(p.allowed)}.`,
  "label-model-key": (p: { key: string }): string => `key ${p.key}`,
  "model-result": (p: { outcome: DescribedOutcome }): string => printResult(p.outcome),

  "model-search-undecided": (p: CallOutcome): string =>
    `The search found no order in which ${p.call} ${printOutcome(p.outcome)}, and gave up.`,
  "model-search-undecided-progress": (p: { steps: number; unknownCount: number }): string =>
    `It took ${p.steps} steps, with ${pluralize(p.unknownCount, "operation")} of unknown outcome. ` +
    "The history is linearizable before that reply.",
  "advice-smaller-search": "Fewer clients, fewer timeouts or more keys make the search smaller.",

  /** The message comes from the invariant. */
  "invariant-violated": (p: { message: string }): string => p.message,
  "model-error": (p: { problem: string }): string => `There is no verdict, because ${p.problem}.`,

  "step-model-request": (p: { client: string; node: string | null; call: string }): string =>
    p.node === null ? `${p.client} calls ${p.call}` : `${p.client} calls ${p.call} on ${p.node}`,
  "step-model-reply": (p: CallOutcome & { readonly client: string }): string =>
    `${p.client}'s ${p.call} ${printOutcome(p.outcome)}`,
} as const;
