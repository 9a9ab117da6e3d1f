/** Builds the programs in `fixtures`, and runs them in this thread. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { parseTestArguments, type RunOutcome, runAndJudge } from "@gossip-glomers/engine";
import { findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import { readSource } from "@gossip-glomers/host/files/read-sources";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import { hasToolchain } from "@gossip-glomers/host/testing/has-toolchain";
import { assert, onTestFinished } from "vitest";
import { hasHooks } from "../src/build/examine-executable.ts";
import { compileShim, prepareHooks } from "../src/build/prepare-shim.ts";
import { findToolchain } from "../src/build/toolchain.ts";
import type { RustProgram } from "../src/program.ts";
import { RUST } from "../src/runtime.ts";
import { loadProgram } from "../src/worker.ts";

const FIXTURES = join(import.meta.dirname, "fixtures");

const DEBIAN_CRATES = "/usr/share/cargo/registry";

const TEST = "-w unique-ids --node-count 1 --time-limit 1";

export const canTestRust: boolean =
  process.platform === "linux" && process.arch === "x64" && hasToolchain("cargo");

/** @param flags - extra flags for `glomers test`, appended to `TEST` */
export type Run = (flags?: string, seed?: number, recorder?: Recorder) => Promise<RunOutcome>;

async function execute(command: string, args: readonly string[], cwd: string): Promise<void> {
  // Keep the compiled dependencies between test runs. Cargo before 1.91 ignores this variable.
  const env = { ...process.env, CARGO_BUILD_BUILD_DIR: join(findCacheFolder("rust"), "test-crates") };
  await promisify(execFile)(command, args, { cwd, env });
}

/** Builds the shim and the hooks in the user's cache, so that the CLI's tests can reuse them. */
async function prepareTools(folder: string): Promise<{ shim: string; hookFlags: readonly string[] }> {
  const toolchain = await findToolchain(folder);
  const hookFlags = await prepareHooks(toolchain);
  if (hookFlags === null) throw new Error(`Rust ${toolchain.version} cannot compile the hooks.`);
  return { shim: await compileShim(toolchain), hookFlags };
}

/** Compiles `fixtures/NAME/main.rs` in an empty folder. */
export async function compileFixture(name: string, root: string): Promise<RustProgram> {
  copyFolder(join(FIXTURES, name), root);
  const { shim, hookFlags } = await prepareTools(root);
  await execute("rustc", ["main.rs", "--edition=2021", "-g", "--cap-lints=allow", ...hookFlags], root);
  return describeFixture(join(root, "main"), root, shim);
}

/** Builds `fixtures/crates` in an empty folder. Uses the installed Debian crates if they include tokio. */
export async function buildCrates(folder: string): Promise<RustProgram> {
  copyFolder(FIXTURES, folder);
  const root = join(folder, "crates");
  if (existsSync(DEBIAN_CRATES) && readdirSync(DEBIAN_CRATES).some((crate) => crate.startsWith("tokio-"))) {
    mkdirSync(join(root, ".cargo"));
    const config = `source.crates-io.replace-with = "debian"\nsource.debian.directory = "${DEBIAN_CRATES}"\n`;
    writeFileSync(join(root, ".cargo/config.toml"), config);
  }
  const { shim, hookFlags } = await prepareTools(root);
  await execute("cargo", ["rustc", "--quiet", "--target-dir", "target", "--", ...hookFlags], root);
  return describeFixture(join(root, "target/debug/crates"), root, shim);
}

function describeFixture(executable: string, root: string, shim: string): RustProgram {
  const paths = readdirSync(root)
    .filter((name) => name.endsWith(".rs"))
    .map((name) => join(root, name));
  return {
    language: "rust",
    executable,
    shim,
    hasHooks: hasHooks(readFileSync(executable)),
    environment: {},
    args: [],
    directory: root,
    root,
    sources: new Map(paths.map((path) => [path, readSource(path, root)])),
  };
}

/** Runs the program once under Rust's budget, as `challenges` does. */
export function runWithBudget(program: RustProgram, ...args: string[]): Promise<RunOutcome> {
  const loaded = loadProgram({ ...program, args });
  onTestFinished(() => loaded.close?.());
  const options = parseTestArguments([...TEST.split(" "), "--rate", "20", "--module", program.root]);
  let steps = 0;
  const { environment } = loaded.prepareRun(options, true)(() => (steps += 1));
  return runAndJudge({
    options,
    seed: 1,
    again: "",
    environment,
    budget: RUST.budget,
    countSteps: () => steps,
  });
}

/** Loads the program, with a fork server of its own, until the current test ends. */
export function load(program: RustProgram, ...args: string[]): Run {
  const loaded = loadProgram({ ...program, args });
  onTestFinished(() => loaded.close?.());
  return async (flags = "", seed = 1, recorder) => {
    const words = `${TEST} ${flags}`.trim().split(" ");
    const options = parseTestArguments([...words, "--module", program.root]);
    const createNodes = recorder
      ? await loaded.prepareRecording?.(options, recorder)
      : loaded.prepareRun(options, true);
    assert(createNodes, "the program cannot be recorded");
    const { environment } = createNodes(() => {});
    return runAndJudge({ options, seed, again: "", environment, ...(recorder && { trace: recorder }) });
  };
}
