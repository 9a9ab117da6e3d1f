/** The files that nodes wrote during a run. This module uses no Node.js APIs. */

/** A file to keep with a run. The path is relative, and separated by slashes. */
export interface SavedFile {
  readonly path: string;
  readonly content: Uint8Array;
}

/** Returns a node's name as one safe part of a path, because `--nodes` accepts names such as `../n1`. */
export function nodeFolderName(node: string): string {
  const percentEncode = (character: string): string =>
    `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`;
  return node.replaceAll(/^\.|[^\w.-]/g, percentEncode);
}
