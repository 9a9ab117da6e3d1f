import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { linkSourcePlaces } from "./source-links.ts";

const URL_HERE = pathToFileURL(import.meta.filename).href;
const LINK = `\u001b]8;;${URL_HERE}\u001b\\source-links.test.ts:7\u001b]8;;\u001b\\`;

test.each([
  ["(message 3, ", ")"],
  ["\u001b[2m", "\u001b[22m"],
  ["", ": code"],
])("a place after %j links to its file", (before, after) => {
  const text = `${before}source-links.test.ts:7${after}`;
  expect(linkSourcePlaces(text, import.meta.dirname)).toBe(`${before}${LINK}${after}`);
});

test("a place in a file that does not exist stays text", () => {
  expect(linkSourcePlaces("at missing.go:7", import.meta.dirname)).toBe("at missing.go:7");
});
