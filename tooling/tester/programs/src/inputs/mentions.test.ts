import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findMentions } from "./mentions.ts";

test("a word is found only where it stands whole", async () => {
  const unit = fc.constantFrom("a", "b", "_", "1", "-", " ", "\n");
  await fc.assert(
    fc.property(fc.string({ unit }), fc.string({ unit, maxLength: 2 }), (text, word) => {
      const words: readonly string[] = text.match(/\w+/g) ?? [];
      expect(findMentions(text, false).hasWord(word)).toBe(words.includes(word));
    }),
    { numRuns: 1_000 },
  );
});

test("in code, a path has a dot or a slash, or stands in quotes", () => {
  const { paths } = findMentions(`load(données/a-b.json, "my data", plain) $HERE/../lib`, false);
  expect([...paths]).toEqual(["données/a-b.json", "HERE/../lib", "../lib", "my data"]);
});

test("in a command, any word may be a path", () => {
  expect([...findMentions("java -cp out Main", true).paths]).toEqual(["java", "-cp", "out", "Main"]);
});
