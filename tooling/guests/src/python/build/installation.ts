/** Tells whether an interpreter would still start as it did. Only then does what it has loaded or compiled stay valid. */
import { createHash } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

export interface Installation {
  readonly executable: string;
  readonly environment: Readonly<Record<string, string>>;
  /** `sys.path`, without the script's folder. */
  readonly searchPath: readonly string[];
  /** The files of the modules that it has imported as it started, such as those that a `.pth` file names. */
  readonly moduleFiles: readonly string[];
}

/** Changes with each entry of a folder on the search path: a package, a `.pth` file, or a `sitecustomize.py`. */
export function digestInstallation({
  executable,
  environment,
  searchPath,
  moduleFiles,
}: Installation): string {
  const paths = [executable, ...moduleFiles, ...searchPath.flatMap(listEntries)];
  const description = JSON.stringify([environment, paths.map(stampFile)]);
  return createHash("sha256").update(description).digest("hex");
}

/** An entry of the search path may also be a zip file, or absent. */
function listEntries(path: string): readonly string[] {
  try {
    const names = readdirSync(path).filter((name) => name !== "__pycache__");
    return [path, ...names.map((name) => join(path, name))];
  } catch {
    return [path];
  }
}

/** An installer may keep the time of a file's last modification, but not that of the last change to its inode. */
function stampFile(path: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(path);
    return `${path} ${ino} ${size} ${ctimeMs}`;
  } catch {
    return path;
  }
}
