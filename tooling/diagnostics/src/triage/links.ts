/**
 * The links between two findings by which one may follow from the other: order in time, and shared evidence.
 */
import type { Finding } from "../finding.ts";

/** Two findings, of which one may follow from the other. The names keep them from being swapped. */
export interface FindingPair {
  readonly effect: Finding;
  readonly cause: Finding;
}

/** Whether the effect is not before the cause. A finding without a time counts as at the start of the run. */
export function isLater({ effect, cause }: FindingPair): boolean {
  return (cause.at ?? 0) <= (effect.at ?? 0);
}

/** An effect without a node concerns the whole cluster, and so the cause's node too. */
export function isLaterOnSameNode(pair: FindingPair): boolean {
  const { effect, cause } = pair;
  return (effect.node === undefined || effect.node === cause.node) && isLater(pair);
}

/** Whether the two cite a common operation or message. */
export function sharesEvidence({ effect, cause }: FindingPair): boolean {
  const { operations, messages } = effect;
  if (cause.operations.some((index) => operations.includes(index))) return true;
  if (cause.messages.some((id) => messages.includes(id))) return true;
  // The real Maelstrom does not record which messages carried an operation. If the effect cites no messages
  // and the cause nothing else, the two cannot be compared, and are assumed to concern the same operation.
  const causeCitesOnlyMessages = cause.operations.length === 0 && cause.messages.length > 0;
  return messages.length === 0 && causeCitesOnlyMessages;
}
