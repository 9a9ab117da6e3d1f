/** The part of the real machine's file system that shows through a node's disk. A view can only be read. */
export interface MachineView {
  /** Returns undefined if the path does not exist, or is hidden. Follows symbolic links. */
  stat(path: string): MachineEntry | undefined;
  list(folder: string): readonly string[];
  /** Returns the number of bytes read. */
  read(file: string, target: Uint8Array, position: number): number;
  /** If the view shows a file under two paths, maps both to the same one. Takes a path's components. */
  canonicalize(names: readonly string[]): readonly string[];
}

export type MachineEntry = { readonly kind: "directory" } | { readonly kind: "file"; readonly size: number };

/** Shows only folders, which appear empty. */
export function showEmptyFolders(isFolder: (path: string) => boolean): MachineView {
  return {
    stat: (path) => (isFolder(path) ? { kind: "directory" } : undefined),
    list: () => [],
    read: () => 0,
    canonicalize: (names) => names,
  };
}

export const NO_MACHINE: MachineView = showEmptyFolders(() => false);
