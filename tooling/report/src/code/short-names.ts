/** Shortens the paths of source files, which would otherwise take the room of the code in every row. */

/** Returns the shortest end of a path that no other file has: `main.go`, or `server/main.go` beside `client/main.go`. */
export function shortenPath(path: string, files: readonly string[]): string {
  const others = files.filter((file) => file !== path);
  const segments = path.split("/");
  for (let count = 1; count < segments.length; count++) {
    const name = segments.slice(-count).join("/");
    if (!others.some((other) => other === name || other.endsWith(`/${name}`))) return name;
  }
  return path;
}
