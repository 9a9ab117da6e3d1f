/** Instruments the files that were edited since the last build, while the next one looks for its interpreter. */
import { readSources } from "../../files.ts";
import type { CompiledFile, PythonProgram } from "../program.ts";
import { planCompilation } from "../record/compiler.ts";
import { runStep } from "./run-step.ts";

/** A save changes one or two. After a switch of branch, the nodes ask for those that they need. */
const MAX_FILES = 2;

/** The results hold only for the installation of the earlier program. It never rejects. */
export async function compileEditedFiles(earlier: PythonProgram): Promise<readonly CompiledFile[]> {
  const compilations = listEdits(earlier)
    .slice(0, MAX_FILES)
    // A failure is repeated with the recording code, for its listing.
    .flatMap((edit) => [false, true].map((isRecording) => compile(earlier, { ...edit, isRecording })));
  return (await Promise.all(compilations)).filter((file) => file !== null);
}

function listEdits({ sources, directory }: PythonProgram): readonly { path: string; source: string }[] {
  try {
    return [...readSources([...sources.keys()], directory)]
      .filter(([path, { text }]) => text !== sources.get(path)?.text)
      .map(([path, { text }]) => ({ path, source: text }));
  } catch {
    // A file is gone.
    return [];
  }
}

async function compile(
  program: PythonProgram,
  file: Pick<CompiledFile, "path" | "isRecording"> & { readonly source: string },
): Promise<CompiledFile | null> {
  const { args, env } = planCompilation(program, file.path, file.isRecording);
  const { hasSucceeded, stdout } = await runStep(program.interpreter, args, { env, input: file.source });
  // A small buffer is a view of a shared one, all of which a worker would get.
  return hasSucceeded ? { ...file, code: new Uint8Array(stdout) } : null;
}
