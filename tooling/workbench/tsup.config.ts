import { copyFileSync } from "node:fs";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { bin } from "@gossip-glomers/config/tsup";
import { defineConfig, type Options } from "tsup";

/**
 * Loads a built-in module when it is first used. An import would load it at each start, and with it all that its exports stand for:
 * worker threads for `util`, sockets for `child_process`. esbuild reads every own property of a CommonJS module, but keeps its prototype.
 */
const lazyBuiltins: NonNullable<Options["esbuildPlugins"]>[number] = {
  name: "lazy-builtins",
  setup(build) {
    const filter = /^(node:)?(fs|os|util|buffer|zlib|readline|crypto|child_process|worker_threads)$/;
    // A copy for each importer, as a shared one would become one more file to load.
    const copyFor = (importer: string) => `?${relative(".", importer)}`;
    // `import()` is lazy already, and would find no named exports in the stand-in.
    build.onResolve({ filter }, ({ path, namespace, importer, kind }) =>
      namespace === "lazy" || kind === "dynamic-import"
        ? { path, external: true }
        : { path, namespace: "lazy", suffix: copyFor(importer) },
    );
    build.onLoad({ filter, namespace: "lazy" }, ({ path }) => ({
      contents: `let loaded;
        const get = (_, name) => name === "__esModule" ? false : (loaded ??= require("${path}"))[name];
        module.exports = Object.create(new Proxy({}, { get }));`,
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
  esbuildPlugins: [lazyBuiltins],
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
    js: 'import { createRequire as requireOf } from "node:module";\nconst require = (name) => requireOf(import.meta.url)(name);',
  },
});
