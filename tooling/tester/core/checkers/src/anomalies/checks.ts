/**
 * Names the checks that can fail a run. An anomaly's kind says whether a delay may excuse it, and its check
 * says which requirement the nodes broke.
 *
 * The `challenges` package states each check as a requirement in its task descriptions. One of its tests
 * fails if you add a check here without a matching requirement.
 */

/** The checks that apply to every workload. */
export const COMMON_CHECKS = [
  "bad-output",
  "exit",
  "deadlock",
  "data-race",
  // One of the user's own assertions or invariants failed.
  "assertion",
  "no-final-answer",
  "unanswered-type",
  "unanswered-request",
  "late-reply",
  "silence",
  "never-ok",
] as const;

export const WORKLOAD_CHECKS = {
  echo: ["wrong-echo"],
  "unique-ids": ["duplicate-id"],
  set: ["impossible-element", "lost-element"],
  counter: ["impossible-total", "wrong-total"],
  log: ["offset-conflict", "send-order", "poll-order", "phantom-message", "unseen-message", "wrong-commit"],
  transactions: ["altered-step", "impossible-read", "isolation", "unread-write"],
  /** Registers, queues and the models of workload files. */
  model: ["model-violation"],
} as const;

export type WorkloadCheck<Family extends keyof typeof WORKLOAD_CHECKS> =
  (typeof WORKLOAD_CHECKS)[Family][number];

export type CommonCheck = (typeof COMMON_CHECKS)[number];

/** `low-availability` applies only with `--availability`. */
export type AnomalyCheck = CommonCheck | WorkloadCheck<keyof typeof WORKLOAD_CHECKS> | "low-availability";
