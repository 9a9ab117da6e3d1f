/** The wording of findings from the queue delivery checker. */
import type { UnexpectedElement } from "@gossip-glomers/checkers";
import { pluralize } from "../english.ts";

const UNEXPECTED_ELEMENT_CLAUSES: { readonly [Kind in UnexpectedElement["kind"]]: string } = {
  "value-nobody-sent": ", but no client enqueued it",
  "read-before-sent": " before a client enqueued it",
  "failed-but-read": ", although its enqueue failed",
  "duplicate-delivery": " more often than it had been enqueued",
};

export const QUEUE_WORDING = {
  "queue-element-lost": (p: { value: string }): string =>
    `Element ${p.value} was lost: an acknowledged enqueue has no matching dequeue.`,
  "queue-element-unexpected": (p: { value: string; reason: UnexpectedElement["kind"] }): string =>
    `Element ${p.value} was dequeued${UNEXPECTED_ELEMENT_CLAUSES[p.reason]}.`,
  "queue-elements-undrained": (p: { count: number }): string =>
    `${pluralize(p.count, "acknowledged element")} ${p.count === 1 ? "was" : "were"} not dequeued, but might not be lost.`,
  "advice-drain-last":
    "To detect lost elements, a drain must begin after the last enqueue and succeed, and no drain may have an unknown outcome.",
} as const;
