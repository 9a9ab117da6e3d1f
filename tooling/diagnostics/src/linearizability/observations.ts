/**
 * Explains a register that is not linearizable only because of observations that Maelstrom ignores: "key does
 * not exist", "precondition failed" and reads of null.
 */
import {
  type ClientRegisterOp,
  formatValue,
  isSameDatum,
  type RegisterResult,
  type Run,
  searchLinearization,
} from "@gossip-glomers/checkers";
import type { Datum, Operation } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { describeReply, describeRequest } from "../steps/describe-operation.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { listPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { ZERO_IS_FALSE } from "./explain.ts";

/** The number of recent observations that are tested for being part of a contradiction. */
const MAX_TESTED_OBSERVATIONS = 10;

/** The budget of each such test is this many steps, plus one for each operation. */
const TEST_BUDGET_STEPS = 20_000;

const MAX_SHOWN_WRITES = 2;

/**
 * @param run has a key in every value
 * @param blocked the operation that cannot be linearized
 */
export function explainObservation(
  run: Run,
  register: RegisterResult,
  blocked: ClientRegisterOp,
): FindingCase {
  return (
    explainMissingKey(run, register, blocked) ??
    explainRejectedCas(run, register, blocked) ??
    explainContradiction(run, register, blocked)
  );
}

/** The key was reported missing after it had held a value. */
function explainMissingKey(
  run: Run,
  { key, ops }: RegisterResult,
  blocked: ClientRegisterOp,
): FindingCase | null {
  if (blocked.expected !== null || !isObservation(blocked)) return null;
  if (ops.some(({ written }) => written === null)) return null;
  const earlier = ops.filter((op) => op.completedAt < blocked.invokedAt && (valueAfter(op) ?? null) !== null);
  const witness = earlier.findLast(({ written }) => written !== undefined) ?? earlier.at(-1);
  if (witness === undefined) return null;

  const wrong = keyedEnd(run, blocked);
  const node = replierOf(run, wrong);
  const value = valueAfter(witness) ?? null;
  const crashes = faultSteps(run, witness.end.time, wrong.time).filter(
    ({ role }) => role === "killed" || role === "restarted",
  );
  const wasKilled = crashes.some((step) => step.role === "killed" && step.node === node);
  let advice = listPhrases(explainReadWithoutServiceCall(run, wrong)?.advice);
  // The last change may instead have been a concurrent one to 0, which a node may take for a missing value.
  const zero = ops.findLast(
    ({ written, invokedAt, completedAt }) =>
      written === 0 &&
      completedAt >= witness.completedAt &&
      completedAt < Number.POSITIVE_INFINITY &&
      invokedAt < blocked.completedAt,
  );
  if (value === 0 || zero !== undefined) advice = [ZERO_IS_FALSE];
  if (wasKilled) advice = [phrase("killed-in-between", { node }), phrase("advice-survive-crash")];

  const params = { node, key: formatValue(key), content: formatValue(value) };
  return {
    ...evidence(run, [...new Set([witness, zero ?? witness])], blocked, crashes),
    headline: phrase(
      wrong.type === "ok" ? "null-read-of-written-key" : "written-key-reported-missing",
      params,
    ),
    because: [describeWitness(run, witness, blocked), ...advice],
  };
}

/** A cas was rejected although the key held its `from` throughout. */
function explainRejectedCas(
  run: Run,
  { key, ops }: RegisterResult,
  blocked: ClientRegisterOp,
): FindingCase | null {
  const { excluded } = blocked;
  if (excluded === undefined) return null;
  const witness = ops.findLast((op) => {
    const value = valueAfter(op);
    return op.completedAt < blocked.invokedAt && value !== undefined && isSameDatum(value, excluded);
  });
  if (witness === undefined) return null;
  const mayHaveChanged = ops.some(
    ({ written, invokedAt, completedAt }) =>
      written !== undefined &&
      !isSameDatum(written, excluded) &&
      completedAt > witness.invokedAt &&
      invokedAt < blocked.completedAt,
  );
  if (mayHaveChanged) return null;
  const node = replierOf(run, blocked.end);
  return {
    ...evidence(run, [witness], blocked),
    headline: phrase("matching-cas-rejected", {
      node,
      key: formatValue(key),
      content: formatValue(excluded),
    }),
    because: [
      describeWitness(run, witness, blocked),
      phrase("no-change-in-between"),
      phrase("advice-error-22-means-mismatch"),
    ],
  };
}

