/** The error for a program that cannot be tested in virtual time. Callers may rerun it as a process. */
import { InvalidValue } from "./parsers.ts";

/**
 * Why virtual time cannot judge a run: the program uses an unsupported feature (`lack`), or exceeds the
 * simulation budget.
 */
export interface RealTimeNeed {
  readonly cause: "lack" | "budget";
  /** One sentence, without advice. */
  readonly reason: string;
}

/**
 * Signals that the program needs real time, and may work as a process. It is thrown directly, or set as
 * another error's `cause`.
 */
export class NeedsRealTime extends InvalidValue {
  readonly need: RealTimeNeed;

  constructor(need: RealTimeNeed, advice: string) {
    super(`${need.reason} ${advice}`);
    this.need = need;
  }
}

export function findRealTimeNeed(error: unknown): RealTimeNeed | undefined {
  if (error instanceof NeedsRealTime) return error.need;
  return error instanceof Error && error.cause instanceof NeedsRealTime ? error.cause.need : undefined;
}

export function needsRealTime(error: unknown): boolean {
  return findRealTimeNeed(error) !== undefined;
}
