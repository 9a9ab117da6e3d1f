import type { ProcessHost } from "@gossip-glomers/simulator/node";

/** The command that is started for each node in real time. */
export interface Executable {
  /** The absolute path. */
  readonly file: string;
  readonly args: readonly string[];
  /**
   * The folder in which the user typed the command. The command runs there, or with `scratch` in a copy,
   * because it may contain relative paths.
   */
  readonly cwd?: string;
  /** Added to the inherited environment. */
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Set if each run gets its own working, home and temporary directories. With a `FileCopy`, the working and
   * home directories start with copies of the user's files.
   */
  readonly scratch?: "empty" | FileCopy;
  /**
   * Set if the home and temporary directories stay the real ones despite `scratch`. A version manager or an
   * interpreter may need them to start.
   */
  readonly keepsHome?: true;
}

/** The user's files to copy into a run's scratch folder, as absolute paths. */
export interface FileCopy {
  readonly files: readonly string[];
  readonly folders: readonly string[];
  /** The files that were too large to copy, with their sizes in bytes. */
  readonly largeFiles: ReadonlyMap<string, number>;
  /** The files and folders that were not copied because there were too many. */
  readonly omitted: readonly string[];
  /** Folders of installed packages, which are linked instead of copied. */
  readonly packageFolders?: readonly string[];
  /** Maps a large file to the path of its placeholder, if any. */
  readonly placeholders?: ReadonlyMap<string, string>;
  /**
   * The script's path, as the executable or an argument spells it. Set if the process should run the script's copy
   * instead of the original.
   */
  readonly script?: string | undefined;
}

type HostOptions = Pick<
  ConstructorParameters<typeof ProcessHost>[0],
  "bin" | "args" | "cwd" | "keepsName" | "env" | "isDiskless"
>;

export function toHostOptions({ file, args, cwd, env }: Executable): HostOptions {
  // Only `--env` can remove the data directory. A variable that the shell happens to export must not.
  const isDiskless = env?.GLOMERS_DATA_DIR === "";
  // Python would otherwise write `__pycache__` next to the user's modules.
  const options = {
    bin: file,
    args,
    env: { PYTHONDONTWRITEBYTECODE: "1", ...process.env, ...env },
    isDiskless,
  };
  return cwd === undefined ? options : { ...options, cwd, keepsName: true };
}
