import { type Launch, withEnv } from "@gossip-glomers/host/build/launch";
import type { CodeTraits } from "./code-traits.ts";

/** A program that was found in a folder. */
export interface Candidate extends CodeTraits {
  /** The file in which the program starts, relative to the folder. */
  readonly entry: string;
  readonly launch: Launch;
  /** An alternative to `launch`. For example, if `launch` uses virtual time, this may run a real process. */
  readonly fallback: Launch | null;
  /**
   * How `glomers challenges` runs Python, Rust, Deno and Bun programs in virtual time. If the program needs
   * files or sockets, the challenge falls back to real time. `test` and `sweep` have no such fallback, so
   * they default to the real-time `launch`.
   */
  readonly challengeLaunch?: Launch;
  /** The names that the user's build may give the executable. */
  readonly binaryNames: readonly string[];
}

/**
 * Switches the candidate to its `challengeLaunch`, and keeps the original launch as the fallback. Both
 * launches get the user's environment variables.
 */
export function forChallenge(candidate: Candidate): Candidate {
  const { launch, challengeLaunch } = candidate;
  if (challengeLaunch === undefined) return candidate;
  return { ...candidate, launch: withEnv(challengeLaunch, launch.options.env), fallback: launch };
}

/**
 * Returns `launch`, unless the user replaced our Cargo build with `--build`. In that case we return
 * `fallback`, because it runs the user's executable rather than a virtual-time build.
 */
export function selectLaunch({ launch, fallback }: Candidate, ownBuild: string | null): Launch {
  return ownBuild !== null && fallback?.build?.cargoBinary !== undefined ? fallback : launch;
}
