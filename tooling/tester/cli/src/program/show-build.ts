/** Shows the progress of building the user's program. */
import type { BuildControls } from "@gossip-glomers/host/build/run-build";
import type { ChosenProgram } from "@gossip-glomers/programs/find/choose-program";
import { type BuiltProgram, resolveProgram } from "@gossip-glomers/programs/resolve-program";
import type { Context } from "../terminal/context.ts";
import { toSurroundings } from "./surroundings.ts";

const TERMINAL_INTERVAL_MS = 1_000;

/** Update rarely in a pipe, where old progress lines cannot be erased. */
const PIPE_INTERVAL_MS = 15_000;

export const BUILD_NOTICE = "Building your program…";

/**
 * Shows a notice during a build, with the elapsed time and the latest line of output.
 *
 * @param isLogged - if true, piped output shows the notice immediately. Otherwise it shows the notice only if
 * the build is slow.
 */
export async function showBuild<Result>(
  build: (controls: BuildControls) => Promise<Result>,
  isLogged: boolean,
  { output, directory, env, interruption }: Context,
): Promise<Result> {
  const show = (text: string): void => (output.interactive ? output.status(text) : output.printError(text));
  if (output.interactive || isLogged) show(BUILD_NOTICE);
  const start = performance.now();
  let lastLine = "";
  function showProgress(): void {
    const seconds = Math.round((performance.now() - start) / 1000);
    show(`${BUILD_NOTICE} ${seconds} s   ${lastLine}`.slice(0, output.columns).trimEnd());
  }
  const timer = setInterval(showProgress, output.interactive ? TERMINAL_INTERVAL_MS : PIPE_INTERVAL_MS);
  function report(line: string): void {
    lastLine = line;
  }
  try {
    return await build({ directory, env, signal: interruption.signal, report });
  } finally {
    clearInterval(timer);
    output.status(null);
  }
}

/** Runs `resolveProgram`, and shows the progress of its builds. */
export function buildWithProgress(
  chosen: ChosenProgram,
  store: string | null,
  context: Context,
): Promise<BuiltProgram> {
  return resolveProgram(chosen, store, toSurroundings(context), (build) => showBuild(build, true, context));
}
