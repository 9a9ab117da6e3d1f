import { dirname, join } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import type { SourceTree } from "../../files/source-tree.ts";
import type { CodeSigns } from "./code-signs.ts";

/** The values of `--bin` or `--module`, and of `--build`. */
export type ProgramOptions = Omit<Subject, "args">;

/**
 * A build command that we generated. It runs without a shell, because its arguments come from an untrusted
 * repository.
 */
export interface Build {
  readonly words: readonly string[];
  /** Where it runs, relative to the working directory. */
  readonly folder: string;
  /** The binary's name, for Cargo builds only. Cargo reports the binary's path. */
  readonly cargoBinary?: string;
}

/** How to build and start a program. */
export interface Launch {
  /**
   * The CLI options that a user would pass to get this launch. If we build the program, the options point to
   * its source file.
   */
  readonly options: ProgramOptions;
  /** The executable or module that is started after the build. */
  readonly start: Pick<Subject, "kind" | "file">;
  readonly build: Build | null;
}

/** A program that was found in a folder. */
export interface Candidate extends CodeSigns {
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

export function createLaunch(kind: Subject["kind"], file: string): Launch {
  return { options: { kind, file }, start: { kind, file }, build: null };
}

/** @param executable - a file, or a command line */
export function createSourceLaunch(entry: string, executable: string, build: Build | null): Launch {
  return { options: { kind: "bin", file: entry }, start: { kind: "bin", file: executable }, build };
}

export function withEnv(launch: Launch, env: Subject["env"]): Launch {
  return env === undefined ? launch : { ...launch, options: { ...launch.options, env } };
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

/** Lists the folders at and above a file, from the nearest to the root. */
export function listParentFolders(file: string): readonly string[] {
  const folders: string[] = [];
  for (let folder = file; folder !== dirname(folder); ) {
    folder = dirname(folder);
    folders.push(folder);
  }
  return folders;
}

/** Lists the file's ancestor folders that contain the given manifest, nearest first. */
export function listProjectFolders(
  { manifests }: SourceTree,
  file: string,
  manifest: string,
): readonly string[] {
  return listParentFolders(file).filter((folder) => manifests.includes(join(folder, manifest)));
}

/**
 * Joins the words of a command line. Uses double quotes, so that the result stays readable inside
 * `--bin '…'`.
 */
export function joinWords(words: readonly string[]): string {
  const quote = (word: string): string =>
    /^[\w@%+=:,./-]+$/.test(word) ? word : `"${word.replace(/["\\$`]/g, "\\$&")}"`;
  return words.map(quote).join(" ");
}

/** Prefixes `./` to a path that would otherwise look like an option. */
export function toOperand(path: string): string {
  return path.startsWith("-") ? `./${path}` : path;
}

/** Returns the build as a user would type it. */
export function formatBuild({ words, folder }: Build): string {
  const command = joinWords(words);
  return folder === "." ? command : `${joinWords(["cd", toOperand(folder)])} && ${command}`;
}
