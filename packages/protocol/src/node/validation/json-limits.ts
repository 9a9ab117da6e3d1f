/**
 * Detects JSON that parses, but cannot be serialized again unchanged. A node that acknowledged such a value
 * could neither return it to readers nor replicate it.
 *
 * `JSON.parse` accepts tens of thousands of nesting levels, but recursive code, such as `JSON.stringify`
 * with a replacer, overflows the stack at a few thousand. And 1e400 parses as Infinity, which is serialized as null.
 */

/** The maximum nesting of a client's request: half of the limit of Jackson, the JVM's JSON parser. */
export const MAX_CLIENT_DEPTH = 500;

/**
 * The maximum nesting of a request between nodes. It is higher because nodes wrap clients' values. A rejected
 * replication message would be retransmitted forever, and block everything behind it.
 */
export const MAX_PEER_DEPTH = 516;

/** The maximum nesting of a reply, which may contain any value that the node has sent to a store. */
export const MAX_REPLY_DEPTH = 1_000;

/**
 * Whether a value is within the depth limit, and has no number beyond ±(2⁵³ − 1). Every message pays for this one
 * pass, and nearly all can then skip the checks that explain a problem.
 */
export function isOrdinaryJson(value: unknown, remainingDepth: number): boolean {
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  return !isContainer(value) || (remainingDepth > 0 && hasOrdinaryChildren(value, remainingDepth - 1));
}

/** This is a separate function, so that V8 can inline `isOrdinaryJson` and make no call for a number or string. */
function hasOrdinaryChildren(container: Container, remainingDepth: number): boolean {
  if (Array.isArray(container)) {
    for (let index = 0; index < container.length; index++) {
      if (!isOrdinaryJson(container[index], remainingDepth)) return false;
    }
    return true;
  }
  // `Object.values` would be shorter, but adds 5 % to the CPU time of a small request.
  // With `for … in`, V8 deoptimizes this function hundreds of times on integer keys, such as a log's offsets.
  for (const key of Object.keys(container)) {
    if (!isOrdinaryJson(container[key], remainingDepth)) return false;
  }
  return true;
}

/** Describes the limit that a body exceeds, or returns null. The body itself counts as one level. */
export function checkJsonLimits(body: object, maxDepth: number): string | null {
  switch (findExceededLimit(body, maxDepth)) {
    case "depth":
      return `must not be nested more than ${maxDepth} levels deep`;
    case "number":
      return "must not have a number beyond 1.8e308";
    case null:
      return null;
  }
}

type Limit = "depth" | "number";

type Container = { readonly [key: string]: unknown };

/** The depth limit bounds the recursion. */
function findExceededLimit(value: unknown, remainingDepth: number): Limit | null {
  if (typeof value === "number") return Number.isFinite(value) ? null : "number";
  if (!isContainer(value)) return null;
  if (remainingDepth === 0) return "depth";
  for (const child of Object.values(value)) {
    const exceeded = findExceededLimit(child, remainingDepth - 1);
    if (exceeded !== null) return exceeded;
  }
  return null;
}

function isContainer(value: unknown): value is Container {
  return typeof value === "object" && value !== null;
}
