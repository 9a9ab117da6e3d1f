/**
 * Stops the run if the code uses a Node.js feature that the playground lacks. The error names the feature. If
 * we left the feature undefined, a handler would throw, and the report would blame a node that passes in the
 * CLI.
 */

/**
 * Ends the run with an error.
 * @param feature - inserted into the message "The playground has no …"
 */
export type Refuse = (feature: string) => never;

/**
 * Reading these properties must not stop the run, because JavaScript and the compiler's helpers probe every
 * object for them.
 */
const PROBED_NAMES: ReadonlySet<string> = new Set(["then", "toJSON", "__esModule"]);

/** Maps each proxy to the value that a feature test should see instead. */
const testedValues = new WeakMap<object, object | undefined>();

/** Returns a proxy of `members` that calls `refuse` when any other member is read. */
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

/** Unwraps a proxy for a feature test such as `typeof Buffer`. Missing features then read as undefined. */
export function withoutRefusals(value: unknown): unknown {
  const isRefusing = typeof value === "object" && value !== null && testedValues.has(value);
  return isRefusing ? testedValues.get(value) : value;
}

/** Whether `value` is a result of `refuseAll`. */
export function isPlaceholder(value: unknown): boolean {
  return value !== undefined && withoutRefusals(value) === undefined;
}
