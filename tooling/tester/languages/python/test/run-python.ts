/** Runs Python programs that a test gives as text, in this thread. They may import `fixtures/serving.py`. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseTestArguments, type RunOutcome, runAndJudge } from "@gossip-glomers/engine";
import { readSource } from "@gossip-glomers/host/files/read-sources";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import type { SourceFile } from "@gossip-glomers/trace";
import { describe, onTestFinished, test } from "vitest";
import type { PythonProgram } from "../src/program.ts";
import { loadProgram } from "../src/worker.ts";
import { cacheBytecode } from "./bytecode-cache.ts";
import { listPythons, type TestedPython } from "./toolchains/python.ts";

const SERVING = readFileSync(join(import.meta.dirname, "fixtures/serving.py"), "utf8");

const TEST = ["-w", "unique-ids", "--node-count", "1", "--time-limit", "1"];

/** The text of `node.py`, or of each file by its path. */
type Files = string | Readonly<Record<string, string>>;

type CreateProgram = (files: Files, changes?: Partial<PythonProgram>) => PythonProgram;

/** @param flags - extra flags for `glomers test`, appended to `TEST` */
type Run = (flags?: readonly string[], seed?: number) => Promise<RunOutcome>;

/** Declares a suite for each interpreter, or a skipped test if there is none. */
export function describeOnPythons(subject: string, declare: (createProgram: CreateProgram) => void): void {
  const pythons = listPythons();
  if (pythons.length === 0) test.skip(`${subject} on Python`, () => {});
  for (const python of pythons)
    describe(`${subject} on Python ${python.version}`, { timeout: 60_000 }, () =>
      declare(usePrograms(python)),
    );
}

/** Each program gets a folder of its own. */
function usePrograms({ executable: interpreter, version }: TestedPython): CreateProgram {
  const createDirectory = useTempDirectories();
  const environment = cacheBytecode(interpreter);
  return (files, changes = {}) => {
    const root = createDirectory().path;
    const texts = { "serving.py": SERVING, ...(typeof files === "string" ? { "node.py": files } : files) };
    const sources = new Map<string, SourceFile>();
    for (const [name, text] of Object.entries(texts)) {
      const path = join(root, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, dedent(text));
      sources.set(path, readSource(path, root));
    }
    const entry = { kind: "script", path: join(root, "node.py") } as const;
    return {
      language: "python",
      interpreter,
      version,
      environment,
      entry,
      args: [],
      directory: root,
      root,
      sources,
      ...changes,
    };
  };
}

/** Loads the program until the current test ends. */
export function load(program: PythonProgram): Run {
  const loaded = loadProgram(program);
  onTestFinished(() => loaded.close?.());
  return (flags = [], seed = 1) => {
    const options = parseTestArguments([...TEST, "--module", program.root, ...flags]);
    const { environment } = loaded.prepareRun(options, false)(() => {});
    return runAndJudge({ options, seed, again: "", environment });
  };
}

/** If the text starts with a newline, drops it and strips the first line's indentation from every line. */
function dedent(text: string): string {
  const indentation = /^\n( *)/.exec(text)?.[1];
  return indentation === undefined ? text : text.slice(1).replace(new RegExp(`^${indentation}`, "gm"), "");
}
