// Bundles the node into one executable file, for Maelstrom.
// Unlike esbuild, esbuild-wasm has no install script, which pnpm would refuse to run.
import { chmodSync } from "node:fs";
import { build, formatMessages } from "esbuild-wasm";

const outfile = "dist/bin.js";

async function printMessages(messages, kind) {
  for (const text of await formatMessages(messages, { kind })) process.stderr.write(text);
}

try {
  const { warnings } = await build({
    entryPoints: ["bin.ts"],
    outfile,
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
    target: "node26",
    sourcemap: true,
    // The logger of esbuild-wasm hangs if stderr is redirected to a file.
    logLevel: "silent",
  });
  await printMessages(warnings, "warning");
  chmodSync(outfile, 0o755);
  console.log(`Built ${outfile}`);
} catch (error) {
  if (error.errors === undefined) throw error;
  await printMessages(error.errors, "error");
  process.exitCode = 1;
}
