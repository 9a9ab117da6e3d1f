import type { ChildProcessByStdio } from "node:child_process";
import { join } from "node:path";
import type { Readable } from "node:stream";

export type Child = ChildProcessByStdio<null, Readable, null>;

/** One command on one shape of input. */
export interface Row {
  readonly name: string;
  /** The larger of the two sizes. */
  readonly size: number;
  /** The exit code at that size. It shows that the command did the intended work. */
  readonly status: number;
  /** Whether the checker is a search, which may exhaust its budget and leave the verdict unknown. */
  readonly isSearch?: boolean;
  /** Writes the input into the working directory, and returns Node's arguments. This is not measured. */
  prepare(project: string, size: number): readonly string[];
  /** Uses and then stops a command that does not end by itself. */
  interact?(child: Child): Promise<void>;
}

/** Keeps a command from opening a browser, and from remembering programs outside the temporary folder. */
export function createEnvironment(project: string): NodeJS.ProcessEnv {
  return { ...process.env, BROWSER: "none", XDG_STATE_HOME: join(project, "../state") };
}
