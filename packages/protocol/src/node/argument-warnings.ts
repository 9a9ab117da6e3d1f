/** Warns about arguments that cause no error, but whose content is silently dropped. */
import { type Definition, logOptionWarnings } from "../definition.ts";
import { type WarningLog, warnOnce } from "../log/warn-once.ts";

const CHAR_CODE_OF_NINE = 57;

export function checkRequestArguments(
  definition: Definition<object, object>,
  payload: unknown,
  log: WarningLog,
): void {
  // An invalid definition needs no warning, because `buildRequestBody` rejects it.
  if (typeof definition?.type !== "string") return;
  const { type, replyType } = definition;
  logOptionWarnings(definition, log);
  if (replyType === undefined && Object.keys(definition).length > 1) {
    warnOnce(
      log,
      `${type}: got a body in place of a definition, and sends only its type. Pass message("${type}"), then the payload.`,
    );
  }
  if (payload?.constructor === Object) return;
  // Detect Sets, Maps, promises and iterators by their `toStringTag`. They serialize as `{}`.
  const tag: unknown = Object(payload)[Symbol.toStringTag];
  if (typeof tag === "string" && Object.keys(Object(payload)).length === 0) {
    warnOnce(log, `${type}: the payload (${tag}) is sent as {}. Pass a plain object.`);
  }
}

/** Catches `for (const peer in node.peers)`, which yields "0", "1" and so on. */
export function checkDestination(
  dest: string,
  node: { readonly nodeIds: readonly string[] },
  log: WarningLog,
): void {
  // Fast path: every valid Maelstrom address starts with a letter.
  if (dest.charCodeAt(0) > CHAR_CODE_OF_NINE) return;
  if (!/^\d+$/.test(dest) || node.nodeIds.includes(dest)) return;
  warnOnce(
    log,
    `The destination "${dest}" is not a node ID. To loop over IDs, use for...of, not for...in.`,
    "index as destination",
  );
}
