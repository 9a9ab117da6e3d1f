/**
 * Gives a shell a `glomers` that runs in this process, where the simulator and the checkers are already loaded and
 * optimized.
 *
 * The shell writes its directory and arguments to one FIFO. From another it reads a script, which prints the command's
 * output and returns its exit code.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInProcess } from "@gossip-glomers/cli/testing/in-process";
import { root } from "@gossip-glomers/site/documents";
import { vi } from "vitest";

const INSTALLATION = join(root, "tooling/glomers/dist");

export interface WarmGlomers {
  /** Defines the shell function `warm_glomers`. */
  readonly definition: string;
  close(): Promise<void>;
}

/** Gives this process the shell's variables, until it is closed. */
export function serveGlomers(env: NodeJS.ProcessEnv): WarmGlomers {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const folder = mkdtempSync(join(tmpdir(), "glomers-fifos-"));
  const requests = join(folder, "requests");
  const replies = join(folder, "replies");
  execFileSync("mkfifo", [requests, replies]);

  async function serve(): Promise<void> {
    for (;;) {
      const request = await readFile(requests, "utf8");
      const [directory, ...args] = request.split("\0").slice(0, -1);
      if (directory === undefined) return;
      await writeFile(replies, await runCommand(directory, args, env));
    }
  }
  const served = serve();

  return {
    definition: `warm_glomers() {
      printf '%s\\0' "$(pwd -P)" "$@" > ${quote(requests)}
      eval "$(cat ${quote(replies)})"
    }`,
    async close() {
      await writeFile(requests, "");
      await served;
      rmSync(folder, { recursive: true });
      vi.unstubAllEnvs();
    },
  };
}

/** Returns the script for the shell. */
async function runCommand(
  directory: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<string> {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(`printf '%s\\n' ${quote(text)}`);
  const printError = (text: string): void => void lines.push(`printf '%s\\n' ${quote(text)} >&2`);
  const context = { env, installDirectory: INSTALLATION, entryPoint: join(INSTALLATION, "bin.js") };
  try {
    const { code } = await runInProcess(context, directory, args, { print, printError });
    lines.push(`return ${code}`);
  } catch (error) {
    printError(String(error));
    lines.push("return 255");
  }
  return lines.join("\n");
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
