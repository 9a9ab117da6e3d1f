/**
 * Serializes a message for a simulated network, where there is time to check for data that JSON would
 * silently lose.
 */
import { createInvalidArgumentError } from "./error/invalid-argument.ts";
import type { Message } from "./message.ts";

/**
 * Called when JSON cannot represent a field. `text` describes the problem, and `value` is the field's value.
 */
type LossListener = (text: string, value: unknown) => void;

/**
 * Returns a function that serializes as a real process does: a Set becomes `{}`, a function is left out, and a
 * bigint throws a `TypeError`. A loss is only a warning, because the receiver may never read that field.
 * @param warn - called once for each type of message
 */
export function createMessageSerializer(warn: (text: string) => void): (message: Message) => string {
  const warnedTypes = new Set<string>();
  return (message) =>
    serializeAndReportLosses(message, (text, value) => {
      if (typeof value === "bigint") throw createInvalidArgumentError("payload", value, text);
      if (!warnedTypes.has(message.body.type)) warn(text);
      warnedTypes.add(message.body.type);
    });
}

export function serializeAndReportLosses(message: Message, onLoss: LossListener): string {
  const paths = new Map<unknown, string>([[message.body, ""]]);
  return JSON.stringify(message, function (this: object, key: string, value: unknown) {
    const parentPath = paths.get(this);
    // The envelope's fields are not part of the payload.
    if (parentPath === undefined) return value;
    const path = Array.isArray(this) ? `${parentPath}[${key}]` : `${parentPath}.${key}`;
    const kind = describeNonJson(value, this);
    if (kind !== null) {
      const text = `${message.body.type}: the field '${path.slice(1)}' is ${kind}, which JSON cannot carry`;
      onLoss(text, value);
    }
    if (typeof value === "object") paths.set(value, path);
    return value;
  });
}

/** Returns words such as `a Set`, or null if JSON keeps the value's data. */
function describeNonJson(value: unknown, parent: object): string | null {
  if (typeof value === "bigint" || typeof value === "symbol") return `a ${typeof value}`;
  // Do not report the methods of a class instance, because the receiver may need only its data.
  if (typeof value === "function") return isInstance(parent) ? null : "a function";
  if (typeof value !== "object" || value === null) return null;
  // Unlike `instanceof`, the tag also identifies an object from another realm, such as a test runner's.
  const tag = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (tag.endsWith("Iterator") || tag.endsWith("Generator")) return "an iterator";
  if (tag === "Promise") return "a promise";
  return /^((Weak)?(Set|Map)|RegExp)$/.test(tag) ? `a ${tag}` : null;
}

function isInstance(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  return !Array.isArray(value) && prototype !== null && Object.getPrototypeOf(prototype) !== null;
}
