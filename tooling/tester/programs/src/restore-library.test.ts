import { existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { restoreLibrary } from "./restore-library.ts";

const CLONE = {
  "node/package.json": JSON.stringify({
    dependencies: { "@gossip-glomers/protocol": "file:vendor/protocol" },
  }),
  "node/vendor/protocol/dist/index.js": "vendored",
  "node/server.ts": "",
};
const INSTALLED = "node_modules/@gossip-glomers/protocol/dist/index.js";

it.each(["node/server.ts", "node"])("a clone gets its vendored package, given %s", (program) => {
  const root = createProject(CLONE);
  restoreLibrary(join(root, program));
  expect(readFileSync(join(root, "node", INSTALLED), "utf8")).toBe("vendored");
  expect(readdirSync(join(root, "node/node_modules/@gossip-glomers"))).toEqual(["protocol"]);
});

it("an installed package is not replaced", () => {
  const root = createProject({ ...CLONE, [`node/${INSTALLED}`]: "installed" });
  restoreLibrary(join(root, "node/server.ts"));
  expect(readFileSync(join(root, "node", INSTALLED), "utf8")).toBe("installed");
});

it.each([
  ["a parent folder has installed the package", { [INSTALLED]: "installed" }],
  ["the project does not depend on the vendored package", { "node/package.json": "{}" }],
  ["the manifest is no JSON", { "node/package.json": "{" }],
])("nothing is written if %s", (_, files) => {
  const root = createProject({ ...CLONE, ...files });
  restoreLibrary(join(root, "node/server.ts"));
  expect(existsSync(join(root, "node/node_modules"))).toBe(false);
});

it("nothing is written through a link", () => {
  const root = createProject(CLONE);
  const otherPackages = createProject({});
  symlinkSync(otherPackages, join(root, "node/node_modules"), "junction");
  restoreLibrary(join(root, "node/server.ts"));
  expect(readdirSync(otherPackages)).toEqual([]);
});
