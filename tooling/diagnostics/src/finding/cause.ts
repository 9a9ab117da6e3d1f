/**
 * The result type of every recogniser. A recogniser looks for one bug, and returns undefined unless the trace
 * shows it:
 *
 *     if (!areNodesIsolated(run)) return undefined;
 *     return cause({ kind: "no-messages-between-nodes", node }, phrase("advice-replicate-writes"));
 */
import type { Claim } from "../wording/claim.ts";
import type { Advice } from "../wording/phrase.ts";

/** Why an anomaly happened, and what may fix it. */
export interface Cause {
  /** In reading order. The last message that they cite is marked as the root cause. */
  readonly claims: readonly Claim[];
  /** No test can verify advice, so it must state nothing about the run. */
  readonly advice?: Advice | undefined;
  /** Whether the mistake is inside a node, so that no message is the root cause. */
  readonly isInternal?: boolean;
}

/** Builds a cause with a single claim. */
export function cause(claim: Claim, advice?: Advice): Cause {
  return { claims: [claim], advice };
}
