/** Explains why a history of transactions, or a consistency model, was not checked or not decided. */

import {
  formatValue,
  isSameDatum,
  type UncheckableReason,
  type UndecidedModel,
} from "@gossip-glomers/checkers";
import { type Datum, Keyword, type Operation, type Run } from "@gossip-glomers/trace";
import { buildFindings } from "../cases/build-findings.ts";
import { listItems } from "../evidence/operation-values.ts";
import { findInvocation } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { describeNodeOrClient } from "../steps/history-params.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { nodeValue, type Phrase, phrase } from "../wording/phrase.ts";

/**
 * Warns about models that Elle recognises but does not check. Elle defines no anomalies for these models, so
 * every history passes.
 */
export function explainUncheckedModels(run: Run, models: readonly string[]): readonly Finding[] {
  if (models.length === 0) return [];
  return buildFindings(run, "unchecked-model", "warning", [
    {
      headline: phrase("models-unchecked", { models }),
      because: [phrase("models-without-anomalies", { models })],
    },
  ]);
}

export function explainUndecidedModels(run: Run, undecided: readonly UndecidedModel[]): readonly Finding[] {
  return undecided.flatMap(({ model, cause, weakerModel }) => {
    const headline = phrase("consistency-model-undecided", { model });
    const because = describeUndecided(cause);
    if (weakerModel !== null) because.push(phrase("weaker-model-holds", { model: weakerModel }));
    const operations = cause.reason === "repeated-values" ? [cause.read.transaction.completion.index] : [];
    return buildFindings(run, cause.reason, "error", [{ headline, because, operations }]);
  });
}

function describeUndecided(cause: UndecidedModel["cause"]): Phrase[] {
  switch (cause.reason) {
    case "budget-exhausted":
      return [phrase("search-out-of-budget", { count: cause.steps })];
    case "aborted":
      return [phrase("search-interrupted")];
    case "repeated-values":
      return [
        phrase("read-is-ambiguous", { key: formatValue(cause.read.step.key) }),
        phrase("advice-write-unique-values"),
      ];
    case "no-complete-check":
      return [phrase("no-complete-check", { model: cause.strongerModel })];
  }
}

/** Explains a history that breaks one of Elle's assumptions, so that its analysis stops. */
export function explainUncheckable(run: Run, reason: UncheckableReason): readonly Finding[] {
  const last = reason.operations.at(-1);
  const altered = findAlteredWrite(run, reason)?.completion;
  return buildFindings(run, reason.kind, "error", [
    {
      ...describeUncheckable(run, reason),
      steps:
        altered === undefined ? [] : [requestStep(run, altered), replyStep(run, altered, { isWrong: true })],
      operations: reason.operations.map(({ index }) => index),
      ...(last === undefined ? {} : { at: last.time }),
    },
  ]);
}

export function describeUncheckable(
  run: Run,
  reason: UncheckableReason,
): { readonly headline: HeadlinePhrase; readonly because: readonly Phrase[] } {
  if (reason.kind === "unknown-consistency-model") {
    return {
      headline: phrase("models-unknown", { models: reason.models }),
      because: [phrase("advice-known-models")],
    };
  }
  const altered = findAlteredWrite(run, reason);
  if (altered !== undefined) {
    const { completion, requested, returned } = altered;
    const steps = { requested: nodeValue(run, requested), returned: nodeValue(run, returned) };
    return {
      headline: phrase("reply-invents-write", { ...describeNodeOrClient(run, completion), ...steps }),
      because: [phrase("advice-repeat-every-step")],
    };
  }
  const [party = { node: "A node" }] = reason.operations.map((operation) =>
    describeNodeOrClient(run, operation),
  );
  if (reason.kind === "mixed-keys") {
    const [key, otherKey] = reason.keys;
    const examples = {
      keyType: typeof key,
      key: formatValue(key),
      otherKeyType: typeof otherKey,
      otherKey: formatValue(otherKey),
    };
    return { headline: phrase("mixed-keys", party), because: [phrase("advice-keep-key-types", examples)] };
  }
  const entry = { key: formatValue(reason.key), value: formatValue(reason.value) };
  switch (reason.kind) {
    case "phantom-element":
      return {
        headline: phrase("phantom-element", { ...party, ...entry }),
        because: [phrase("phantom-element-stops-check")],
      };
    case "duplicate-append":
      return { headline: phrase("duplicate-append", entry), because: [phrase("duplicate-stops-check")] };
    case "duplicate-write":
      return { headline: phrase("duplicate-write", entry), because: [phrase("duplicate-stops-check")] };
    case "read-is-no-list":
      return {
        headline: phrase("read-is-not-a-list", { ...party, ...entry }),
        because: [phrase("advice-read-returns-list")],
      };
  }
}

interface AlteredWrite {
  readonly completion: Operation;
  readonly requested: Datum;
  readonly returned: Datum;
}

/**
 * Finds a reply that reports a different write than the client requested. Elle trusts the reply, and may
 * therefore report a duplicate write.
 */
function findAlteredWrite(run: Run, reason: UncheckableReason): AlteredWrite | undefined {
  if (reason.kind !== "duplicate-append" && reason.kind !== "duplicate-write") return undefined;
  for (const completion of reason.operations) {
    const requestedSteps = listItems(findInvocation(run, completion).value);
    for (const [index, returned] of listItems(completion.value).entries()) {
      const requested = requestedSteps[index] ?? null;
      const [f] = listItems(returned);
      const isWrite = f instanceof Keyword && f.name !== "r";
      if (isWrite && !isSameDatum(requested, returned)) return { completion, requested, returned };
    }
  }
  return undefined;
}
