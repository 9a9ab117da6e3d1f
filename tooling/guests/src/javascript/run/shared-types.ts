/**
 * Makes `instanceof` work between a program's realm and the thread's.
 *
 * In Node, a program and the built-in modules have the same `Error`, `Array` and `Promise`. Here each node has its
 * own, while `fs` and `events` use the thread's. So `error instanceof Error` would be false for an error of `fs`,
 * and `events` would not recognise an error of the program.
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

/** Makes the thread's values instances of the realm's types. */
export function acceptThreadValues(realm: typeof globalThis): void {
  for (const name of BUILTIN_TYPES) {
    widenInstanceOf(realm[name], (value) => isOrdinaryInstance.call(globalThis[name], value));
  }
}

/** Makes the errors and buffers of every realm instances of the thread's types. */
export function acceptRealmValues(): void {
  widenInstanceOf(Error, types.isNativeError);
  widenInstanceOf(ArrayBuffer, types.isArrayBuffer);
}

/** Whether the simulator or a built-in module has created the error, as opposed to a program. */
export function isThreadError(error: unknown): boolean {
  return isOrdinaryInstance.call(Error, error);
}

interface Constructor {
  readonly prototype: unknown;
}

function widenInstanceOf(type: Constructor, isForeignInstance: (value: unknown) => boolean): void {
  // Subclasses inherit this method, and must not accept more than before.
  function hasInstance(this: Constructor, value: unknown): boolean {
    if (isOrdinaryInstance.call(this, value)) return true;
    return this.prototype === type.prototype && isForeignInstance(value);
  }
  Object.defineProperty(type, Symbol.hasInstance, { value: hasInstance, configurable: true });
}
