/** Starts JavaScript as a process, for a run in real time. */
import { realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Subject } from "@gossip-glomers/engine";
import { findOnPath } from "@gossip-glomers/host/build/command-line";
import { joinWords } from "@gossip-glomers/host/build/launch";
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";

export const LAUNCHER = fileURLToPath(locateBundledScript("launcher.js"));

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
