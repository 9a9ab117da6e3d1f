/** The schemas of fields: how to build them, validate a value, and sketch them for a person. */
import type { Violation } from "@gossip-glomers/protocol";
import type * as api from "./api.ts";

export type Schema =
  | { readonly kind: "boolean" | "integer" | "number" | "string" | "json" }
  | { readonly kind: "oneOf"; readonly values: readonly unknown[] }
  | { readonly kind: "nullable" | "optional" | "list" | "record"; readonly of: Schema }
  | { readonly kind: "tuple"; readonly items: readonly Schema[] }
  | { readonly kind: "object"; readonly fields: Fields };

export interface Fields {
  readonly [name: string]: Schema;
}

export const t: typeof api.t = {
  boolean: { kind: "boolean" },
  integer: { kind: "integer" },
  number: { kind: "number" },
  string: { kind: "string" },
  json: { kind: "json" },
  oneOf: (...values) => ({ kind: "oneOf", values }),
  nullable: (of) => ({ kind: "nullable", of }),
  optional: (of) => ({ kind: "optional", of }),
  list: (of) => ({ kind: "list", of }),
  tuple: (...items) => ({ kind: "tuple", items }),
  record: (of) => ({ kind: "record", of }),
  object: (fields) => ({ kind: "object", fields }),
};

/** Whether a value is a plain object, as opposed to an array, a Map or an instance of another class. */
export function isPlainObject(value: unknown): value is { readonly [key: string]: unknown } {
  if (typeof value !== "object" || value === null) return false;
  // Not `=== Object.prototype`: test runners evaluate files in another realm.
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * Whether a value was built with `t`. We check at run time, because workload files run without type checking.
 */
export function isSchema(value: unknown): value is Schema {
  if (!isPlainObject(value) || typeof value.kind !== "string" || !Object.hasOwn(t, value.kind)) return false;
  if ("of" in value) return isSchema(value.of);
  if ("items" in value) return Array.isArray(value.items) && value.items.every(isSchema);
  if ("fields" in value) return isPlainObject(value.fields) && Object.values(value.fields).every(isSchema);
  return true;
}

/**
 * `schemaView` replaces integers beyond 2^53 with this marker, so that we can reject them. Rounding would
 * make different ids equal.
 */
const LARGE_INTEGER_PLACEHOLDER = Number.MAX_SAFE_INTEGER;

/** Returns the first place where a value violates a schema, or null if there is none. */
export function findViolation(schema: Schema, value: unknown): Violation | null {
  switch (schema.kind) {
    case "boolean":
    case "string":
      return requireThat(typeof value === schema.kind, schema);
    case "integer":
      return requireThat(Number.isSafeInteger(value) && value !== LARGE_INTEGER_PLACEHOLDER, schema);
    case "number":
      return requireThat(Number.isFinite(value) && value !== LARGE_INTEGER_PLACEHOLDER, schema);
    case "json":
      if (Array.isArray(value) || isPlainObject(value)) return findInEntries(value, () => schema);
      return requireThat(value === null || isJsonScalar(value), schema);
    case "oneOf":
      return requireThat(schema.values.includes(value), schema);
    case "nullable":
      return value === null ? null : findViolation(schema.of, value);
    case "optional":
      return value === undefined ? null : findViolation(schema.of, value);
    case "list":
      return Array.isArray(value) ? findInEntries(value, () => schema.of) : requireThat(false, schema);
    case "record":
      return isPlainObject(value) ? findInEntries(value, () => schema.of) : requireThat(false, schema);
    case "tuple":
      if (!Array.isArray(value) || value.length !== schema.items.length) return requireThat(false, schema);
      return findInEntries(value, (index) => schema.items[Number(index)]);
    case "object":
      if (!isPlainObject(value)) return requireThat(false, schema);
      return findMissingField(schema.fields, value) ?? findFieldViolation(schema.fields, value);
  }
}

/** Validates the fields that an object has, and allows any to be absent. */
export function findFieldViolation(
  fields: Fields,
  value: { readonly [name: string]: unknown },
): Violation | null {
  // Use a plain loop, because this runs on every search step. `findInEntries` would allocate a closure and a
  // key list.
  for (const name in value) {
    const violation = findInEntry(name, value[name], Object.hasOwn(fields, name) ? fields[name] : undefined);
    if (violation !== null) return violation;
  }
  return null;
}

function findMissingField(fields: Fields, value: object): Violation | null {
  for (const [name, schema] of Object.entries(fields)) {
    if (schema.kind !== "optional" && !Object.hasOwn(value, name)) {
      return { path: toPointer(name), message: "is missing" };
    }
  }
  return null;
}

function findInEntries(collection: object, getSchema: (key: string) => Schema | undefined): Violation | null {
  for (const key of Object.keys(collection)) {
    const violation = findInEntry(key, Reflect.get(collection, key), getSchema(key));
    if (violation !== null) return violation;
  }
  return null;
}

function findInEntry(key: string, value: unknown, schema: Schema | undefined): Violation | null {
  if (schema === undefined) return { path: toPointer(key), message: "is not a declared field" };
  const violation = findViolation(schema, value);
  return violation && { path: toPointer(key) + violation.path, message: violation.message };
}

function isJsonScalar(value: unknown): boolean {
  return typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}

function requireThat(isValid: boolean, schema: Schema): Violation | null {
  return isValid ? null : { path: "", message: `must be ${sketchSchema(schema)}` };
}

/** RFC 6901. */
function toPointer(key: string): string {
  return `/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`;
}

/** Sketches the JSON that a schema accepts, with names in place of values: `[integer, …]`. */
export function sketchSchema(schema: Schema): string {
  switch (schema.kind) {
    case "json":
      return "any JSON";
    case "oneOf":
      return schema.values.map((value) => JSON.stringify(value)).join(" or ");
    case "nullable":
      return `${sketchSchema(schema.of)} or null`;
    case "optional":
      return `${sketchSchema(schema.of)} (optional)`;
    case "list":
      return `[${sketchSchema(schema.of)}, …]`;
    case "record":
      return `{key: ${sketchSchema(schema.of)}, …}`;
    case "tuple":
      return `[${schema.items.map(sketchSchema).join(", ")}]`;
    case "object": {
      const fields = Object.entries(schema.fields).map(
        ([name, field]) => `"${name}": ${sketchSchema(field)}`,
      );
      return `{${fields.join(", ")}}`;
    }
    default:
      return schema.kind;
  }
}
