/** Resolves the value of `-w`, which is the name of a built-in workload or the path of a file. */
import { isWorkloadFile, selectWorkload, type Workload } from "@gossip-glomers/engine/data";
import type { EndlessLoopHandler } from "../watchdog/watchdog.ts";

/** Set only in the CLI's main thread. Anywhere else, we must not exit the process. */
let endlessLoopHandler: EndlessLoopHandler | null = null;

/** Makes `resolveWorkload` and `loadInvariants` watch the files that they load for endless loops. */
export function setEndlessLoopHandler(handler: EndlessLoopHandler): void {
  endlessLoopHandler = handler;
}

export function getEndlessLoopHandler(): EndlessLoopHandler | null {
  return endlessLoopHandler;
}

/**
 * If `reference` is a file, this runs its code. So pass only what the user typed on this command line, and
 * never a path from a stored run.
 *
 * @throws {OptionError} if the file cannot be loaded, or is not a valid workload
 */
export async function resolveWorkload(reference: string, directory: string): Promise<Workload> {
  if (!isWorkloadFile(reference)) return selectWorkload(reference);
  // Import lazily, because the compiler is large and most commands do not need it.
  const { loadWorkloadFile } = await import("./load-file.ts");
  return loadWorkloadFile(reference, directory, endlessLoopHandler);
}
