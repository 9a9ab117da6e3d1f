/** The messages between a watch and its runner. The watch's only message starts a round, and SIGTERM cancels one. */

/** The first argument of a runner. The command to repeat follows it. */
export const RUNNER_FLAG = "--run-for-watch";

export type RunnerMessage = { readonly kind: "stored"; readonly folder: string } | RoundEnd;

export interface RoundEnd {
  readonly kind: "ended";
  readonly code: number;
  readonly wasInterrupted: boolean;
  /** Whether this process can make another round. */
  readonly isReusable: boolean;
}
