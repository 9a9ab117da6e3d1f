/**
 * The steps of a diagram about transactions.
 *
 * A transaction may touch several keys, and an anomaly concerns one or two. So a step shows only those: of
 * `[["r",3,null],["w",7,5]]`, a story about key 7 says "c1 writes 5 to key 7".
 */
import {
  formatValue,
  type Identity,
  isWrite,
  type MicroOperation,
  type Transaction,
} from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { isTimeout } from "../exceptions/client-failure.ts";
import type { Cause } from "../finding/cause.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { hasShortBody } from "../wording/body-excerpt.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { TransactionContext } from "./context.ts";
import { numberTransaction } from "./dependencies.ts";
import { toReadResult } from "./read-result.ts";
import type { RequestedMicroOp, ReturnedRead } from "./wording.ts";

/**
 * Returns a transaction's request, its reply, and the messages that forwarded it.
 *
 * @param keys micro-operations on other keys are left out, unless that would leave none
 */
export function listTransactionSteps(
  context: TransactionContext,
  txn: Transaction,
  keys: ReadonlySet<Identity>,
  { isWrong = false }: { isWrong?: boolean } = {},
): readonly Step[] {
  const { run } = context;
  const hasRelevantKey = txn.requestedSteps.some(({ keyIdentity }) => keys.has(keyIdentity));
  const isShown = ({ keyIdentity }: MicroOperation) => !hasRelevantKey || keys.has(keyIdentity);

  const request = requestStep(run, txn.invocation, { phrase: describeRequest(context, txn, isShown) });
  const hasCompletion = txn.completion !== txn.invocation;
  if (!hasCompletion) return [request];

  let reply = replyStep(run, txn.completion, { isWrong });
  // A transaction that timed out may be recorded as failed, although the node never said that it aborted.
  const hasDefiniteReply = txn.status !== "info" && !isTimeout(run, txn.completion);
  if (hasDefiniteReply) reply = { ...reply, phrase: describeReply(context, txn, reply.node, isShown) };

  const steps = [request, reply];
  for (const { request: forward } of findHandling(run, txn.completion)?.forwards ?? []) {
    const forwarding = phrase("step-forwards", { from: forward.src, to: forward.dest });
    steps.push(messageStep(run, forward, { phrase: forwarding }));
  }
  return steps;
}

type MicroOpFilter = (step: MicroOperation) => boolean;

function describeRequest(context: TransactionContext, txn: Transaction, isShown: MicroOpFilter): Phrase {
  const writeFunction = context.isList ? "append" : "write";
  const microOps = txn.requestedSteps.filter(isShown).map(
    (step): RequestedMicroOp => ({
      f: isWrite(step) ? writeFunction : "read",
      key: formatValue(step.key),
      value: isWrite(step) ? formatValue(step.value) : null,
    }),
  );
  return phrase("step-txn-request", { client: context.nameClient(txn), microOps });
}

/** @param node undefined for a history without a trace */
function describeReply(
  context: TransactionContext,
  txn: Transaction,
  node: string | undefined,
  isShown: MicroOpFilter,
): Phrase {
  const parties = { node: node ?? null, client: context.nameClient(txn) };
  if (txn.status === "fail") return phrase("step-txn-aborts", parties);

  const reads: ReturnedRead[] = [];
  for (const step of txn.steps) {
    if (isWrite(step) || !isShown(step)) continue;
    const read = { key: formatValue(step.key), result: toReadResult(step.value) };
    const isRepetition = JSON.stringify(read) === JSON.stringify(reads.at(-1));
    if (!isRepetition) reads.push(read);
  }
  if (reads.length === 0) return phrase("step-txn-commits", parties);
  const hasWrites = txn.requestedSteps.filter(isShown).some(isWrite);
  return phrase("step-txn-returns", { ...parties, hasWrites, reads });
}

/** Prefixes the requests of `transactions` with the names that the list of dependencies uses. */
export function labelRequests(steps: readonly Step[], transactions: readonly Transaction[]): readonly Step[] {
  return steps.map((step) => {
    const txn = transactions.find(({ invocation }) => invocation.index === step.operation);
    if (txn === undefined || step.role !== "request") return step;
    const labelled = phrase("step-txn-labelled", { transaction: numberTransaction(txn), step: step.phrase });
    return { ...step, phrase: labelled };
  });
}

/** The messages that a cause cites. The last is marked as the mistake, unless that lies inside a node. */
export function listCauseSteps(context: TransactionContext, cause: Cause): readonly Step[] {
  const steps: Step[] = [];
  for (const claim of cause.claims) {
    const key = "key" in claim && typeof claim.key === "string" ? claim.key : undefined;
    for (const id of claim.messages ?? []) {
      const message = context.run.messages.get(id);
      if (message !== undefined && !isClient(message.src)) steps.push(quoteMessage(context, message, key));
    }
  }
  const last = steps.at(-1);
  if (last === undefined || cause.isInternal) return steps;
  return steps.with(-1, { ...last, isGuilty: true });
}

/** A message that is too long to quote is reduced to what it carries for `key`. */
function quoteMessage({ run }: TransactionContext, message: SendEvent, key: string | undefined): Step {
  const step = quotedStep(run, message, key);
  if (key === undefined || hasShortBody(message)) return step;
  const carried = ValueFlow.of(run).carriedBy(message);
  const values = carried.filter((written) => written.key === key).map(({ value }) => value);
  if (values.length === 0) return step;
  const summary = phrase("step-sends-key", { from: message.src, to: message.dest, key, values });
  return { ...step, phrase: appendDeliveryOutcome(run, message.id, summary) };
}
