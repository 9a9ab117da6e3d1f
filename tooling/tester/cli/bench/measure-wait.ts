/** Measures how long a user waits for a result, in seconds of wall time. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import type { Row } from "./loop-rows.ts";

/** @param project - the folder that `layOutNode` created for the row's node */
export async function measureWait(bin: string, row: Row, project: string): Promise<number> {
  switch (row.wait) {
    case "save":
      return measureSave(bin, row, project);
    case "pass":
      return measureChallenge(bin, row, project, 0);
    case "failure":
      return measureChallenge(bin, row, project, 1);
    case "first build":
      return measureFirstBuild(bin, row, project);
  }
}

/** Measures the root's `start` script in a fresh clone of the commit from which `bin` was built. */
export function measureStart(bin: string, scratch: string): number {
  const options = { cwd: dirname(bin), encoding: "utf8" } as const;
  const repository = execFileSync("git", ["rev-parse", "--show-toplevel"], options).trim();
  const clone = mkdtempSync(join(scratch, "clone-"));
  execFileSync("git", ["clone", "--quiet", repository, clone], { stdio: "ignore" });
  try {
    // Start with empty caches, except for pnpm's store, as a new user would.
    const env = { TURBO_CACHE_DIR: undefined, NODE_COMPILE_CACHE: undefined, TMPDIR: createFolder(scratch) };
    return measureCommand(["npx", "-y", "pnpm@12", "start"], { cwd: clone, env, exitCode: 0 });
  } finally {
    rmSync(clone, { recursive: true, force: true });
  }
}

function createFolder(parent: string): string {
  return mkdtempSync(join(parent, "empty-"));
}

function measureCommand(
  [file = "", ...args]: readonly string[],
  { cwd, env, exitCode }: { cwd: string; env?: NodeJS.ProcessEnv; exitCode: number },
): number {
  const start = performance.now();
  const options = { cwd, env: { ...process.env, ...env }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(file, args, options);
  if (status !== exitCode) throw new Error(`${args.join(" ")} exited with ${status}:\n${stdout}${stderr}`);
  return (performance.now() - start) / 1_000;
}

function listChallengeArguments(bin: string, row: Row): string[] {
  return [bin, "challenges", row.challenge, row.way, getProgram(row), "--seed", "1"];
}

function listShortRunArguments(bin: string, row: Row): string[] {
  return [bin, "test", "-w", "echo", row.way, getProgram(row), "--time-limit", "0.1"];
}

function getProgram({ node }: Row): string {
  return node.endsWith(".go") ? "." : getHandlersFile(node);
}

function getHandlersFile(node: string): string {
  if (node.endsWith(".ts")) return "node.ts";
  return node.endsWith(".rs") ? "src/main.rs" : node;
}

/** Gives a message type a unique name, so that the edited handlers miss every build cache. */
function editSource(source: string): string {
  const edited = source.replaceAll(/"gossip\d*"/g, `"gossip${Date.now()}"`);
  if (edited === source) throw new Error("editSource: the file has no gossip, so a save would build nothing");
  return edited;
}

function measureChallenge(bin: string, row: Row, cwd: string, exitCode: number): number {
  // Warm up with a short run, which fills the build cache and runs the self-test. Its verdict does not
  // matter.
  const hasBuild = row.way === "--module" || row.node.endsWith(".rs");
  if (hasBuild) spawnSync(process.execPath, listShortRunArguments(bin, row), { cwd, stdio: "ignore" });
  return measureCommand([process.execPath, ...listChallengeArguments(bin, row)], { cwd, exitCode });
}

function measureFirstBuild(bin: string, row: Row, cwd: string): number {
  const env = { XDG_CACHE_HOME: createFolder(dirname(cwd)), CARGO_TARGET_DIR: createFolder(dirname(cwd)) };
  return measureCommand([process.execPath, ...listShortRunArguments(bin, row)], { cwd, env, exitCode: 0 });
}

async function measureSave(bin: string, row: Row, project: string): Promise<number> {
  const { challenge } = row;
  const watch = spawn(process.execPath, [...listChallengeArguments(bin, row), "--watch"], {
    cwd: project,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(watch, "exit");
  const lines = createInterface(watch.stdout)[Symbol.asyncIterator]();

  async function waitForFailure(): Promise<void> {
    let report = "";
    // The last line of a report says how to stop watching. Match only the key, since builds word that line differently.
    while (!report.includes("Ctrl-C")) {
      const line = await lines.next();
      if (line.done) throw new Error(`${bin} has stopped watching:\n${report}`);
      report += `${line.value}\n`;
    }
    if (!report.includes(`Challenge ${challenge} failed`)) {
      throw new Error(`${bin} did not fail ${challenge}:\n${report}`);
    }
  }

  try {
    const path = join(project, getHandlersFile(row.node));
    const source = readFileSync(path, "utf8");
    await waitForFailure();
    const start = performance.now();
    writeFileSync(path, editSource(source));
    await waitForFailure();
    return (performance.now() - start) / 1_000;
  } finally {
    watch.kill("SIGINT");
    await exited;
  }
}
