/**
 * Finds the values that `JSON.stringify` would silently change, such as NaN, which becomes null, and a Set,
 * which becomes `{}`. A node that sent or saved one would acknowledge data that it has lost.
 *
 * Three conversions lose no data, and are allowed: the result of `toJSON`, as for a Date; the omission of an
 * instance's methods; and `undefined`, which JSON writes as a missing field or, in an array, as null.
 */

/** Bounds the recursion on a cycle. Jackson, the JVM's JSON parser, has the same limit. */
const MAX_DEPTH = 1_000;

const TOO_DEEP = `circular or nested more than ${MAX_DEPTH} levels deep`;

/** Matches the tags of the built-in classes whose contents JSON drops or rearranges. */
const LOSSY_TAG = /^((Weak)?(Set|Map)|WeakRef|RegExp|Error|DataView|\w*ArrayBuffer|\w+Array)$/;

/** Matches the tags of ordinary instances, and of the boxes that JSON unwraps. */
const CARRIED_TAG = /^(Object|Number|String|Boolean)$/;

interface NonJson {
  /** Such as `.values[0]`, or "" for the value itself. */
  readonly path: string;
  /** Such as `a Set`. */
  readonly kind: string;
}

/**
 * @param label Starts the error message. For a message, it is the type.
 * @throws {TypeError} that names the field, if JSON cannot carry the value
 */
export function assertJson(label: string, value: unknown): void {
  const problem = describeNonJson(label, value);
  if (problem !== null) throw new TypeError(problem);
}

/** Describes the first field that JSON cannot carry, or returns null if there is none. */
export function describeNonJson(label: string, value: unknown): string | null {
  const found = findNonJson(value, 0);
  if (found === null) return null;
  const subject = found.path === "" ? "the value" : `the field '${found.path.replace(/^\./, "")}'`;
  return `${label}: ${subject} is ${found.kind}, which JSON cannot carry`;
}

/**
 * Every message pays for this search, so it builds a path only on its way back from a finding. This function
 * handles only the common values, so that V8 can inline it.
 */
function findNonJson(value: unknown, depth: number): NonJson | null {
  if (typeof value === "string" || Number.isFinite(value)) return null;
  return isObject(value) ? findInContainer(value, depth) : checkPrimitive(value);
}

function checkPrimitive(value: unknown): NonJson | null {
  if (typeof value === "boolean" || value === null || value === undefined) return null;
  if (typeof value === "bigint" && hasToJson(Object(value))) return null;
  return { path: "", kind: typeof value === "number" ? String(value) : `a ${typeof value}` };
}

function findInContainer(value: { readonly [key: string]: unknown }, depth: number): NonJson | null {
  if (depth === MAX_DEPTH) return { path: "", kind: TOO_DEEP };
  if (Array.isArray(value)) return findInArray(value, depth);
  if (!hasToJson(value)) return findInObject(value, depth);
  const converted = value.toJSON();
  if (converted === null && readTag(value) === "Date") return { path: "", kind: "an invalid Date" };
  return converted === value ? findInObject(value, depth) : findNonJson(converted, depth + 1);
}

function findInArray(items: readonly unknown[], depth: number): NonJson | null {
  for (let index = 0; index < items.length; index++) {
    const found = findNonJson(items[index], depth + 1);
    if (found !== null) return prefixPath(`[${index}]`, found);
  }
  return null;
}

function findInObject(object: { readonly [key: string]: unknown }, depth: number): NonJson | null {
  const isPlain = isPlainObject(object);
  const kind = isPlain ? null : describeLossyClass(object);
  if (kind !== null) return { path: "", kind };
  // V8 reads the fields of this loop without looking up their keys, which makes it faster than `Object.keys`.
  for (const key in object) {
    // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimises this call away here, but not `Object.hasOwn`
    if (!Object.prototype.hasOwnProperty.call(object, key)) continue;
    const field = object[key];
    if (!isPlain && typeof field === "function") continue;
    const found = findNonJson(field, depth + 1);
    if (found !== null) return prefixPath(`.${key}`, found);
  }
  return null;
}

/** The path into a cycle keeps only its first step, because it has a thousand. */
function prefixPath(step: string, { path, kind }: NonJson): NonJson {
  return { path: kind === TOO_DEEP ? step : step + path, kind };
}

function describeLossyClass(instance: object): string | null {
  const tag = readTag(instance);
  if (tag.endsWith("Iterator") || tag.endsWith("Generator")) return "an iterator";
  if (tag === "Promise") return "a promise";
  // Other built-in classes, such as URLSearchParams and Blob, keep their contents outside of any field.
  const hasHiddenContents = !CARRIED_TAG.test(tag) && Object.keys(instance).length === 0;
  if (!hasHiddenContents && !LOSSY_TAG.test(tag)) return null;
  return /^[AEI]/.test(tag) ? `an ${tag}` : `a ${tag}`;
}

/** Unlike `instanceof`, the tag also identifies an object from another realm, such as a test runner's. */
function readTag(value: object): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function isPlainObject(value: object): boolean {
  if (value.constructor === Object) return true;
  const prototype: object | null = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function isObject(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === "object" && value !== null;
}

function hasToJson(value: { readonly toJSON?: unknown }): value is { toJSON(): unknown } {
  return typeof value.toJSON === "function";
}
