/** Seeded versions of the random functions in `node:crypto`. They also run in a browser. */

/** Node's limit on the range of `randomInt`. */
const MAX_INTEGER_RANGE = 2 ** 48 - 1;

type Callback = (error: null, result: unknown) => void;

/**
 * Returns the random functions that exist in `node:crypto` but not in the global `crypto`.
 * @param defer - runs a callback in a later turn
 * @param allocate - creates the result of `randomBytes`: a `Buffer` if the platform supports it
 */
export function createSeededCrypto(
  webcrypto: { getRandomValues<View extends ArrayBufferView>(view: View): View },
  drawFloat: () => number,
  defer: (task: () => void) => unknown,
  allocate: (size: number) => Uint8Array,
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
    webcrypto.getRandomValues(
      bytes.subarray(offset * width, size === undefined ? undefined : (offset + size) * width),
    );
    return target;
  };
  const randomInt = (first: number, second?: number): number => {
    const min = second === undefined ? 0 : first;
    const range = (second ?? first) - min;
    if (
      !Number.isSafeInteger(min) ||
      !Number.isSafeInteger(range) ||
      range < 1 ||
      range > MAX_INTEGER_RANGE
    ) {
      throw new RangeError("randomInt needs integers with min < max, and a range below 2 ** 48");
    }
    return min + Math.floor(drawFloat() * range);
  };
  return {
    randomBytes: withOptionalCallback((size: number) => webcrypto.getRandomValues(allocate(size))),
    randomFill: withOptionalCallback(randomFillSync),
    randomFillSync,
    randomInt: withOptionalCallback(randomInt),
  };
}

function isCallback(value: unknown): value is Callback {
  return typeof value === "function";
}
