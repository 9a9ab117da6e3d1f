/** The built scripts and pages carry the licences of the packages that are bundled into them. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { expect, test } from "vitest";
import { readPage } from "./playground/read-page.ts";

const dist = join(import.meta.dirname, "../dist");

test("the command line has the licence of its argument parser", () => {
  const scripts = listFolder(dist).filter((name) => name.endsWith(".js"));
  const hasNotice = (name: string): boolean =>
    /^commander:\n\n.*MIT License/m.test(readFileSync(join(dist, name), "utf8"));
  expect(scripts.some(hasNotice)).toBe(true);
});

test("TypeScript's compiler has its licence", () => {
  const compiler = readFileSync(join(dist, "typescript-compiler.cjs"), "utf8");
  expect(/^typescript:\n\nApache License/m.test(compiler)).toBe(true);
});

test("the command line has the fonts of its pages, which carry their licence", () => {
  const scripts = listFolder(dist).filter((name) => name.endsWith(".js"));
  const hasFonts = (name: string): boolean =>
    readFileSync(join(dist, name), "utf8").includes("@font-face{font-family:Inter;");
  expect(scripts.some(hasFonts)).toBe(true);
});

test("the playground has the licences of its editor and its UI library", () => {
  const page = readPage();
  expect(/@codemirror\/view.*:\n\nMIT License/.test(page)).toBe(true);
  expect(/^preact:\n\nThe MIT License/m.test(page)).toBe(true);
});
