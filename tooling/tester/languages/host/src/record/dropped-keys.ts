/** Finds the JSON keys that `json.Unmarshal` drops because the target struct has no matching field. */

/** A Go struct's JSON field names, with nested structs. See `shape` in assertions_and_json.go. */
interface Shape {
  readonly [name: string]: Shape | null;
}

/**
 * The comparison ignores these keys. Handlers rarely need them, and generic message structs declare all of
 * them.
 */
const PROTOCOL_KEYS = new Set(
  "id src dest body type msg_id in_reply_to code text node_id node_ids".split(" "),
);

export interface Decoding {
  readonly decodedKeys: Set<string>;
  /**
   * Keys that were probably ignored by mistake. Ignoring a key is normal, so a key is listed only if its
   * struct also has an unfilled field. That combination suggests a missing or misspelt tag, or an unexported
   * field.
   */
  readonly droppedKeys: Set<string>;
}

export function compareDecoding(shape: string, input: string): Decoding {
  const decoding: Decoding = { decodedKeys: new Set(), droppedKeys: new Set() };
  try {
    compare(JSON.parse(shape), JSON.parse(input), decoding);
  } catch {
    // Invalid JSON. The call's own error already reports that.
  }
  return decoding;
}

function compare(shape: Shape | null | undefined, value: unknown, decoding: Decoding): void {
  if (shape === null || shape === undefined || typeof value !== "object" || value === null) return;
  if (Array.isArray(value)) {
    compare(shape, value[0], decoding);
    return;
  }
  const names = new Set(Object.keys(value).map((key) => key.toLowerCase()));
  const hasEmptyField = Object.keys(shape).some((name) => !names.has(name) && !PROTOCOL_KEYS.has(name));
  for (const [key, inner] of Object.entries(value)) {
    if (Object.hasOwn(shape, key.toLowerCase())) {
      decoding.decodedKeys.add(key);
      compare(shape[key.toLowerCase()], inner, decoding);
    } else if (hasEmptyField && !PROTOCOL_KEYS.has(key)) {
      decoding.droppedKeys.add(key);
    }
  }
}
