/** Runs the tools that lint one language, and remembers whether any of them has failed. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The templates of `glomers new`. Like all paths here, it is relative to the repository's root. */
export const TEMPLATES = "tooling/tester/languages/templates/files";

interface Options {
  /** Whether the tools may rewrite the files. */
  readonly fixes: boolean;
  /** Whether a missing tool is a failure. Otherwise its checks are skipped. */
  readonly requiresTools: boolean;
}

interface RunOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** For a tool that reports its findings with exit code 0. */
  readonly failsOnOutput?: boolean;
}

export class LintSession implements Disposable {
  /** A temporary folder, which lasts as long as the session. */
  readonly scratch: string = mkdtempSync(join(tmpdir(), "glomers-lint-"));
  readonly options: Options;
  readonly #print: (text: string) => void;
  #hasFailed = false;

  constructor(options: Options, print: (text: string) => void) {
    this.options = options;
    this.#print = print;
  }

  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** Runs the tool, because a shim of pyenv or rustup is on the PATH even if the tool is missing. */
  hasTool(tool: string, howToInstall: string): boolean {
    if (spawnSync(tool, [tool === "go" ? "version" : "--version"]).status === 0) return true;
    if (this.options.requiresTools) this.#fail(`${tool} is not installed: ${howToInstall}`);
    else this.#print(`– ${tool} is not installed, so its checks are skipped: ${howToInstall}\n`);
    return false;
  }

  /** Continues after a failure, so that one session shows all findings. */
  run(tool: string, args: readonly string[], { cwd, env, failsOnOutput = false }: RunOptions = {}): void {
    const result = spawnSync(tool, args, { cwd, env: { ...process.env, ...env }, encoding: "utf8" });
    if (result.error !== undefined) throw result.error;
    this.#print(result.stdout + result.stderr);
    if (result.status !== 0 || (failsOnOutput && result.stdout !== "")) this.#fail(`${tool} has failed`);
  }

  [Symbol.dispose](): void {
    rmSync(this.scratch, { recursive: true, force: true });
  }

  #fail(reason: string): void {
    this.#print(`✗ ${reason}\n`);
    this.#hasFailed = true;
  }
}

/** Lists the files that match git's patterns, including new ones, unless git ignores them. */
export function listFiles(...patterns: readonly string[]): readonly string[] {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", ...patterns];
  const files = execFileSync("git", args, { encoding: "utf8" }).split("\0");
  // The index still lists a file whose deletion is not staged.
  return files.filter((file) => existsSync(file));
}

/** Writes the nodes of `glomers new --empty`. In the path, `%` stands for the workload. */
export function writeEmptyNodes(language: string, path: string): void {
  const script = "tooling/tester/cli/scripts/write-empty-nodes.ts";
  execFileSync(process.execPath, [script, language, path], { stdio: "inherit" });
}
