/** The `module` and `require.cache` objects of CommonJS. */
import { dirname, join } from "node:path";
import { listAncestors } from "@gossip-glomers/trace/file-system";

/** Every module has an instance, but only CommonJS code sees it, as `module`. */
export interface Instance {
  exports: unknown;
  readonly id: string;
  readonly filename: string;
  readonly path: string;
  readonly paths: readonly string[];
  /** The module that first required this one. As in Node, it is null for the main module, and absent after an import. */
  readonly parent: Instance | null | undefined;
  loaded: boolean;
  require?: unknown;
}

export function createInstance(exports: unknown, filename: string, parent: Instance["parent"]): Instance {
  const id = parent === null ? "." : filename;
  const path = dirname(filename);
  const paths = listAncestors(path).map((folder) => join(folder, "node_modules"));
  return { exports, id, filename, path, paths, parent, loaded: false };
}

/**
 * Returns a `require.cache` that looks up and deletes the loader's instances by their file names.
 *
 * @param others - the cache of the modules that Node.js has loaded
 */
export function createRequireCache<Key>(
  instances: ReadonlyMap<Key, Instance>,
  unload: (key: Key) => void,
  others: object = {},
): object {
  const find = (name: PropertyKey) => instances.entries().find(([, { filename }]) => filename === name);
  return new Proxy(others, {
    get: (target, name) => find(name)?.[1] ?? Reflect.get(target, name),
    deleteProperty(target, name) {
      const entry = find(name);
      if (entry !== undefined) unload(entry[0]);
      return Reflect.deleteProperty(target, name);
    },
  });
}
