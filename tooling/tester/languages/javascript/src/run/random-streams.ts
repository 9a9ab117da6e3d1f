/**
 * Chooses the random streams of a process. A server can run isolated or in the shared realm. In both modes it
 * uses a single random stream, so that a seed gives the same numbers. Debugging relies on this, because it
 * always uses the shared realm.
 */
import type { Random } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";

export function isServer({ serverPaths }: ProcessParts): boolean {
  return serverPaths !== undefined;
}

/** Returns a separate stream per purpose for a plain program, and the node's single stream for a server. */
export function getRandomStream(parts: ProcessParts, purpose: string): Random {
  const { random } = parts.system;
  return isServer(parts) ? random : random.split(purpose);
}
