/** `node:crypto` and the global `crypto`, with random functions that follow the seed. */
import type { Random } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";
import { requireReal } from "./real-modules.ts";
import { REASONS } from "./unsupported.ts";

/** The functions whose result depends only on their arguments. */
const DETERMINISTIC_FUNCTIONS = [
  "createHash",
  "createHmac",
  "hash",
  "Hash",
  "Hmac",
  "getHashes",
  "createCipheriv",
  "createDecipheriv",
  "createSecretKey",
  "hkdfSync",
  "pbkdf2Sync",
  "scryptSync",
  "timingSafeEqual",
];

/** Node's limit on the range of `randomInt`. */
const MAX_INTEGER_RANGE = 2 ** 48 - 1;

type Callback = (error: null, result: unknown) => void;

export interface WebCrypto {
  getRandomValues<View extends ArrayBufferView>(view: View): View;
  randomUUID(): string;
  readonly subtle: object;
}

export function createWebCrypto({ system, unsupported }: ProcessParts): WebCrypto {
  const random = system.random.split("crypto");
  return {
    getRandomValues(view) {
      fillRandomly(new Uint8Array(view.buffer, view.byteOffset, view.byteLength), random);
      return view;
    },
    randomUUID: () => generateUuid(random),
    subtle: unsupported.createObject("crypto.subtle", REASONS.background),
  };
}

export function createCryptoModule(
  { system, loop, unsupported }: ProcessParts,
  webcrypto: WebCrypto,
): object {
  const random = system.random.split("integers");
  const real = requireReal("crypto");
  return unsupported.completeModule("crypto", REASONS.missing, {
    ...Object.fromEntries(DETERMINISTIC_FUNCTIONS.map((name) => [name, Reflect.get(real, name)])),
    ...webcrypto,
    ...createSeededCrypto(
      webcrypto,
      () => random.float(),
      (task) => loop.defer(task),
    ),
    webcrypto,
  });
}

/**
 * Returns the random functions that `node:crypto` has beyond those of the global `crypto`.
 * @param defer - runs a callback in a later turn
 */
export function createSeededCrypto(
  webcrypto: Pick<WebCrypto, "getRandomValues">,
  drawFloat: () => number,
  defer: (task: () => void) => unknown,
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
    // The offset and the size count elements.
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
    randomBytes: withOptionalCallback((size: number) => webcrypto.getRandomValues(Buffer.alloc(size))),
    randomFill: withOptionalCallback(randomFillSync),
    randomFillSync,
    randomInt: withOptionalCallback(randomInt),
  };
}

function isCallback(value: unknown): value is Callback {
  return typeof value === "function";
}

function fillRandomly(bytes: Uint8Array, random: Random): void {
  for (let index = 0; index < bytes.length; index += 1) bytes[index] = random.integer(256);
}

/** Generates a UUID of version 4 (RFC 9562). */
function generateUuid(random: Random): string {
  const bytes = Buffer.alloc(16);
  fillRandomly(bytes, random);
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