/** The general case shows the latest writes, and an observation without which there would be an order. */
function explainContradiction(run: Run, { ops }: RegisterResult, blocked: ClientRegisterOp): FindingCase {
  const prefix = ops
    .filter(({ invokedAt }) => invokedAt < blocked.completedAt)
    .map((op) =>
      op.completedAt > blocked.completedAt ? { ...op, completedAt: Number.POSITIVE_INFINITY } : op,
    );
  const completed = prefix.filter((op) => op !== blocked && Number.isFinite(op.completedAt));
  const budget = { configurations: TEST_BUDGET_STEPS + prefix.length };
  const conflicting = completed
    .filter(isObservation)
    .slice(-MAX_TESTED_OBSERVATIONS)
    .findLast((observation) => {
      const others = prefix.filter((op) => op !== observation);
      return searchLinearization(others, budget).valid === true;
    });
  const shown = completed.filter(({ written }) => written !== undefined).slice(-MAX_SHOWN_WRITES);
  const because = [phrase("errors-are-observations")];
  if (conflicting !== undefined) {
    shown.push(conflicting);
    because.unshift(phrase("conflicts-with-reply", nameReply(run, conflicting)));
  }
  return {
    ...evidence(run, shown, blocked),
    headline: phrase("reply-fits-no-order", nameReply(run, blocked)),
    because,
  };
}

function evidence(
  run: Run,
  witnesses: readonly ClientRegisterOp[],
  blocked: ClientRegisterOp,
  faults: readonly Step[] = [],
): Pick<FindingCase, "at" | "operations" | "steps"> {
  const ends = [...witnesses, blocked].map((op) => keyedEnd(run, op));
  const exchanges = ends.flatMap((end) => [
    requestStep(run, end),
    { ...observedReplyStep(run, end), isWrong: end.index === blocked.end.index },
  ]);
  return {
    at: blocked.end.time,
    operations: ends.map(({ index }) => index),
    steps: [...exchanges, ...faults],
  };
}

/**
 * A read of null has the same value as its invocation, which `answerStep` would describe as a confirmation.
 */
function observedReplyStep(run: Run, completion: Operation): Step {
  if (completion.f !== "read" || completion.type !== "ok") return replyStep(run, completion);
  const sentence = phrase("step-replies", {
    node: replierOf(run, completion),
    reply: describeReply(completion),
  });
  return replyStep(run, completion, { phrase: sentence });
}

function describeWitness(run: Run, witness: ClientRegisterOp, blocked: ClientRegisterOp): Phrase {
  const time = operationAt(run, blocked.invokedAt, blocked.end).time - witness.end.time;
  const content = formatValue(valueAfter(witness) ?? null);
  return phrase("value-known-before-request", { time, content, isRead: witness.end.f === "read" });
}

function nameReply(run: Run, op: ClientRegisterOp): { readonly node: string; readonly wish: Phrase } {
  return { node: replierOf(run, op.end), wish: describeRequest(operationAt(run, op.invokedAt, op.end)) };
}

/**
 * The node that replied to the client. A forwarder may have changed an error, so the one that did the work is
 * not named.
 */
function replierOf(run: Run, completion: Operation): string {
  const { node, reply } = run.operationEvents.get(completion.index) ?? {};
  const sender = reply === undefined ? undefined : run.messages.get(reply)?.src;
  return sender ?? node ?? `process ${completion.process}`;
}

function isObservation({ end, expected }: ClientRegisterOp): boolean {
  return end.type === "fail" || (end.f === "read" && expected === null);
}

/** The register's value just after the operation, or undefined if the operation does not determine it. */
function valueAfter({ expected, written }: ClientRegisterOp): Datum | undefined {
  return written === undefined ? expected : written;
}

/** The checker's operations are those of the original history, which may lack keys. */
function keyedEnd(run: Run, { end }: ClientRegisterOp): Operation {
  return operationAt(run, end.index, end);
}

function operationAt(run: Run, index: number, fallback: Operation): Operation {
  return run.history.find((operation) => operation.index === index) ?? fallback;
}
