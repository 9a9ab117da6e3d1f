import { expect, test } from "vitest";
import { consumerEnv, findUnwantedFiles, listEntryPoints } from "./consumer.ts";

test("every export is an entry point, and a wildcard expands to each matching file", () => {
  const exports = {
    ".": { types: "./dist/index.d.ts", default: "./dist/index.js" },
    "./*": { default: "./lib/*/index.js" },
    "./schema/*.json": "./dist/schema/*.json",
  };
  const files = ["dist/schema/a.json", "dist/schema/deep/b.json", "a.json", "lib/index.js", "lib/x/index.js"];
  expect(listEntryPoints({ name: "@scope/one", exports }, files)).toEqual([
    "@scope/one",
    "@scope/one/x",
    "@scope/one/schema/a.json",
    "@scope/one/schema/deep/b.json",
  ]);
  expect(listEntryPoints({ name: "only-a-bin" }, ["dist/bin.js"])).toEqual([]);
});

test("tests and sources must not be published, except those of templates", () => {
  const good = ["LICENSE", "dist/index.d.ts", "dist/testing/index.js", "dist/templates/js/node.test.mjs"];
  const bad = [
    "dist/node.test.d.ts",
    "dist/play.fixture.js",
    "src/index.ts",
    "tsup.config.ts",
    ".turbo/a.log",
    "dist/runner/__pycache__/start.cpython-39.pyc",
    "dist/shim/libglomers_shim.so",
  ];
  expect(findUnwantedFiles([...good, ...bad])).toEqual(bad);
});

test("the consumer's environment has its Node first on the PATH, and no package manager state", () => {
  const kept = { HOME: "/home/ann", npm_config_registry: "a mirror", npm_config_https_proxy: "a proxy" };
  const dropped = {
    INIT_CWD: "/workspace",
    NODE_OPTIONS: "--import x",
    npm_package_name: "x",
    TURBO_HASH: "1",
  };
  expect(consumerEnv({ PATH: "/usr/bin", ...kept, ...dropped }, "/opt/node26/bin/node")).toEqual({
    ...kept,
    PATH: "/opt/node26/bin:/usr/bin",
    NO_COLOR: "1",
    BROWSER: "none",
  });
});
