/**
 * The tsup presets of the workspace.
 *
 * tsup writes only JavaScript: its own declaration bundler does not work with TypeScript 7, so each
 * package's `build` script runs `tsc --emitDeclarationOnly` after it.
 */
import { chmod } from "node:fs/promises";
import type { Options } from "tsup";
import { licenceNotices } from "./licence-notices.ts";
import { renderNodeCheck } from "./node-check.ts";

const common: Options = {
  format: "esm",
  target: "node26",
  platform: "node",
  outDir: "dist",
  // Delete the output of removed entry points, because Turborepo caches and restores all of dist/.
  clean: true,
  dts: false,
  sourcemap: true,
  splitting: true,
  silent: true,
  esbuildPlugins: [licenceNotices],
};

/** tsup sets the mode only of a new file, and `turbo prune --docker` leaves an empty one for each bin. */
const makeExecutable: NonNullable<Options["plugins"]>[number] = {
  name: "make-executable",
  async buildEnd({ writtenFiles }) {
    for (const { name } of writtenFiles) await chmod(name, 0o755);
  },
};

/** A library: its own files bundled by entry, its dependencies left as imports. */
export function library(entry: Record<string, string>): Options {
  return { ...common, entry };
}

/**
 * A bin: one self-contained executable file, so that Maelstrom can start it from any directory and
 * no module resolution delays its first message.
 */
export function bin(entry: Record<string, string>): Options {
  return { ...common, entry, splitting: false, sourcemap: false, noExternal: [/.*/] };
}

/** Builds a challenge's solution twice: as a library for the tester and tests, and as a bin for Maelstrom. */
export function challenge(): Options[] {
  const banner = { js: renderNodeCheck() };
  // Both builds write to one folder concurrently, so neither may clean away the other's output.
  return [
    { ...library({ index: "src/index.ts" }), clean: ["!bin.js"] },
    { ...bin({ bin: "src/bin.ts" }), banner, clean: false, plugins: [makeExecutable] },
  ];
}
