/** Checks the commands in the docs without running them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listPackages } from "@gossip-glomers/release/published";
import { documents, root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { listPages, MANUAL_TASK, pages, REAL_TIME_TASK, WRITE_UPS_TASK } from "./page-tasks.ts";
import { REGISTRY_COMMAND } from "./samples.ts";

test.each(pages)("exactly one task runs the commands in $path", (page) => {
  const tasks = [MANUAL_TASK, WRITE_UPS_TASK, REAL_TIME_TASK].filter((task) =>
    listPages(task).includes(page),
  );
  expect(tasks, "List the page in the inputs of one task in tooling/ci/turbo.json").toHaveLength(1);
});

test("install and pnpm commands name packages and scripts that exist", () => {
  // The docs may install our own packages, and tools that we depend on.
  const names = listPackages(root).flatMap(({ manifest }) => {
    const { name, dependencies, devDependencies } = manifest;
    return [name, ...Object.keys({ ...dependencies, ...devDependencies })];
  });
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const lines = pages.flatMap(({ steps }) => steps).flatMap(({ commands }) => commands);
  for (const line of lines) {
    const [, tool, rest = ""] = REGISTRY_COMMAND.exec(line) ?? [];
    const words = rest
      .trim()
      .split(/\s+/)
      .filter((word) => !/^(-|git\+)/.test(word));
    if (tool === "npm install") expect(names).toEqual(expect.arrayContaining(words));
    else if (tool !== undefined) expect(Object.keys(scripts)).toContain(words.find((word) => word !== "run"));
  }
});

test("commands in running text use options that exist", () => {
  const options = readFileSync(join(root, "docs/reference/options.md"), "utf8").split(/^## glomers /m);
  const unknown = documents.flatMap(({ path, text }) =>
    [...text.matchAll(/`glomers ((?:maelstrom )?[a-z]+)( [^`]*)?`/g)].flatMap(
      ([mention, command, rest = ""]) => {
        const section = options.find((candidate) => candidate.startsWith(`${command}\n`));
        if (section === undefined) return command === "maelstrom" ? [] : [`${path}: ${mention}`];
        const flags = rest.replace(/ -- .*/, "").match(/(?<= )--?[a-z][a-z-]*/g) ?? [];
        const isPassedOn = command === "maelstrom test";
        return flags.every((flag) => isPassedOn || flag === "--help" || section.includes(flag))
          ? []
          : [`${path}: ${mention}`];
      },
    ),
  );
  expect(unknown).toEqual([]);
});
