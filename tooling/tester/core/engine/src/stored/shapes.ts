/** Predicates that validate the shape of stored JSON. */

export type Test = (value: unknown) => boolean;

export const isText: Test = (value) => typeof value === "string";
export const isNumber: Test = (value) => typeof value === "number";

export function optional(test: Test): Test {
  return (value) => value === undefined || value === null || test(value);
}

export function nullable(test: Test): Test {
  return (value) => value === null || test(value);
}

export function listOf(test: Test): Test {
  return (value) => Array.isArray(value) && value.every(test);
}

export function objectWith(fields: { readonly [name: string]: Test }): Test {
  return (value) =>
    typeof value === "object" &&
    value !== null &&
    Object.entries(fields).every(([name, test]) => test(Reflect.get(value, name)));
}
