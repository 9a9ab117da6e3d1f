import { InvalidTextError } from "../text.ts";

/** A file of the store cannot be read or written. The message says which file, why, and what to do. */
export class StoreError extends Error {
  override readonly name: string = "StoreError";
  /** The failed action and its cause, without the advice. A caller can append better advice to this text. */
  readonly problem: string;
  readonly advice: string;

  constructor(failure: string, cause: unknown, advice: string) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const problem = `${failure}: ${reason}`;
    super(`${problem}; ${advice}`, { cause });
    this.problem = problem;
    this.advice = advice;
  }
}

/**
 * Runs `action`, and wraps anything that it throws in a `StoreError`.
 *
 * @param failure - the start of the message, such as "history.edn cannot be read"
 * @param advice - the end of the message, unless the error's kind has more specific advice
 */
export function withStoreError<Result>(failure: string, advice: string, action: () => Result): Result {
  try {
    return action();
  } catch (cause) {
    if (cause instanceof InvalidTextError) throw new StoreError(failure, cause, cause.advice);
    throw new StoreError(failure, cause, adviseOnSystemError(cause, advice));
  }
}

/**
 * Returns advice for the system errors that are not the folder's fault, and `fallback` for all others.
 * "Choose another folder" would not help a user who has too many open files.
 */
export function adviseOnSystemError(error: unknown, fallback: string): string {
  const code = error instanceof Error && "code" in error ? error.code : null;
  switch (code) {
    case "EMFILE":
      return "a process may have no more files open here (ulimit -n), and each node takes some: raise that limit, or take fewer nodes";
    case "ENFILE":
      return "all programs of this machine together have as many files open as it allows: end some of them, or take fewer nodes";
    case "ENAMETOOLONG":
      return "take shorter names for the nodes and the folder";
    case "ENOSPC":
    case "EDQUOT":
      return "make room, or choose another folder";
    default:
      return fallback;
  }
}
