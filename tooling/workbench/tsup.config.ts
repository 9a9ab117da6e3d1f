import { copyFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { bin } from "@gossip-glomers/config/tsup";
import { defineConfig, type Options } from "tsup";

/**
 * Importing a built-in module reads all its exports, and so loads what they stand for: all streams for `fs`, a MIME parser for `util`.
 * `require` loads only what is used.
 */
const requireBuiltins: NonNullable<Options["esbuildPlugins"]>[number] = {
  name: "require-builtins",
  setup(build) {
    build.onResolve({ filter: /^(node:)?(fs|util|buffer|zlib|readline|crypto)$/ }, ({ path, kind }) =>
      kind === "import-statement" ? { path, namespace: "required" } : undefined,
    );
    build.onLoad({ filter: /./, namespace: "required" }, ({ path }) => ({
      contents: `module.exports = require("${path}");`,
    }));
  },
};

export default defineConfig({
  // The command line and what tests import share their code.
  ...bin({
    bin: "src/bin.ts",
    "simulate/simulate": "src/simulate/simulate.ts",
  }),
  splitting: true,
  esbuildPlugins: [requireBuiltins],
  // The plugin that removes it would resolve these modules first.
  removeNodeProtocol: false,
  onSuccess: async () =>
    copyFileSync(
      fileURLToPath(import.meta.resolve("@gossip-glomers/playground/page")),
      "dist/playground.html.br",
    ),
  // Node reads all of it at each start.
  minifyWhitespace: true,
  minifySyntax: true,
  // commander is CommonJS: bundled into a module, its `require("node:events")` needs one to call.
  banner: {
    js: 'import { createRequire as requireOf } from "node:module";\nconst require = requireOf(import.meta.url);',
  },
});
