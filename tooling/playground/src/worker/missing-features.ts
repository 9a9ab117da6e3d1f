/**
 * Refuses by name what Node.js has and the playground lacks. Left undefined, it would throw in a handler, and the run
 * would blame a node that is correct in a terminal.
 */

/** Ends the run. @param feature - completes "The playground has no" */
export type Refuse = (feature: string) => never;

/** The language and the compiler's helpers look for these on any object. */
const PROBED_NAMES: ReadonlySet<string> = new Set(["then", "toJSON", "__esModule"]);

/** For each refusing object, the value that a feature test sees. */
const testedValues = new WeakMap<object, object | undefined>();

/** Returns an object with these members, which refuses any other. */
export function refuseOthers<Members extends object>(
  name: string,
  members: Members,
  refuse: Refuse,
): Members {
  const refusing = new Proxy(members, {
    get(target, key) {
      if (typeof key === "string" && !(key in target) && !PROBED_NAMES.has(key)) refuse(`${name}.${key}`);
      return Reflect.get(target, key);
    },
  });
  testedValues.set(refusing, members);
  return refusing;
}

/** Returns a placeholder for a global that is missing altogether. */
export function refuseAll(name: string, refuse: Refuse): object {
  const refusing = refuseOthers(name, {}, refuse);
  testedValues.set(refusing, undefined);
  return refusing;
}

/** Returns `value` as a feature test sees it: whatever the playground lacks is undefined. */
export function withoutRefusals(value: unknown): unknown {
  const isRefusing = typeof value === "object" && value !== null && testedValues.has(value);
  return isRefusing ? testedValues.get(value) : value;
}

/** Whether `value` is a result of `refuseAll`. */
export function isPlaceholder(value: unknown): boolean {
  return value !== undefined && withoutRefusals(value) === undefined;
}
