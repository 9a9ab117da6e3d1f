import { NeedsRealTime } from "@gossip-glomers/engine/data";

/**
 * Creates the error for a program that cannot be built for virtual time.
 *
 * @param reason - one sentence
 */
export function createUnsupportedError(reason: string): NeedsRealTime {
  return new NeedsRealTime({ cause: "lack", reason }, "Run the program in real time, with --bin.");
}
