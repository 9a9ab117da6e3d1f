/** The installer's progress and error types. */

/** A failed installation. The message says what failed and ends with what to do. */
export class InstallError extends Error {
  override readonly name: string = "InstallError";

  constructor(message: string, cause?: unknown) {
    super(`install: ${message}`, { cause });
  }
}

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The `code` of a system error, such as `ENOSPC`, or "" for any other error. */
export function errorCode(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

export interface Progress {
  readonly step: "downloading" | "copying" | "checking" | "unpacking";
  readonly done: number;
  readonly total: number | null;
}

export interface InstallObserver {
  note(text: string): void;
  progress(progress: Progress): void;
}
