/**
 * Gives each node in a shared realm a real `GLOMERS_DATA_DIR`, which is new in every run. A thread makes one
 * run at a time, so this module holds only the directories of the current run.
 */
import { inspect } from "node:util";
import { getOrAdd } from "@gossip-glomers/history";
import { RunFolders } from "@gossip-glomers/simulator/node";

let current: { readonly folders: RunFolders; readonly paths: Map<string, string> } | undefined;

/** Points the variable at the directory of the node that is about to run, where packages can read it. */
export function selectDataDirectory(node: string): void {
  current ??= { folders: new RunFolders(), paths: new Map() };
  const { folders, paths } = current;
  process.env.GLOMERS_DATA_DIR = getOrAdd(paths, node, () => folders.prepareDataDirectory(node));
}

export function removeDataDirectories(): void {
  if (current === undefined) return;
  current.folders.remove();
  current = undefined;
  delete process.env.GLOMERS_DATA_DIR;
  if (!process.listeners("uncaughtException").includes(ignoreLateError))
    process.on("uncaughtException", ignoreLateError);
}

/** A node's background I/O, such as a log transport, outlives the run and then misses its directory. */
function ignoreLateError(error: unknown): void {
  if (!inspect(error).includes(RunFolders.PREFIX) && process.listenerCount("uncaughtException") === 1)
    throw error;
}

/**
 * Returns a view of `process` that keeps the selected directory. After an `await`, the real variable may
 * already belong to another node.
 */
export function scopeProcess(): NodeJS.Process {
  if (current === undefined) return process;
  const directory = process.env.GLOMERS_DATA_DIR;
  const env = withProperty(process.env, "GLOMERS_DATA_DIR", directory);
  return withProperty(process, "env", env);
}

function withProperty<Target extends object>(target: Target, name: string, value: unknown): Target {
  return new Proxy(target, {
    get: (_, key) => (key === name ? value : Reflect.get(target, key)),
    // The default trap would define the property on the proxy, which `process.env` rejects.
    set: (_, key, assigned) => Reflect.set(target, key, assigned),
  });
}
