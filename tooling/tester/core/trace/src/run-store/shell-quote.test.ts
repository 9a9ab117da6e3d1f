import * as fc from "fast-check";
import { expect, test } from "vitest";
import { shellQuote, splitShellWords } from "./argv.ts";

test("any words survive the round trip through quoting and splitting", async () => {
  const character = fc.constantFrom("a", "x", "0", " ", "'", '"', "$", "\\", "=", "\n", "\u001b", "ä");
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: character })), (words) => {
      expect(splitShellWords(words.map(shellQuote).join(" "))).toEqual(words);
    }),
  );
});

test("double quotes and backslashes group words as in a shell", () => {
  expect(splitShellWords(String.raw`java -cp "my lib/*" a\ b "\"\d"`)).toEqual([
    "java",
    "-cp",
    "my lib/*",
    "a b",
    '"\\d',
  ]);
});
