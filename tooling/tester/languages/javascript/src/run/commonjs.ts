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
  readonly children: Instance[];
  loaded: boolean;
  require?: unknown;
}

export function createInstance(exports: unknown, filename: string, parent: Instance["parent"]): Instance {
  const id = parent === null ? "." : filename;
  const path = dirname(filename);
  const paths = listAncestors(path).map((folder) => join(folder, "node_modules"));
  return { exports, id, filename, path, paths, parent, children: [], loaded: false };
}

/**
 * Returns a `require.cache` that shows the loader's instances by their file names.
 *
 * @param deleted - receives the key of each instance that the program deletes from the cache
 * @param others - the cache of the modules that Node.js has loaded
 */
export function createRequireCache<Key>(
  instances: ReadonlyMap<Key, Instance>,
  deleted: Set<Key>,
  others: object = {},
): object {
  const listCached = () => instances.entries().filter(([key]) => !deleted.has(key));
  const find = (name: PropertyKey) => listCached().find(([, { filename }]) => filename === name);
  return new Proxy(others, {
    get: (target, name) => find(name)?.[1] ?? Reflect.get(target, name),
    has: (target, name) => find(name) !== undefined || name in target,
    ownKeys: (target) => [
      ...new Set([...Reflect.ownKeys(target), ...listCached().map(([, { filename }]) => filename)]),
    ],
    getOwnPropertyDescriptor(target, name) {
      const value = find(name)?.[1];
      if (value === undefined) return Reflect.getOwnPropertyDescriptor(target, name);
      return { value, writable: true, enumerable: true, configurable: true };
    },
    deleteProperty(target, name) {
      const entry = find(name);
      if (entry !== undefined) deleted.add(entry[0]);
      return Reflect.deleteProperty(target, name);
    },
  });
}
