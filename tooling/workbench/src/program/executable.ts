import type { ProcessHost } from "@gossip-glomers/simulator/node";

/** The command that is started for each node in real time. */
export interface Executable {
  /** The absolute path. */
  readonly file: string;
  readonly args: readonly string[];
  /** The folder in which a command line was typed. It runs there, because its words may be relative paths. */
  readonly cwd?: string;
  /** Variables besides those that it inherits. */
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Set if each run gets a working directory, a home and a temporary folder of its own. They are empty, or else the
   * first two have a copy of some of the user's files.
   */
  readonly scratch?: "empty" | FileCopy;
}

/** The user's files that a run finds in its scratch folder, by their absolute paths. */
export interface FileCopy {
  readonly files: readonly string[];
  readonly folders: readonly string[];
  /** The files whose content has not fit, with their sizes in bytes. */
  readonly largeFiles: ReadonlyMap<string, number>;
  /** The files and folders beyond the limit on entries. */
  readonly omitted: readonly string[];
  /** For each large file that has one, the path of the file of ours that takes its place. */
  readonly placeholders?: ReadonlyMap<string, string>;
  /** The argument that names the program's script, if the process is to run the copy of that. */
  readonly script?: string | undefined;
}

type HostOptions = Pick<
  ConstructorParameters<typeof ProcessHost>[0],
  "bin" | "args" | "cwd" | "keepsName" | "env"
>;

export function toHostOptions({ file, args, cwd, env }: Executable): HostOptions {
  const options = { bin: file, args, env: { ...process.env, ...env } };
  return cwd === undefined ? options : { ...options, cwd, keepsName: true };
}
