/** Implements `node:crypto` and the global `crypto`. Random values are derived from the run's seed. */
import {
  createGetRandomValues,
  createSeededCrypto,
  simulatedCrypto,
  type WebCrypto,
} from "@gossip-glomers/simulator/host";
import { type ProcessParts, readWallClock } from "./process.ts";
import { getRandomStream, isServer } from "./random-streams.ts";
import { omitNewer, pickPure } from "./real-modules.ts";
import { REASONS } from "./unsupported.ts";

export function createWebCrypto(parts: ProcessParts): WebCrypto & { readonly subtle: object } {
  const random = getRandomStream(parts, "crypto");
  const subtle = parts.unsupported.createObject("crypto.subtle", REASONS.background);
  if (isServer(parts)) return { ...simulatedCrypto(() => random.float()), subtle };
  const getRandomValues = createGetRandomValues(() => random.integer(256));
  return { getRandomValues, randomUUID: () => formatUuid(getRandomValues(Buffer.alloc(16))), subtle };
}

export function createCryptoModule(parts: ProcessParts, webcrypto: WebCrypto): object {
  const { loop, unsupported } = parts;
  const random = getRandomStream(parts, "integers");
  const seeded = createSeededCrypto(
    webcrypto,
    () => random.float(),
    (task) => loop.defer(task),
    Buffer.alloc,
    () => readWallClock(parts),
  );
  const supported = { ...pickPure("crypto"), ...webcrypto, ...omitNewer("crypto", seeded), webcrypto };
  return unsupported.completeModule("crypto", REASONS.missing, supported);
}

/** Makes a UUID of version 4 from 16 random bytes (RFC 9562). */
function formatUuid(bytes: Buffer): string {
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
