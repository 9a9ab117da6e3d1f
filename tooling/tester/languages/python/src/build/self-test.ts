/** Tests the runner with a program's interpreter. A pass is cached until either of them changes. */
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { BuildCache, findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import { hashFolder, readSource } from "@gossip-glomers/host/files/read-sources";
import { passesSelfTest, type RunSelfTest } from "@gossip-glomers/host/self-test";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import type { PythonProgram } from "../program.ts";
import { BUILD_STEPS_FOLDER } from "../runner.ts";
import { buildPythonProgram } from "./build.ts";
import { explainFailedSelfTest } from "./versions.ts";

const NODE_PATH = join(BUILD_STEPS_FOLDER, "self_test.py");

/** @throws {NeedsRealTime} if the runner does not support the `python3` on the PATH */
export function buildSelfTest(directory: string): Promise<PythonProgram> {
  return buildPythonProgram(NODE_PATH, [], { directory, interpreter: "python3" });
}

/** @throws {NeedsRealTime} if the runner does not work with the program's interpreter */
export async function assertRunnerWorks(
  program: PythonProgram,
  run: RunSelfTest<PythonProgram>,
  cache: BuildCache = new BuildCache(findCacheFolder("python")),
): Promise<void> {
  const { version, interpreter } = program;
  const { size, mtimeMs } = statSync(interpreter);
  const setup = [interpreter, version, size, mtimeMs, hashFolder(dirname(BUILD_STEPS_FOLDER))];
  if (await passesSelfTest(setup, () => run(toSelfTest(program)), cache)) return;
  throw createUnsupportedError(explainFailedSelfTest(version, interpreter));
}

function toSelfTest(program: PythonProgram): PythonProgram {
  const sources = new Map([[NODE_PATH, readSource(NODE_PATH, program.directory)]]);
  const entry = { kind: "script", path: NODE_PATH } as const;
  return { ...program, entry, args: [], root: BUILD_STEPS_FOLDER, sources };
}
