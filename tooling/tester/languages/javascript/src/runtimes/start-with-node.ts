/** Starts JavaScript as a process, for a run in real time. */
import { realpathSync } from "node:fs";
import { getCompileCacheDir } from "node:module";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import type { Subject } from "@gossip-glomers/engine";
import { findOnPath } from "@gossip-glomers/host/build/command-line";
import { joinWords } from "@gossip-glomers/host/build/launch";
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";

export const LAUNCHER = fileURLToPath(locateBundledScript("launcher.js"));

/**
 * Adds our compile cache to the launcher's environment. The launcher then reuses the bytecode of the CLI, which
 * loads the same modules.
 */
export function withCompileCache(env: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const folder = getCompileCacheDir();
  // Node has appended a subfolder for its version.
  return folder === undefined ? env : { NODE_COMPILE_CACHE: dirname(folder), ...env };
}

/** @param words - the arguments of `node` */
export function startWithNode(subject: Subject, words: readonly string[], directory: string): Subject {
  // Use the running Node, which virtual time emulates. The one on the PATH may differ.
  const node = isRunningNodeOnPath(directory) ? "node" : process.execPath;
  return { ...subject, kind: "bin", file: joinWords([node, ...words]) };
}

function isRunningNodeOnPath(directory: string): boolean {
  const onPath = findOnPath("node", directory);
  return onPath !== null && realpathSync(onPath) === realpathSync(process.execPath);
}
