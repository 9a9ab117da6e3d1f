/** Detects changes to a Python installation, which invalidate anything it has loaded or compiled. */
import { hash } from "node:crypto";
import { join } from "node:path";
import { listNames, statIfPresent } from "@gossip-glomers/trace/file-system";

export interface Installation {
  readonly executable: string;
  readonly environment: Readonly<Record<string, string>>;
  /** `sys.path`, without the script's folder. */
  readonly searchPath: readonly string[];
  /** The files of modules imported at startup, for example by a `.pth` file. */
  readonly moduleFiles: readonly string[];
}

/**
 * Returns a digest that changes if any entry on the search path does, such as a package, a `.pth` file or
 * `sitecustomize.py`.
 */
export function digestInstallation({
  executable,
  environment,
  searchPath,
  moduleFiles,
}: Installation): string {
  const paths = [executable, ...moduleFiles, ...searchPath.flatMap(listEntries)];
  const description = JSON.stringify([environment, paths.map(stampFile)]);
  return hash("sha256", description);
}

/** Lists `path` and its children. Returns only `path` for a zip file or a missing directory. */
function listEntries(path: string): readonly string[] {
  const names = listNames(path).filter((name) => name !== "__pycache__");
  return [path, ...names.map((name) => join(path, name))];
}

/** Fingerprints a file. Uses ctime, because installers can preserve mtime. */
function stampFile(path: string): string {
  const stats = statIfPresent(path);
  return stats === undefined ? path : `${path} ${stats.ino} ${stats.size} ${stats.ctimeMs}`;
}
