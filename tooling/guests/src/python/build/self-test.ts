/**
 * The runner depends on details of the interpreter and of the system. So before it is trusted with a user's program,
 * it runs one of ours. A pass is cached. A failure is not, because an interruption or a full disk may have caused it.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { release } from "node:os";
import { dirname, join } from "node:path";
import type { TraceEvent } from "@gossip-glomers/history";
import { readSource } from "../../files.ts";
import { BuildCache, findGoCacheFolder } from "../../go/build/build-cache.ts";
import type { PythonProgram } from "../program.ts";
import { BUILD_STEPS_FOLDER } from "../runner.ts";
import { buildPythonProgram } from "./build.ts";
import { createPythonNeed } from "./interpreter.ts";

const NODE_PATH = join(BUILD_STEPS_FOLDER, "self_test.py");

/** The options of `glomers test` for the self-test. */
export const SELF_TEST_ARGUMENTS: readonly string[] =
  "-w echo --module self_test.py --node-count 1 --time-limit 1 --rate 10 --preempt 20".split(" ");

/** The node waits for 0.4 s before each reply. Were those waits real, no virtual time would pass. */
const MIN_REPLY_NS = 390_000_000;

/** Runs a program with `SELF_TEST_ARGUMENTS`, and returns its events. */
export type RunSelfTest = (program: PythonProgram) => Promise<readonly TraceEvent[]>;

/** @throws {NeedsRealTime} if the runner does not support the `python3` on the PATH */
export function buildSelfTest(directory: string): PythonProgram {
  return buildPythonProgram(NODE_PATH, [], { directory, interpreter: "python3" });
}

/** @throws {NeedsRealTime} if the runner does not work with the program's interpreter */
export async function assertRunnerWorks(
  program: PythonProgram,
  run: RunSelfTest,
  cache: BuildCache = new BuildCache(join(dirname(findGoCacheFolder()), "python")),
): Promise<void> {
  const key = identifySetup(program);
  if (cache.read(key) !== null) return;
  const events = await run(toSelfTest(program)).catch(() => []);
  if (!hasPassed(events)) {
    const { version, interpreter } = program;
    throw createPythonNeed(`Virtual time has failed its self-test with Python ${version} (${interpreter}).`);
  }
  cache.write(key, Buffer.from(`${program.interpreter}\n`));
}

function toSelfTest(program: PythonProgram): PythonProgram {
  const sources = new Map([[NODE_PATH, readSource(NODE_PATH, program.directory)]]);
  const entry = { kind: "script", path: NODE_PATH } as const;
  return { ...program, entry, args: [], root: BUILD_STEPS_FOLDER, sources };
}

function hasPassed(events: readonly TraceEvent[]): boolean {
  const findSend = (type: string) =>
    events.find((event) => event.kind === "send" && Object(event.body).type === type);
  const request = findSend("echo");
  const reply = findSend("echo_ok");
  const hasFault = events.some((event) => "fault" in event);
  return !hasFault && request !== undefined && reply !== undefined && reply.at - request.at >= MIN_REPLY_NS;
}

/** Changes with the interpreter, the system and the runner. */
function identifySetup({ interpreter, version }: PythonProgram): string {
  const { size, mtimeMs } = statSync(interpreter);
  const hash = createHash("sha256").update(JSON.stringify([interpreter, version, size, mtimeMs, release()]));
  for (const path of listFiles(dirname(BUILD_STEPS_FOLDER)).sort()) hash.update(readFileSync(path));
  return hash.digest("hex");
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? listFiles(path) : [path];
  });
}
