/**
 * Instruments the files edited since the last build, while the new build is still probing for its
 * interpreter.
 */
import { readSources } from "@gossip-glomers/host/files/read-sources";
import type { CompiledFile, PythonProgram } from "../program.ts";
import { planCompilation } from "../record/compiler.ts";
import { runStep } from "./run-step.ts";

/**
 * The maximum number of files to precompile. A save changes only one or two. After a larger change, such as a
 * branch switch, the rest are compiled on demand.
 */
const MAX_FILES = 2;

/** Never rejects. The results are valid only for the earlier program's Python installation. */
export async function compileEditedFiles(earlier: PythonProgram): Promise<readonly CompiledFile[]> {
  const compilations = listEdits(earlier)
    .slice(0, MAX_FILES)
    // Compile each file with and without recording. A failed run is replayed with recording to produce the
    // code listing.
    .flatMap((edit) => [false, true].map((isRecording) => compile(earlier, { ...edit, isRecording })));
  return (await Promise.all(compilations)).filter((file) => file !== null);
}

function listEdits({ sources, directory }: PythonProgram): readonly { path: string; source: string }[] {
  try {
    return [...readSources([...sources.keys()], directory)]
      .filter(([path, { text }]) => text !== sources.get(path)?.text)
      .map(([path, { text }]) => ({ path, source: text }));
  } catch {
    // A file was deleted, so skip precompiling.
    return [];
  }
}

async function compile(
  program: PythonProgram,
  file: Pick<CompiledFile, "path" | "isRecording"> & { readonly source: string },
): Promise<CompiledFile | null> {
  const { args, env } = planCompilation(program, file.path, file.isRecording);
  const { hasSucceeded, stdout } = await runStep(program.interpreter, args, { env, input: file.source });
  // Copy the bytes. A small `Buffer` is a view of a shared pool, which would be sent to the worker in full.
  return hasSucceeded ? { ...file, code: new Uint8Array(stdout) } : null;
}
