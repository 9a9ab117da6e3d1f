/** What went wrong, for explanations that need no more than that: claims, and what may help. */

import type { Claim } from "../wording/claim.ts";
import type { Advice } from "../wording/phrase.ts";

export interface Cause {
  /** In the order in which a person would say them. The last message of them went wrong. */
  readonly claims: readonly Claim[];
  /** What may help. It states nothing about the run, since nobody checks it. */
  readonly advice?: Advice | undefined;
  /** Whether it went wrong inside a node, and no message is to blame. */
  readonly isInternal?: boolean;
}

export function cause(claim: Claim, advice?: Advice): Cause {
  return { claims: [claim], advice };
}
