import { relative, sep } from "node:path";

/** Formats a path for the user: relative if it is inside `directory`, and absolute otherwise. */
export function displayPath(path: string, directory: string): string {
  const relativePath = relative(directory, path);
  const isInside = relativePath !== "" && relativePath.split(sep)[0] !== "..";
  return isInside ? relativePath : path;
}
