/**
 * A server draws all its random numbers from its node's one stream, as it does in the shared realm. So a seed gives it
 * the same numbers in both forms: a debugger, which has only that realm, sees them, and a stored run can be repeated.
 */
import type { Random } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";

export function isServer({ machineFiles }: ProcessParts): boolean {
  return machineFiles !== undefined;
}

/** A plain program has a stream for each purpose. */
export function getRandomStream(parts: ProcessParts, purpose: string): Random {
  const { random } = parts.system;
  return isServer(parts) ? random : random.split(purpose);
}
