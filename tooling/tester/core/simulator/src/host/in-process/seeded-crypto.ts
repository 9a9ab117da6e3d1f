/** Seeded versions of the random functions in `node:crypto`. They also run in a browser. */
import { assertInteger, createTypeError } from "./argument-checks.ts";

/** Node's limit on the range of `randomInt`. */
const MAX_INTEGER_RANGE = 2 ** 48 - 1;

/** The most that one call of `getRandomValues` fills. */
const MAX_RANDOM_VALUE_BYTES = 65_536;

type Callback = (error: null, result: unknown) => void;

export interface WebCrypto {
  getRandomValues<View extends ArrayBufferView>(view: View): View;
  randomUUID(): string;
}

/** Returns the random functions of the global `crypto`. */
export function simulatedCrypto(drawFloat: () => number): WebCrypto {
  const drawDigits = (count: number): string =>
    Array.from({ length: count }, () => Math.floor(drawFloat() * 16).toString(16)).join("");
  return {
    randomUUID: () =>
      `${drawDigits(8)}-${drawDigits(4)}-4${drawDigits(3)}-a${drawDigits(3)}-${drawDigits(12)}`,
    getRandomValues: createGetRandomValues(() => Math.floor(drawFloat() * 256)),
  };
}

export function createGetRandomValues(drawByte: () => number): WebCrypto["getRandomValues"] {
  return (view) => {
    if (!/int\d+(Clamped)?Array]$/i.test(Object.prototype.toString.call(view)))
      throw new DOMException("getRandomValues needs an array of integers", "TypeMismatchError");
    if (view.byteLength > MAX_RANDOM_VALUE_BYTES)
      throw new DOMException(
        `getRandomValues fills at most ${MAX_RANDOM_VALUE_BYTES} bytes`,
        "QuotaExceededError",
      );
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = drawByte();
    return view;
  };
}

/**
 * Returns the random functions that exist in `node:crypto` but not in the global `crypto`.
 * @param defer - runs a callback in a later turn
 * @param allocate - creates the result of `randomBytes`: a `Buffer` if the platform supports it
 * @param readWallClock - returns whole Unix milliseconds
 */
export function createSeededCrypto(
  webcrypto: WebCrypto,
  drawFloat: () => number,
  defer: (task: () => void) => unknown,
  allocate: (size: number) => Uint8Array,
  readWallClock: () => number,
): object {
  /** Returns the result, or passes it to the last argument if that is a callback. */
  const withOptionalCallback =
    (compute: (...args: never[]) => unknown) =>
    (...args: unknown[]): unknown => {
      const last = args.at(-1);
      if (!isCallback(last)) return Reflect.apply(compute, undefined, args);
      const result = Reflect.apply(compute, undefined, args.slice(0, -1));
      return void defer(() => last(null, result));
    };
  const randomFillSync = (target: ArrayBufferView | ArrayBuffer, offset = 0, size?: number): unknown => {
    const bytes = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target);
    // `offset` and `size` are measured in array elements, not bytes.
    const width = "BYTES_PER_ELEMENT" in target ? Number(target.BYTES_PER_ELEMENT) : 1;
    const range = bytes.subarray(offset * width, size === undefined ? undefined : (offset + size) * width);
    for (let start = 0; start < range.length; start += MAX_RANDOM_VALUE_BYTES)
      webcrypto.getRandomValues(range.subarray(start, start + MAX_RANDOM_VALUE_BYTES));
    return target;
  };
  const randomInt = (first: number, second?: number): number => {
    const min = second === undefined ? 0 : first;
    const max = second ?? first;
    if (!Number.isSafeInteger(min)) throw createTypeError("min", "a safe integer", min);
    if (!Number.isSafeInteger(max)) throw createTypeError("max", "a safe integer", max);
    assertInteger("max", max, min + 1, min + MAX_INTEGER_RANGE);
    return min + Math.floor(drawFloat() * (max - min));
  };
  /** Version 7 is version 4 with the time in its first 48 bits (RFC 9562). */
  const randomUUIDv7 = (): string => {
    const time = readWallClock().toString(16).padStart(12, "0");
    return `${time.slice(0, 8)}-${time.slice(8)}-7${webcrypto.randomUUID().slice(15)}`;
  };
  return {
    randomBytes: withOptionalCallback((size: number) => randomFillSync(allocate(size))),
    randomFill: withOptionalCallback(randomFillSync),
    randomFillSync,
    randomInt: withOptionalCallback(randomInt),
    randomUUIDv7,
  };
}

function isCallback(value: unknown): value is Callback {
  return typeof value === "function";
}
