import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { compile } from "./released/compile.ts";

const FOLDER = fileURLToPath(new URL("types/", import.meta.url));

test("every mistake is a compile error that names it", { timeout: 60_000 }, () => {
  const lines = readFileSync(`${FOLDER}rejected.ts`, "utf8").split("\n");
  const expected = lines.flatMap((line, index) => {
    const words = /^\/\/ error: (.*)/.exec(line)?.[1];
    return words === undefined ? [] : [{ line: index + 2, text: expect.stringContaining(words) }];
  });
  const errors = compile(FOLDER, ["rejected.ts"]).split(/^(?=\S)/m);
  const actual = errors.map((text) => ({ line: Number(/\((\d+),/.exec(text)?.[1]), text }));
  expect(actual).toEqual(expected);
});

test("readonly values can be sent", { timeout: 60_000 }, () => {
  expect(compile(FOLDER, ["readonly-payloads.ts"])).toBe("");
});

test("a user's first guesses compile", { timeout: 60_000 }, () => {
  expect(compile(FOLDER, ["first-guesses.ts"])).toBe("");
});
