/** Starts JavaScript as a process, for a run in real time. */
import { realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Subject } from "@gossip-glomers/engine";
import { findOnPath } from "../command-line.ts";
import { joinWords } from "../find/discovery/candidate.ts";

/** The bundle has the launcher beside this code. Tests run the sources, and use the bundle's launcher too. */
export const LAUNCHER = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "../../../dist/launcher.js" : "./launcher.js", import.meta.url),
);

/** @param words - the arguments of `node` */
export function startWithNode(subject: Subject, words: readonly string[], directory: string): Subject {
  // Virtual time stands in for the Node that runs this command, which need not be the one on the PATH.
  const node = isRunningNodeOnPath(directory) ? "node" : process.execPath;
  return { ...subject, kind: "bin", file: joinWords([node, ...words]) };
}

function isRunningNodeOnPath(directory: string): boolean {
  const onPath = findOnPath("node", directory);
  return onPath !== null && realpathSync(onPath) === realpathSync(process.execPath);
}
