// Bundles the node into one executable file, for Maelstrom.
// Unlike esbuild, esbuild-wasm has no install script, which pnpm would refuse to run.
import { chmodSync } from "node:fs";
import { build } from "esbuild-wasm";

const outfile = "dist/bin.js";

try {
  await build({
    entryPoints: ["bin.ts"],
    outfile,
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
    target: "node20",
    sourcemap: true,
    // The logger of esbuild-wasm hangs if stderr is redirected to a file.
    logLevel: "silent",
  });
  chmodSync(outfile, 0o755);
  console.log(`Built ${outfile}`);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
