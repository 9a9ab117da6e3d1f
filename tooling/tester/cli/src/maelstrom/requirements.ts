/** Finds Maelstrom and Java before a run, so that a missing one gets a clear error. */
import { OptionError } from "@gossip-glomers/engine";
import {
  type HostEnvironment,
  homeFolder,
  type Installation,
  installationVariable,
  locateMaelstrom,
  realMachine,
} from "@gossip-glomers/maelstrom";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Context } from "../terminal/context.ts";

/** Returns the process settings that we need to locate the Maelstrom installation. */
export function getHostEnvironment({ directory, env }: Pick<Context, "directory" | "env">): HostEnvironment {
  return { env, platform: process.platform, home: homeFolder(), directory };
}

/** @throws {OptionError} with a remedy, if Maelstrom or Java is missing */
export async function requireMaelstrom(host: HostEnvironment): Promise<Installation> {
  const location = locateMaelstrom(host);
  if (!location.found) {
    if (location.reason === "misnamed") throw new OptionError(location.message);
    throw new OptionError(
      `${location.what}: run \`${getCliName()} maelstrom install\`, or set ${installationVariable} to the folder of an existing installation`,
    );
  }
  const { installation } = location;
  // Require Java only if there is a jar. Otherwise the launcher is a custom wrapper, which may provide its
  // own Java.
  if (installation.jar !== null && (await realMachine(host).which("java")) === null) {
    throw new OptionError(
      `Maelstrom needs Java 11 or newer, and there is no \`java\` on the PATH: \`${getCliName()} maelstrom doctor\` shows how to install it`,
    );
  }
  return installation;
}
