/** Describes the operations of a model's history as story steps. */

import type { DescribedCall, DescribedOutcome } from "@gossip-glomers/checkers";
import type { Operation, Run } from "@gossip-glomers/trace";
import { findAskedNode, nameClient } from "../evidence/operations.ts";
import { abbreviateMiddle } from "../wording/abbreviate-middle.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { StepMarks } from "./steps.ts";
import type { WitnessOperation } from "./witness-operation.ts";

/** Sentences abbreviate calls, results and states to this length. */
export const MAX_VALUE_CHARS = 48;

/** Replies in steps may be longer, because a step has more room than a headline. */
const MAX_REPLY_CHARS = 100;

export function abbreviateOutcome(
  outcome: DescribedOutcome,
  abbreviate: (text: string) => string = (text) => abbreviateMiddle(text, MAX_VALUE_CHARS),
): DescribedOutcome {
  return outcome.type === "ok" && outcome.output !== null
    ? { type: "ok", output: abbreviate(outcome.output) }
    : outcome;
}

export function describeCall(call: DescribedCall, reply: StepMarks = {}): WitnessOperation {
  return { operation: call.completion ?? call.invocation, focus: { on: "call", call }, reply };
}

/** Describes an operation in the model's notation. Returns undefined if it does not belong to `call`. */
export function describeModelCall(run: Run, operation: Operation, call: DescribedCall): Phrase | undefined {
  const params = {
    client: nameClient(run, call.invocation),
    call: abbreviateMiddle(call.text, MAX_VALUE_CHARS),
  };
  if (operation.index === call.invocation.index)
    return phrase("step-model-request", { ...params, node: findAskedNode(run, operation) ?? null });
  if (operation.index !== call.completion?.index) return undefined;
  const outcome = abbreviateOutcome(call.outcome, (output) => abbreviateMiddle(output, MAX_REPLY_CHARS));
  return phrase("step-model-reply", { ...params, outcome });
}

/** @param calls the calls, sorted by completion time. The last call got the wrong reply. */
export function describeCalls(calls: readonly DescribedCall[]): readonly WitnessOperation[] {
  return calls.toReversed().map((call, index) => describeCall(call, index === 0 ? { isWrong: true } : {}));
}
