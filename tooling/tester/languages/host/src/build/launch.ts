/** The commands that build and start a program. */
import type { Subject } from "@gossip-glomers/engine";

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
