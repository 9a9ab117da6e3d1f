import { NeedsRealTime } from "@gossip-glomers/engine/data";

/**
 * For a program that cannot even be built for virtual time.
 *
 * @param reason - one sentence
 */
export function createUnsupportedError(reason: string): NeedsRealTime {
  return new NeedsRealTime({ cause: "lack", reason }, "Run the program in real time, with --bin.");
}
