import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createBytes } from "./bytes.ts";

function refuse(feature: string): never {
  throw new Error(feature);
}

test.each([
  ["toString", "hex"],
  ["toString", "base64"],
  ["toString", "base64url"],
  ["toJSON", undefined],
  ["readUInt32BE", 1],
  ["readUInt32LE", undefined],
  ["readBigUInt64BE", undefined],
  ["readBigUInt64LE", undefined],
])("%s(%s) agrees with Buffer", async (method, argument) => {
  const call = (bytes: Uint8Array): unknown => Reflect.get(bytes, method).call(bytes, argument);
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 8 }), (content) => {
      const bytes = createBytes(content.length, refuse);
      bytes.set(content);
      expect(call(bytes)).toEqual(call(Buffer.from(content)));
    }),
  );
});
