/**
 * Refuses by name what Node.js has and the playground lacks. Left undefined, it would throw in a handler, and the run
 * would blame a node that is correct in a terminal.
 */

/** Ends the run. @param feature - completes "The playground has no" */
export type Refuse = (feature: string) => never;

/** The language and the compiler's helpers look for these on any object. */
const PROBED_NAMES: ReadonlySet<string> = new Set(["then", "toJSON", "__esModule"]);

/** Returns an object with these members, which refuses any other. */
export function refuseOthers<Members extends object>(
  name: string,
  members: Members,
  refuse: Refuse,
): Members {
  return new Proxy(members, {
    get(target, key) {
      if (typeof key === "string" && !(key in target) && !PROBED_NAMES.has(key)) refuse(`${name}.${key}`);
      return Reflect.get(target, key);
    },
  });
}
