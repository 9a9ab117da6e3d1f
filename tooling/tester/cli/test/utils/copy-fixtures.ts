/**
 * Vitest's global setup: copies the fixtures to a small project of their own. A program's inputs are its whole
 * package, so inside the CLI's package every `challenges` would read a thousand files.
 */
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    fixturesFolder: string;
  }
}

/** Returns the teardown. */
export function setup(project: TestProject): () => void {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-test-")));
  const fixturesFolder = join(folder, "test/fixtures");
  copyFolder(join(import.meta.dirname, "../fixtures"), fixturesFolder);
  makeScriptsExecutable(fixturesFolder);
  copyFolder(join(import.meta.dirname, "../variants"), join(folder, "test/variants"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(folder, "node_modules"));
  project.provide("fixturesFolder", fixturesFolder);
  return () => rmSync(folder, { recursive: true, force: true });
}

/** Some unpackers of a ZIP drop the execute bits. */
function makeScriptsExecutable(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isFile() && readFileSync(path, "utf8").startsWith("#!")) chmodSync(path, 0o755);
  }
}
