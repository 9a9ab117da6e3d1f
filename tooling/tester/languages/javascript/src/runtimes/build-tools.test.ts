import { join } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { mayHaveBuildTool } from "./build-tools.ts";

const manifest = (fields: object): Files => ({ "package.json": JSON.stringify(fields) });

it.each<[Files, boolean]>([
  [{}, false],
  [manifest({ type: "module", scripts: { start: "node src/node.js", test: "exit 1" } }), false],
  [manifest({ devDependencies: { glomers: "1" } }), false],
  [manifest({ devDependencies: { esbuild: "1" } }), true],
  [manifest({ scripts: { build: "npx esbuild --bundle src/node.js" } }), true],
  [manifest({ scripts: { start: "node --import tsx src/node.js" } }), true],
  [manifest({ scripts: { test: 'echo "Error: no test specified" && exit 1' } }), false],
  [manifest({ scripts: { test: "npx esbuild --bundle src/node.js && maelstrom test" } }), true],
  [{ Makefile: "" }, true],
  [{ "webpack.config.js": "" }, true],
  [{ "build.mjs": "" }, true],
  [{ "scripts/build.sh": "" }, true],
  [{ run: "#!/bin/sh" }, true],
  [{ LICENSE: "", "other.js": "" }, false],
  [{ "src/run.sh": "" }, true],
])("the files %j may name a build tool: %s", (files, expected) => {
  const folder = createProject({ ...files, "src/node.js": "" });
  expect(mayHaveBuildTool(join(folder, "src/node.js"), folder)).toBe(expected);
});

it("a script above the working directory belongs to another project", () => {
  const folder = join(createProject({ "setup.sh": "", "mine/node.js": "" }), "mine");
  expect(mayHaveBuildTool(join(folder, "node.js"), folder)).toBe(false);
});

it("a program that is an executable in bin is no tool of its own", () => {
  const folder = createProject({ "bin/echo": "#!/usr/bin/env node" });
  expect(mayHaveBuildTool(join(folder, "bin/echo"), folder)).toBe(false);
});
