/** Writes the files of a user's project for a test. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";

/** The text of each file, by its relative path. */
export type Files = Readonly<Record<string, string>>;

/** Like `Files`, but a file's content may also be bytes or an object. Objects are written as JSON. */
export type ProjectFiles = Readonly<Record<string, string | object>>;

/** Returns a temporary folder that lasts as long as the test. */
export function createProject(files: ProjectFiles): string {
  // On macOS, the temporary directory is a symbolic link, and processes report its target.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-project-")));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFiles(folder, files);
  return folder;
}

/** A file with a shebang is made executable. */
export function writeFiles(folder: string, files: ProjectFiles): void {
  for (const [path, content] of Object.entries(files)) {
    const isRaw = typeof content === "string" || content instanceof Uint8Array;
    const data = isRaw ? content : JSON.stringify(content);
    const hasShebang = typeof data === "string" && data.startsWith("#!");
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), data, { mode: hasShebang ? 0o755 : 0o644 });
  }
}
