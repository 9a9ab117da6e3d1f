/**
 * Aborts the run when a program calls a built-in method that Deno and Bun have but the running Node lacks.
 * Otherwise the program would be blamed for the `TypeError`.
 */
import { REASONS, type Unsupported } from "../unsupported.ts";

/** The methods added to JavaScript since Node 20, grouped by the object that defines them. */
const NEWER_METHODS: Readonly<Record<string, readonly string[]>> = {
  Array: ["fromAsync"],
  Error: ["isError"],
  "Iterator.prototype": [
    "drop",
    "every",
    "filter",
    "find",
    "flatMap",
    "forEach",
    "map",
    "reduce",
    "some",
    "take",
    "toArray",
  ],
  JSON: ["isRawJSON", "rawJSON"],
  Map: ["groupBy"],
  "Map.prototype": ["getOrInsert", "getOrInsertComputed"],
  Math: ["f16round", "sumPrecise"],
  Object: ["groupBy"],
  Promise: ["try"],
  RegExp: ["escape"],
  "Set.prototype": [
    "difference",
    "intersection",
    "isDisjointFrom",
    "isSubsetOf",
    "isSupersetOf",
    "symmetricDifference",
    "union",
  ],
  "WeakMap.prototype": ["getOrInsert", "getOrInsertComputed"],
};

/**
 * Installs stubs that abort the run, but only for missing methods that user code calls. Libraries need no
 * stubs, because they detect missing methods and use fallbacks.
 *
 * @param calledMethods - the result of `listCalledMethods`
 */
export function guardNewerMethods(
  global: typeof globalThis,
  calledMethods: ReadonlySet<string>,
  unsupported: Pick<Unsupported, "abort">,
): void {
  for (const [ownerName, methods] of Object.entries(NEWER_METHODS)) {
    const owner = findOwner(global, ownerName);
    for (const method of methods) {
      if (method in owner || !calledMethods.has(method)) continue;
      defineMethod(owner, method, () => unsupported.abort(`${ownerName}.${method}`, REASONS.olderNode));
    }
  }
}

/**
 * Polyfills `Promise.withResolvers`. Nearly all Deno and Bun nodes use it for RPCs, and could not otherwise
 * run in virtual time.
 */
export function addPromiseWithResolvers(global: typeof globalThis): void {
  if ("withResolvers" in global.Promise) return;
  function withResolvers(this: PromiseConstructor): object {
    let resolvers = {};
    const promise = new this((resolve, reject) => {
      resolvers = { resolve, reject };
    });
    return { promise, ...resolvers };
  }
  defineMethod(global.Promise, "withResolvers", withResolvers);
}

function defineMethod(owner: object, name: string, value: () => unknown): void {
  Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

/**
 * Lists the newer methods that the code calls, except those it polyfills or tests for
 * (`Object.groupBy ??= …`, `typeof set.union`).
 */
export function listCalledMethods(authorsCode: string): ReadonlySet<string> {
  const isCalled = (method: string): boolean => new RegExp(`\\.${method}\\s*\\(`).test(authorsCode);
  const isOptional = (owner: string, method: string): boolean =>
    new RegExp(`(\\b${owner}\\)?|\\btypeof [\\w.]+)\\.${method}\\b(?!\\s*[(.])`).test(authorsCode);
  const called = new Set<string>();
  for (const [owner, methods] of Object.entries(NEWER_METHODS)) {
    for (const method of methods) if (isCalled(method) && !isOptional(owner, method)) called.add(method);
  }
  return called;
}

function findOwner(global: typeof globalThis, name: string): object {
  // Node 20 has no `Iterator` global, so get the prototype from an array iterator.
  if (name === "Iterator.prototype")
    return Object.getPrototypeOf(Object.getPrototypeOf(new global.Array().values()));
  const [type = "", prototype] = name.split(".");
  const owner = Reflect.get(global, type);
  return prototype === undefined ? owner : owner.prototype;
}
