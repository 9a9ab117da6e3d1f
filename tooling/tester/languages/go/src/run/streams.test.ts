import { StringDecoder } from "node:string_decoder";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { StdinQueue } from "./stdin-queue.ts";

const texts = fc.array(fc.string({ unit: fc.constantFrom("a", "\n", "é", "€", "😀", "\ufeff") }));

test("a program that copies stdin to stdout reproduces any text, whatever the size of its buffer", async () => {
  await fc.assert(
    fc.property(texts, fc.integer({ min: 1, max: 40 }), (lines, bufferBytes) => {
      const stdin = new StdinQueue();
      const stdout = new StringDecoder();
      for (const line of lines) stdin.push(line);
      const buffer = new Uint8Array(bufferBytes);
      let output = "";
      for (let count = stdin.read(buffer); count > 0; count = stdin.read(buffer)) {
        output += stdout.write(buffer.subarray(0, count));
      }
      expect(output).toBe(lines.join(""));
    }),
  );
});
