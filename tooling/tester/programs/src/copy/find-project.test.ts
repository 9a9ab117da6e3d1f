import { join } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { findProject } from "./find-project.ts";

const PACKAGES = {
  "packages/echo/package.json": {},
  "packages/echo/src/main.js": "",
  "other/package.json": {},
};

it.each<[string, Files]>([
  ["npm", { "package.json": '{ "workspaces": ["./packages/*/"] }' }],
  ["Yarn 1", { "package.json": '{ "workspaces": { "packages": ["packages/**"] } }' }],
  [
    "pnpm",
    { "pnpm-workspace.yaml": "packages:\n# other\n  - apps/*\n\n  - 'packages/*'\ncatalog:\n  - other\n" },
  ],
  ["pnpm, in flow style", { "pnpm-workspace.yaml": 'packages: ["{apps,packages}/*"]' }],
  ["pnpm, with an exclusion", { "pnpm-workspace.yaml": 'packages:\r\n- "**"\r\n- "!other"\r\n' }],
  ["uv", { "pyproject.toml": '[tool.uv.workspace]\nmembers = [\n  "packages/*",\n]\n' }],
])("a workspace of %s is the project of its members only", (_, manifest) => {
  const root = createProject({ ...PACKAGES, ...manifest });
  for (const folder of [".", "packages/echo", "packages/echo/src"])
    expect(findProject(join(root, folder))).toBe(root);
  expect(findProject(join(root, "other"))).toBe(join(root, "other"));
});

it("a folder that is in no package of a workspace is its own project", () => {
  const root = createProject({ "package.json": { workspaces: ["packages/*"] }, "scratch/node.py": "" });
  expect(findProject(join(root, "scratch"))).toBe(join(root, "scratch"));
});

it("a malformed manifest lists no members", () => {
  const root = createProject({ ...PACKAGES, "package.json": "{" });
  expect(findProject(join(root, "packages/echo"))).toBe(join(root, "packages/echo"));
});

it("a Python project includes its subfolders, unless it is the home folder", () => {
  const root = createProject({ "pyproject.toml": "", "echo/main.py": "" });
  expect(findProject(join(root, "echo"))).toBe(root);
  expect(findProject(join(root, "echo"), root)).toBe(join(root, "echo"));
});
