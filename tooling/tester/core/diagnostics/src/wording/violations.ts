/**
 * Describes a schema violation in plain words: "`echo` is missing".
 *
 * Our library's error replies and the trace both store a violation as text, such as "/echo must be present".
 * The text is a JSON Pointer followed by the validator's message. We must parse this format, because messages
 * and stored runs contain only the text.
 */
import type { Violation } from "@gossip-glomers/protocol";
import { withArticle } from "./english.ts";

const VIOLATION_TEXT = /(?<=^|: |… |because )(\/\S+|the body|the message) (must .*)/;
const TYPE_NAME = /(?<=^must be (?:\w+ or )*)(?:string|integer|number|boolean|array|object)\b/g;

export function formatViolation({ path, message }: Violation): string {
  return `${formatPath(path)} ${formatProblem(message)}`;
}

/** Rewords the violation in an error's text. Returns any other text unchanged. */
export function rewordViolation(text: string): string {
  return text.replace(VIOLATION_TEXT, (original, location: string, message: string) => {
    if (!location.startsWith("/")) return `${location} ${formatProblem(message)}`;
    // Check that the message really comes from the validator. Otherwise `location` could be a file path that
    // only looks like a JSON Pointer.
    const isFromValidator = formatProblem(message) !== message || /^must be (an? |"|null)/.test(message);
    return isFromValidator ? formatViolation({ path: location, message }) : original;
  });
}

/** RFC 6901. */
export function parseJsonPointer(pointer: string): readonly string[] {
  const tokens = pointer.split("/").slice(1);
  return tokens.map((token) => token.replaceAll("~1", "/").replaceAll("~0", "~"));
}

/** Writes `/msgs/k/0` as `msgs.k[0]`. */
function formatPath(pointer: string): string {
  const [field, ...keys] = parseJsonPointer(pointer);
  if (field === undefined) return "the body";
  const accessors = keys.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `.${key}`));
  return `\`${field}${accessors.join("")}\``;
}

function formatProblem(message: string): string {
  return message
    .replace(/^must be present/, "is missing")
    .replace(/^must not be present(: the schema has no field "(\\.|[^"\\])*"|:.*…)?/, "is not allowed")
    .replace(TYPE_NAME, (type) => withArticle(type));
}
