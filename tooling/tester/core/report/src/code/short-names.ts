/** Shortens source paths, to leave more room for code in each row. */

/** Returns the shortest unique suffix: `main.go`, or `server/main.go` if `client/main.go` exists. */
export function shortenPath(path: string, files: readonly string[]): string {
  const others = files.filter((file) => file !== path);
  const segments = path.split("/");
  for (let count = 1; count < segments.length; count++) {
    const name = segments.slice(-count).join("/");
    if (!others.some((other) => other === name || other.endsWith(`/${name}`))) return name;
  }
  return path;
}
