import { createInstrumenter } from "../instrumenter.ts";
import type { GoProgram } from "../program.ts";
import { buildGoProgram } from "./build.ts";

/**
 * Our instrumentation adds sleeps to polling loops in the user's packages. Dependencies get no such sleeps.
 */
const POLLING_ADVICE =
  "In Go, only loops in the program's own module may poll. If a dependency does, use --bin.";

/**
 * Builds a program with the hooks that check for races and record its lines.
 *
 * @param path - the absolute path of a file, or of the folder of a Go package
 * @throws {InvalidValue} with the reason and a remedy, if the program cannot be built
 */
export async function buildInstrumented(
  path: string,
  args: readonly string[],
  { directory, notify }: { readonly directory: string; readonly notify: (text: string) => void },
  signal?: AbortSignal,
): Promise<GoProgram> {
  const { notices, ...program } = await buildGoProgram(
    path,
    args,
    createInstrumenter(notify),
    directory,
    signal,
  );
  for (const notice of notices) notify(notice);
  return { ...program, stuckAdvice: POLLING_ADVICE };
}
