/**
 * Mutation testing for proofs: variants of a fact in which one param is wrong.
 *
 * A proof that accepts all variants of a param does not check that param.
 */

/** No run has this node, and none has this number as a value, count, offset or time. */
const UNKNOWN_NODE = "n987";
const UNKNOWN_NUMBER = 987_654_321;

/** Wrong values for one leaf of a fact's params. */
interface Mutation<Value> {
  /** `node`, `wrong.found` or `nodes[]`. */
  readonly path: string;
  readonly variants: readonly Value[];
}

/** Returns one mutation for each param, and for each field of a nested param. */
export function falsify<Fields>(fields: Fields): Mutation<Fields>[] {
  const mutations: Mutation<Fields>[] = [];
  for (const [name, value] of Object.entries(fields ?? {})) {
    for (const { path, variants } of mutate(value)) {
      mutations.push({
        path: name + path,
        variants: variants.map((variant) => ({ ...fields, [name]: variant })),
      });
    }
  }
  return mutations;
}

function mutate(value: unknown): readonly Mutation<unknown>[] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return mutateList(value);
  if (typeof value === "object" && value !== null)
    return falsify(value).map(({ path, variants }) => ({ path: `.${path}`, variants }));
  return [{ path: "", variants: mutateScalar(value) }];
}

function mutateList(list: readonly unknown[]): readonly Mutation<unknown>[] {
  if (list.length === 0) return [{ path: "[]", variants: [[UNKNOWN_NODE]] }];
  return mutate(list.at(-1)).map(({ path, variants }) => ({
    path: `[]${path}`,
    variants: variants.map((variant) => list.with(-1, variant)),
  }));
}

function mutateScalar(value: unknown): readonly unknown[] {
  if (typeof value === "boolean") return [!value];
  if (typeof value === "number") return [value + UNKNOWN_NUMBER, -UNKNOWN_NUMBER];
  // A string of digits is also valid as a key, as JSON and as EDN, so a proof can parse it.
  return [UNKNOWN_NODE, String(UNKNOWN_NUMBER)];
}
