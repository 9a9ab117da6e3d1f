import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createProject } from "@gossip-glomers/test-utils/create-project";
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

test("a short name links to the file whose path the text gives, unless it gives two", () => {
  const folder = createProject({ "a/main.go": "", "b/main.go": "" });
  const url = pathToFileURL(join(folder, "a/main.go")).href;
  expect(linkSourcePlaces("In a/main.go: main.go:7", folder)).toContain(`${url}\u001b\\main.go:7`);
  const ambiguous = "In a/main.go and b/main.go: main.go:7";
  expect(linkSourcePlaces(ambiguous, folder)).toBe(ambiguous);
});

test("a place in a file that does not exist stays text", () => {
  expect(linkSourcePlaces("at missing.go:7", import.meta.dirname)).toBe("at missing.go:7");
});

test.each(["node.py", "src/main.rs", "node.rb", "Node.java"])("a place in %s is a link", (file) => {
  const folder = createProject({ [file]: "" });
  expect(linkSourcePlaces(`at ${file}:7`, folder)).toContain(pathToFileURL(join(folder, file)).href);
});
