/** Implements `node:crypto` and the global `crypto`. Random values are derived from the run's seed. */
import { createSeededCrypto, type Random, simulatedCrypto } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";
import { getRandomStream, isServer } from "./random-streams.ts";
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

export interface WebCrypto {
  getRandomValues<View extends ArrayBufferView>(view: View): View;
  randomUUID(): string;
  readonly subtle: object;
}

export function createWebCrypto(parts: ProcessParts): WebCrypto {
  const random = getRandomStream(parts, "crypto");
  const subtle = parts.unsupported.createObject("crypto.subtle", REASONS.background);
  if (isServer(parts)) return { ...simulatedCrypto(() => random.float()), subtle };
  return {
    getRandomValues(view) {
      fillRandomly(new Uint8Array(view.buffer, view.byteOffset, view.byteLength), random);
      return view;
    },
    randomUUID: () => generateUuid(random),
    subtle,
  };
}

export function createCryptoModule(parts: ProcessParts, webcrypto: WebCrypto): object {
  const { loop, unsupported } = parts;
  const random = getRandomStream(parts, "integers");
  const real = requireReal("crypto");
  return unsupported.completeModule("crypto", REASONS.missing, {
    ...Object.fromEntries(DETERMINISTIC_FUNCTIONS.map((name) => [name, Reflect.get(real, name)])),
    ...webcrypto,
    ...createSeededCrypto(
      webcrypto,
      () => random.float(),
      (task) => loop.defer(task),
      Buffer.alloc,
    ),
    webcrypto,
  });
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
