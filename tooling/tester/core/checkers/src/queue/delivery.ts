/**
 * The delivery guarantees of a queue, which say nothing about order. Both take linear time.
 *
 * - At least once, Jepsen's `total-queue`: every acknowledged element comes out.
 * - At most once, Jepsen's `queue` with an unordered model: no element comes out more often than it went in.
 *
 * Under both, an element may be delivered only after a non-failed enqueue of that element has begun.
 */
import { type Call, type Datum, pairCalls, type Run } from "@gossip-glomers/trace";
import type { CompletedCall } from "../run/completed-call.ts";
import { mergeValidity, type Verdict } from "../verdict.ts";
import {
  collectElements,
  isAcknowledged,
  isEmptyDequeue,
  isIndeterminate,
  type QueueElement,
} from "./calls.ts";

export const DELIVERY_GUARANTEES = ["at-least-once", "at-most-once"] as const;
export type DeliveryGuarantee = (typeof DELIVERY_GUARANTEES)[number];

/** An element with fewer deliveries than acknowledged enqueues. */
export interface MissingElement {
  readonly value: Datum;
  readonly enqueue: CompletedCall;
  /** The drain or dequeue that left the queue empty. It began after `enqueue` was acknowledged. */
  readonly emptiedBy: Call | undefined;
}

/** A delivery without a matching enqueue. Only the first is reported for each element. */
export interface UnexpectedElement {
  readonly kind: "value-nobody-sent" | "read-before-sent" | "failed-but-read" | "duplicate-delivery";
  readonly value: Datum;
  readonly delivery: CompletedCall;
  /**
   * For a duplicate, this is the previous delivery. Otherwise it is the enqueue that failed or began too
   * late.
   */
  readonly related: Call | undefined;
}

export interface QueueAnalysis {
  readonly kind: "queue";
  readonly lost: readonly MissingElement[];
  /**
   * Undelivered elements that we cannot prove lost. They may still be queued, or an indeterminate drain may
   * have taken them.
   */
  readonly undrained: readonly MissingElement[];
  readonly unexpected: readonly UnexpectedElement[];
}

/**
 * Checks the given delivery guarantees. Like Jepsen, assumes that a history without `:drain` ends with an
 * empty queue.
 *
 * @throws {MalformedOperationError} if a drain's value is not a list
 */
export function checkDelivery(run: Run, guarantees: readonly DeliveryGuarantee[]): Verdict<QueueAnalysis> {
  const calls = pairCalls(run.history);
  const elements = collectElements(calls);
  const mayRepeat = !guarantees.includes("at-most-once");
  const unexpected = elements.flatMap((element) => findUnexpected(element, mayRepeat) ?? []);
  const missing = guarantees.includes("at-least-once") ? findMissing(calls, elements) : [];

  const drains = calls.filter(({ invocation }) => invocation.f === "drain");
  const hasIndeterminateDrain = drains.some(isIndeterminate);
  const isLost = ({ emptiedBy }: MissingElement): boolean =>
    drains.length === 0 || (emptiedBy !== undefined && !hasIndeterminateDrain);
  const undrained = missing.filter((element) => !isLost(element));
  return toVerdict({ kind: "queue", lost: missing.filter(isLost), undrained, unexpected });
}

/**
 * Finds lost elements. An element is lost if it was never delivered, yet the queue was found empty after its
 * enqueue. That violates linearizability, unless an indeterminate dequeue took the element.
 */
export function checkEmptyDequeues(run: Run): Verdict<QueueAnalysis> {
  const calls = pairCalls(run.history);
  const mayHaveTaken = calls.some((call) => call.invocation.f === "dequeue" && isIndeterminate(call));
  const missing = mayHaveTaken ? [] : findMissing(calls, collectElements(calls));
  const lost = missing.filter(({ emptiedBy }) => emptiedBy !== undefined);
  return toVerdict({ kind: "queue", lost, undrained: [], unexpected: [] });
}

function findMissing(calls: readonly Call[], elements: readonly QueueElement[]): readonly MissingElement[] {
  const lastEmptying = calls.findLast(hasEmptiedQueue);
  const emptiedAt = lastEmptying?.invocation.index ?? Number.NEGATIVE_INFINITY;
  const missing: MissingElement[] = [];
  for (const { value, enqueues, deliveries } of elements) {
    const acknowledged = enqueues
      .filter(isAcknowledged)
      .sort((a, b) => a.completion.index - b.completion.index);
    const enqueue = acknowledged[deliveries.length];
    if (enqueue === undefined) continue;
    missing.push({
      value,
      enqueue,
      emptiedBy: enqueue.completion.index < emptiedAt ? lastEmptying : undefined,
    });
  }
  return missing;
}

function hasEmptiedQueue({ completion }: Call): boolean {
  if (completion === null) return false;
  return completion.f === "drain" ? completion.type === "ok" : isEmptyDequeue(completion);
}

function findUnexpected(element: QueueElement, mayRepeat: boolean): UnexpectedElement | undefined {
  const { value, enqueues, deliveries } = element;
  const possible = enqueues.filter(({ completion }) => completion?.type !== "fail");
  for (const [position, delivery] of deliveries.entries()) {
    const enqueue = possible[mayRepeat ? 0 : position];
    if (enqueue !== undefined && enqueue.invocation.index < delivery.completion.index) continue;
    if (position > 0)
      return { kind: "duplicate-delivery", value, delivery, related: deliveries[position - 1] };
    if (enqueue !== undefined) return { kind: "read-before-sent", value, delivery, related: enqueue };
    const [failed] = enqueues;
    return {
      kind: failed === undefined ? "value-nobody-sent" : "failed-but-read",
      value,
      delivery,
      related: failed,
    };
  }
  return undefined;
}

function toVerdict(analysis: QueueAnalysis): Verdict<QueueAnalysis> {
  const { lost, undrained, unexpected } = analysis;
  const duplicated = unexpected.filter(({ kind }) => kind === "duplicate-delivery");
  const listValues = (elements: readonly { readonly value: Datum }[]) => elements.map(({ value }) => value);
  return {
    valid: mergeValidity([lost.length === 0, unexpected.length === 0, undrained.length === 0 || "unknown"]),
    result: {
      lost: listValues(lost),
      undrained: listValues(undrained),
      unexpected: listValues(unexpected.filter(({ kind }) => kind !== "duplicate-delivery")),
      duplicated: listValues(duplicated),
    },
    analysis,
  };
}
