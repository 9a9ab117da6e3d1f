/** Errors that name the file or folder that caused them. */
import { toText } from "../../log/describe-error.ts";

export class JournalError extends Error {
  /** @param problem The rest of a sentence that starts with the path. */
  constructor(path: string, problem: string, options?: ErrorOptions) {
    super(`${path} ${problem}`, options);
  }
}

/** Runs `action`, and adds the path to its errors. A call that takes a file descriptor names no file itself. */
export function withPathInErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (cause) {
    if (cause instanceof JournalError) throw cause;
    throw new JournalError(path, `cannot be read or written: ${toText(cause)}`, { cause });
  }
}
