import { readFileSync, realpathSync } from "node:fs";
import { dirname } from "node:path";
import { readSources } from "../../files.ts";
import type { RustProgram } from "../program.ts";
import { assertControllable, hasHooks } from "./examine-executable.ts";

/** The result of a build with symbols and line tables. All paths are absolute. */
export interface RustBuild {
  readonly executable: string;
  /** The folder in which rustc ran. */
  readonly root: string;
  /** The author's files. */
  readonly sourcePaths: readonly string[];
}

export interface ProgramPlace {
  readonly directory: string;
  /** The variables that the program gets in addition to ours. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

/** @throws {NeedsRealTime} if the shim cannot control the executable */
export function describeProgram(
  { executable, root, sourcePaths }: RustBuild,
  shim: string,
  args: readonly string[],
  place: ProgramPlace,
): RustProgram {
  // Cargo resolves the links in its paths.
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
    // As under Maelstrom, a relative path finds none of the author's files. `/` will not do: a backtrace shortens each
    // path below the working directory, and those of std would then look like the author's.
    workingDirectory: dirname(shim),
    root,
    sources: readSources(sourcePaths, directory),
  };
}
