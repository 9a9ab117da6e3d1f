/**
 * Whether the process runs a server. A server draws all random numbers from one stream, as it does in the
 * shared realm, so a seed gives the same numbers either way. Debugging (always in the shared realm) and
 * replaying stored runs rely on that.
 */
import type { Random } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";

export function isServer({ machineFiles }: ProcessParts): boolean {
  return machineFiles !== undefined;
}

/** Returns a separate stream per purpose for a plain program, and the node's single stream for a server. */
export function getRandomStream(parts: ProcessParts, purpose: string): Random {
  const { random } = parts.system;
  return isServer(parts) ? random : random.split(purpose);
}
