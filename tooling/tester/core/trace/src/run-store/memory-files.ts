import type { Files } from "./files.ts";

/** Lets a run be read from memory, as if it were on disk. The keys are paths, such as `run/history.edn`. */
export function createMemoryFiles(files: ReadonlyMap<string, Uint8Array>): Files {
  return {
    read(path) {
      const bytes = files.get(path);
      if (bytes === undefined) throw new Error("there is no such file");
      return bytes;
    },
    isFile: (path) => files.has(path),
    list(folder) {
      const prefix = `${folder}/`;
      const children = new Set<string>();
      for (const path of files.keys()) {
        if (!path.startsWith(prefix)) continue;
        const [child = ""] = path.slice(prefix.length).split("/");
        children.add(child);
      }
      return children.size === 0 ? null : [...children];
    },
  };
}
