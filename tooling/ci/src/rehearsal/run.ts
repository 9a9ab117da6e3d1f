import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** Only meant to catch hangs: on a busy machine, a release takes minutes to build. */
const TIMEOUT_MS = 1_800_000;

export interface Place {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/**
 * @returns the command's stdout
 * @throws {Error} with all of its output if it fails
 */
export async function run({ cwd, env }: Place, command: string, ...args: readonly string[]): Promise<string> {
  const options = { cwd, env, timeout: TIMEOUT_MS, maxBuffer: 2 ** 28 };
  const { stdout } = await promisify(execFile)(command, args, options).catch((error) => {
    // The message already contains the command line and stderr.
    throw new Error(`In ${cwd}: ${error.message}\n${error.stdout}`);
  });
  return stdout.trim();
}
