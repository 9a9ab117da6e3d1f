/**
 * Makes `instanceof` work between a program's realm and the thread's.
 *
 * In Node, a program shares `Error`, `Array` and `Promise` with the built-in modules. Here each node has
 * separate copies of these classes, while `fs` and `events` use the thread's originals. Without this file,
 * `error instanceof Error` would be false when `fs` throws, and `events` would not recognise the program's
 * errors.
 */
import { types } from "node:util";

/** The types of the values that built-in modules return or throw. */
const BUILTIN_TYPES = [
  "AggregateError",
  "Array",
  "DataView",
  "Date",
  "Error",
  "Function",
  "Map",
  "Object",
  "Promise",
  "RangeError",
  "RegExp",
  "Set",
  "SyntaxError",
  "TypeError",
  "URIError",
] as const;

const isOrdinaryInstance = Function.prototype[Symbol.hasInstance];

/** Makes `instanceof` inside `realm` accept values that the host thread created. */
export function acceptThreadValues(realm: typeof globalThis): void {
  for (const name of BUILTIN_TYPES) {
    const threadType = globalThis[name];
    widenInstanceOf(realm[name], (value) => isOrdinaryInstance.call(threadType, value));
  }
}

/** Makes `instanceof` in the host thread accept errors and buffers from any realm. */
export function acceptRealmValues(): void {
  widenInstanceOf(Error, types.isNativeError);
  widenInstanceOf(ArrayBuffer, types.isArrayBuffer);
}

/** Whether the error came from the simulator or a built-in module, rather than from the user's program. */
export function isThreadError(error: unknown): boolean {
  return isOrdinaryInstance.call(Error, error);
}

interface Constructor {
  readonly prototype: unknown;
}

function widenInstanceOf(type: Constructor, isForeignInstance: (value: unknown) => boolean): void {
  // Subclasses inherit this method. The prototype check stops them from accepting foreign instances too.
  function hasInstance(this: Constructor, value: unknown): boolean {
    if (isOrdinaryInstance.call(this, value)) return true;
    return this.prototype === type.prototype && isForeignInstance(value);
  }
  Object.defineProperty(type, Symbol.hasInstance, { value: hasInstance, configurable: true });
}
