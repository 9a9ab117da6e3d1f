import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

/** Returns a factory for directories that are removed after the file's last test. */
export function useTempDirectories(): () => { readonly path: string } {
  // On macOS, the temporary directory is a symbolic link, and processes report its target.
  const root = realpathSync(mkdtempSync(join(tmpdir(), "glomers-test-")));
  afterAll(() => rmSync(root, { recursive: true, force: true }));
  return () => ({ path: mkdtempSync(join(root, "case-")) });
}
