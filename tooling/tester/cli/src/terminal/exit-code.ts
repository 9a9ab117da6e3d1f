/**
 * Maelstrom's exit codes (MAELSTROM.md 1.2), plus the shell's exit codes for signals. Every run status is a
 * key of this object.
 */
import { getStatus, type RunOutcome } from "@gossip-glomers/engine/data";

export const exitCode = {
  valid: 0,
  invalid: 1,
  /** For commands without a verdict, such as `doctor`. */
  failed: 1,
  unknown: 2,
  /** SIGHUP: 128 + 1. */
  hungUp: 129,
  /** SIGINT: 128 + 2. */
  interrupted: 130,
  /** SIGTERM: 128 + 15. */
  terminated: 143,
  badArguments: 254,
  /** The test crashed, or a node exited by itself. */
  crashed: 255,
} as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];

export function exitCodeForOutcome(outcome: RunOutcome): ExitCode {
  return exitCode[getStatus(outcome)];
}
