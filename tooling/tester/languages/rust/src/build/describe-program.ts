/** Turns the result of a Cargo build into the `RustProgram` that a worker loads. */
import { readFileSync, realpathSync } from "node:fs";
import { dirname } from "node:path";
import { readSources } from "@gossip-glomers/host/files/read-sources";
import type { RustProgram } from "../program.ts";
import { assertControllable, hasHooks } from "./examine-executable.ts";

/** The result of a build with symbols and line tables. All paths are absolute. */
export interface RustBuild {
  readonly executable: string;
  /** The folder in which rustc ran. */
  readonly root: string;
  /** The user's source files. */
  readonly sourcePaths: readonly string[];
}

export interface ProgramPlace {
  readonly directory: string;
  /** Extra environment variables for the program. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

/** @throws {NeedsRealTime} if the shim cannot control the executable */
export function describeProgram(
  { executable, root, sourcePaths }: RustBuild,
  shim: string,
  args: readonly string[],
  place: ProgramPlace,
): RustProgram {
  // Resolve symlinks to match Cargo's paths.
  const directory = realpathSync(place.directory);
  const variables = Object.entries({ ...process.env, ...place.env });
  const file = readFileSync(executable);
  assertControllable(file);
  return {
    language: "rust",
    executable,
    shim,
    hasHooks: hasHooks(file),
    environment: Object.fromEntries(variables.map(([name, value = ""]) => [name, value])),
    args,
    directory,
    // Run outside the project, as Maelstrom does. Do not run in `/`. Backtraces would then print relative
    // paths for standard library files, and those would look like user files.
    workingDirectory: dirname(shim),
    root,
    sources: readSources(sourcePaths, directory),
  };
}
