/**
 * The copy of the user's folder in which a server with real modules is loading or running. The main thread
 * enters the copy (`scratch-directory.ts`), and names it in each request to a worker.
 */
let root = "";

/** Returns the prefix that turns one of the user's absolute paths into the path of its copy. */
export function getCopyRoot(): string {
  return root;
}

export function setCopyRoot(path: string): void {
  root = path;
}

/** Turns the paths of copied files in a text back into the user's paths. */
export function restorePaths(text: string): string {
  return root === "" ? text : text.replaceAll(`${root}/`, "/");
}
