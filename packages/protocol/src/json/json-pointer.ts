/** Escapes a key for use in a JSON Pointer (RFC 6901). */
export function escapePointerToken(key: unknown): string {
  return String(key).replaceAll("~", "~0").replaceAll("/", "~1");
}

/** Returns the keys and indexes of a JSON Pointer. */
export function parsePointer(pointer: string): readonly string[] {
  const tokens = pointer.split("/").slice(1);
  return tokens.map((token) => token.replaceAll("~1", "/").replaceAll("~0", "~"));
}
