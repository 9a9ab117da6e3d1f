/** Probes of every source of randomness. They observe the shape of a result, because its value is random. */
import type { Subject } from "../probe.ts";

export const RANDOMNESS: Subject = {
  probes: {
    "Math.random returns distinct fractions": `
      const values = Array.from({ length: 50 }, Math.random);
      return [new Set(values).size, values.every((value) => value >= 0 && value < 1)];`,
    "randomUUID returns version 4": `
      import { randomUUID } from "node:crypto";
      const pattern = /^[\\da-f]{8}-[\\da-f]{4}-4[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/;
      return [randomUUID(), crypto.randomUUID()].map((id) => pattern.test(id));`,
    "randomUUIDv7 begins with the time": {
      code: `
        import { randomUUIDv7 } from "node:crypto";
        const id = randomUUIDv7();
        const time = Number.parseInt(id.replace("-", "").slice(0, 12), 16);
        const pattern = /^[\\da-f]{8}-[\\da-f]{4}-7[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/;
        return [pattern.test(id), Math.abs(time - Date.now()) < 60000, id === randomUUIDv7()];`,
      requires: "crypto.randomUUIDv7",
    },
    "randomUUIDv7 exists only if Node has it": `
      import nodeCrypto from "node:crypto";
      return "randomUUIDv7" in nodeCrypto;`,
    "getRandomValues fills and returns its argument": `
      const whole = new Uint32Array(12);
      const part = whole.subarray(2, 10);
      return [crypto.getRandomValues(part) === part, part.some(Boolean), whole[1], whole[10]];`,
    "getRandomValues rejects floats": "crypto.getRandomValues(new Float64Array(1));",
    "getRandomValues rejects more than 65,536 bytes": "crypto.getRandomValues(new Uint8Array(65537));",
    "randomBytes returns a buffer of any size": `
      import { randomBytes } from "node:crypto";
      return [randomBytes(0).length, randomBytes(8).toString("hex").length, randomBytes(65537).length];`,
    "randomBytes calls its callback later": `
      import { randomBytes } from "node:crypto";
      let hasReturned = false;
      return new Promise((resolve) => {
        randomBytes(4, (error, bytes) => resolve([error, bytes.length, hasReturned]));
        hasReturned = true;
      });`,
    "randomFillSync fills only the given range": `
      import { randomFillSync } from "node:crypto";
      const bytes = randomFillSync(new Uint8Array(20), 2, 16);
      return [bytes[1], bytes.some(Boolean), bytes[18]];`,
    "randomFillSync accepts floats": `
      import { randomFillSync } from "node:crypto";
      return randomFillSync(new Float64Array(4)).some(Boolean);`,
    "randomInt includes its minimum, and excludes its maximum": `
      import { randomInt } from "node:crypto";
      return [[...new Set(Array.from({ length: 200 }, () => randomInt(-1, 2)))].sort(), randomInt(1)];`,
    "randomInt rejects an empty range": `
      import { randomInt } from "node:crypto";
      randomInt(0);`,
    "randomInt rejects a fraction": `
      import { randomInt } from "node:crypto";
      randomInt(1.5);`,
    "a hash is not random": {
      code: `
        import { createHash, createHmac } from "node:crypto";
        return [createHash("sha256"), createHmac("md5", "key")].map((hash) => hash.update("a").digest("hex"));`,
      refusedBy: ["playground"],
    },
    "randomInt and randomFill call their callbacks later": `
      import { randomFill, randomInt } from "node:crypto";
      const order = [];
      const call = (name, run) => new Promise((resolve) => run((error, value) => resolve([order.push(name) > 1, !error, value])));
      const calls = [call("int", (done) => randomInt(7, 8, done)), call("fill", (done) => randomFill(new Uint8Array(20), 4, done))];
      order.push("returned");
      const [int, [isLater, isOk, bytes]] = await Promise.all(calls);
      return [int, isLater, isOk, bytes[3], bytes.some(Boolean)];`,
    "randomInt and getRandomValues cover wide ranges": `
      import { randomInt, webcrypto } from "node:crypto";
      const values = Array.from({ length: 50 }, () => randomInt(2 ** 48 - 1));
      const words = webcrypto.getRandomValues(new BigUint64Array(8));
      return [values.every(Number.isInteger), values.some((value) => value > 2 ** 40), new Set(values.map((value) => value % 256)).size > 10,
        words.some((word) => word > 2n ** 56n)];`,
  },
};
