/** Starts JavaScript as a process, for a run in real time. */
import { realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Subject } from "@gossip-glomers/engine";
import { findOnPath } from "../command-line.ts";
import { joinWords } from "../find/discovery/candidate.ts";

/** The bundled launcher. Tests run this file from source, so they need the path into `dist`. */
export const LAUNCHER = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "../../../dist/launcher.js" : "./launcher.js", import.meta.url),
);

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
