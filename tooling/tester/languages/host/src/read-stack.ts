/** Returns the stack of any thrown value, or an empty text. A program may throw null, or a proxy whose traps throw. */
export function readStack(thrown: unknown): string {
  try {
    const stack: unknown = Object(thrown).stack;
    return typeof stack === "string" ? stack : "";
  } catch {
    return "";
  }
}
