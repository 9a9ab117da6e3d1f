/** Runs `cargo build`, and finds the executable in its JSON output. */
import { OptionError } from "@gossip-glomers/engine";
import type { Build } from "@gossip-glomers/host/build/launch";
import { type BuildControls, runBuild } from "@gossip-glomers/host/build/run-build";
import type { Table } from "./crate.ts";

/**
 * Returns the absolute path of the executable.
 *
 * @param command - the build command to show in error messages
 * @throws {OptionError} with the build's output, if it fails
 */
export async function runCargoBuild(command: string, build: Build, controls: BuildControls): Promise<string> {
  const executable = findCargoExecutable(await runBuild(command, build, controls), build.cargoBinary);
  if (executable === null) throw new OptionError(`The build did not produce an executable: ${command}`);
  return executable;
}

/** Returns the executable that `cargo build --message-format json…` reports on stdout, or null. */
function findCargoExecutable(stdout: string, binary: string | undefined): string | null {
  for (const line of stdout.split("\n")) {
    if (!line.startsWith("{") || !line.includes('"executable":"')) continue;
    const { target, executable }: Table = JSON.parse(line);
    const { name }: Table = Object(target);
    if (name === binary && typeof executable === "string") return executable;
  }
  return null;
}
