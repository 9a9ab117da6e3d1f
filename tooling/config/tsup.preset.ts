/**
 * The tsup presets of the workspace.
 *
 * tsup writes only JavaScript: its own declaration bundler does not work with TypeScript 7, so each
 * package's `build` script runs `tsc --emitDeclarationOnly` after it.
 */
import type { Options } from "tsup";
import { licenceNotices } from "./licence-notices.ts";
import { renderNodeCheck, SYNTAX_TARGET } from "./node-check.ts";

const common: Options = {
  format: "esm",
  target: "node20",
  platform: "node",
  outDir: "dist",
  // turbo restores dist/ as a whole; a stale file from an older entry list must not survive beside it.
  clean: true,
  dts: false,
  sourcemap: true,
  splitting: true,
  silent: true,
  esbuildPlugins: [licenceNotices],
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

/**
 * A challenge: its server as a library for workbench and tests, and its bin for Maelstrom.
 *
 * @param attemptsFrom - The bin warns on any Node that `engines` excludes. From this version on, it still
 * runs after the warning, as released bins do. The default is the first Node with the global `crypto`.
 */
export function challenge({ attemptsFrom = "19" } = {}): Options[] {
  const banner = { js: renderNodeCheck(attemptsFrom) };
  // Both builds write to one folder concurrently, so neither may clean away the other's output.
  return [
    { ...library({ index: "src/index.ts" }), clean: ["!bin.js"] },
    { ...bin({ bin: "src/bin.ts" }), target: SYNTAX_TARGET, banner, clean: false },
  ];
}
