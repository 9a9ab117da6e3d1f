/**
 * Words the steps of a story about transactions.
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
import { exchangeOf, isBetweenNodes, type Run, type SendEvent } from "@gossip-glomers/history";
import { ValueFlow } from "../evidence/value-flow.ts";
import { isTimeout } from "../exceptions/client-failure.ts";
import type { Step } from "../finding/story.ts";
import { appendDeliveryOutcome } from "../steps/quoted-steps.ts";
import type { MessageWording, WitnessOperation } from "../steps/witness-steps.ts";
import { hasShortBody } from "../wording/body-excerpt.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { RequestedMicroOp, ReturnedRead } from "../wording/phrases/transactions.ts";
import { toReadResult } from "../wording/read-result.ts";
import type { TransactionContext } from "./context.ts";
import { numberTransaction } from "./dependencies.ts";

/** @param keys micro-operations on other keys are left out, unless that would leave none */
export function describeTransaction(
  context: TransactionContext,
  txn: Transaction,
  keys: ReadonlySet<Identity>,
  { isWrong = false }: { isWrong?: boolean } = {},
): WitnessOperation {
  const { run } = context;
  const { completion: operation } = txn;
  const hasRelevantKey = txn.requestedSteps.some(({ keyIdentity }) => keys.has(keyIdentity));
  const isShown = ({ keyIdentity }: MicroOperation) => !hasRelevantKey || keys.has(keyIdentity);
  const request = { phrase: describeRequest(context, txn, isShown) };

  // A transaction that timed out may be recorded as failed, although the node never said that it aborted.
  const hasDefiniteReply = txn.status !== "info" && !isTimeout(run, operation);
  if (!hasDefiniteReply) return { operation, request, reply: { isWrong } };
  const node = exchangeOf(run, operation.index).reply?.src ?? run.operationEvents.get(operation.index)?.node;
  return { operation, request, reply: { isWrong, phrase: describeReply(context, txn, node, isShown) } };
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

/** A message that is too long to quote is reduced to what it carries for `key`. */
export function summarizeMessage(run: Run, message: SendEvent, key: string): MessageWording | undefined {
  if (hasShortBody(message) || !isBetweenNodes(message)) return undefined;
  const carried = ValueFlow.of(run).carriedBy(message);
  const values = carried.filter((written) => written.key === key).map(({ value }) => value);
  if (values.length === 0) return undefined;
  const summary = phrase("step-sends-key", { from: message.src, to: message.dest, key, values });
  return { phrase: appendDeliveryOutcome(run, message.id, summary) };
}
