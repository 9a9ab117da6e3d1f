/** Explains why a history of transactions, or a consistency model, was not checked or not decided. */
import {
  formatValue,
  isSameDatum,
  type Run,
  type UncheckableReason,
  type UndecidedModel,
} from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { nameHandler } from "../evidence/handling.ts";
import { valuesWrittenBy } from "../evidence/operation-values.ts";
import { findInvocation } from "../evidence/operations.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Elle has names for more models than it has anomalies, and calls every history valid under the others. */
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
  const altered = findUnrequestedWrite(run, reason);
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
): { readonly headline: Phrase; readonly because: readonly Phrase[] } {
  if (reason.kind === "unknown-consistency-model") {
    return {
      headline: phrase("models-unknown", { models: reason.models }),
      because: [phrase("advice-known-models")],
    };
  }
  const [node = "A node"] = reason.operations.map((operation) => nameHandler(run, operation));
  if (reason.kind === "mixed-keys") {
    const [key, otherKey] = reason.keys;
    const examples = {
      keyType: typeof key,
      key: formatValue(key),
      otherKeyType: typeof otherKey,
      otherKey: formatValue(otherKey),
    };
    return { headline: phrase("mixed-keys", { node }), because: [phrase("advice-keep-key-types", examples)] };
  }
  const entry = { key: formatValue(reason.key), value: formatValue(reason.value) };
  const altered = findUnrequestedWrite(run, reason);
  switch (reason.kind) {
    case "phantom-element":
      return {
        headline: phrase("phantom-element", { node, ...entry }),
        because: [phrase("phantom-element-stops-check"), phrase("advice-read-returns-list")],
      };
    case "duplicate-append":
      return { headline: phrase("duplicate-append", entry), because: [phrase("duplicate-stops-check")] };
    case "duplicate-write":
      if (altered !== undefined) {
        const headline = phrase("reply-invents-write", { node: nameHandler(run, altered), ...entry });
        return { headline, because: [phrase("advice-repeat-every-step")] };
      }
      return { headline: phrase("duplicate-write", entry), because: [phrase("duplicate-stops-check")] };
    case "read-is-no-list":
      return {
        headline: phrase("read-is-not-a-list", { node, ...entry }),
        because: [phrase("advice-read-returns-list")],
      };
  }
}

/** Elle believes a reply even about writes, so a node can make a write appear twice. Finds that reply. */
function findUnrequestedWrite(run: Run, reason: UncheckableReason): Operation | undefined {
  if (reason.kind !== "duplicate-write") return undefined;
  const isRequested = (completion: Operation) =>
    valuesWrittenBy(findInvocation(run, completion)).some(
      ([value, key]) => key === String(reason.key) && isSameDatum(value, reason.value),
    );
  return reason.operations.find((completion) => !isRequested(completion));
}
