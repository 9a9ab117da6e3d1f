import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { findGitInstall, findRegistryInstall, findTarballInstall } from "./documented-installs.ts";

const readPage = (path: string): string => readFileSync(join(root, path), "utf8");

test("the guide's install from a git URL allows git, which npm 12 otherwise refuses", () => {
  expect(findGitInstall(readPage("docs/guides/try-your-node.md")).split(" ")).toContain("--allow-git=root");
});

test("the install from tarballs is the guide's whole block", () => {
  const commands = findTarballInstall(readPage("docs/guides/typescript.md"));
  expect(commands).toMatch(/^npm init .*^npm install \.\/\*glomers-\*\.tgz$/ms);
});

test("the install from the registry is the whole line, and not that of a package with a longer name", () => {
  const page = "npm install log-viewer\nnpm install --global log other\n";
  expect(findRegistryInstall(page, "log")).toBe("npm install --global log other");
  expect(() => findRegistryInstall(page, "other")).toThrow("does not say `npm install other`");
});

test.each(["URL", "https://example.com/glomers.git#main"])(
  "the install from git never uses the address %s",
  (url) => {
    expect(findGitInstall(`Run \`npm install --global git+${url}\`.`)).toBe(
      'npm install --global "$GIT_URL"',
    );
  },
);
