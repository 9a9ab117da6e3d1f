/**
 * Vitest's global setup: copies the fixtures to a small project of their own. A program's inputs are its whole
 * package, so inside the CLI's package every `challenges` would read a thousand files.
 *
 * The project has installed copies of our packages. A linked package counts as the user's source code, so a
 * command would follow the link and read much of this repository.
 */
import {
  chmodSync,
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    fixturesFolder: string;
    librariesFolder: string;
    cliFolder: string;
  }
}

const LIBRARY_SCOPE = "node_modules/@gossip-glomers";

/** Returns the teardown. */
export function setup(project: TestProject): () => void {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-test-")));
  const fixturesFolder = join(folder, "test/fixtures");
  copyFolder(join(import.meta.dirname, "../fixtures"), fixturesFolder);
  makeScriptsExecutable(fixturesFolder);
  copyFolder(join(import.meta.dirname, "../variants"), join(folder, "test/variants"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  const librariesFolder = join(folder, LIBRARY_SCOPE);
  copyLibraries(librariesFolder);
  // The fixtures must not see this package, because some commands ask whether `glomers` is installed.
  const cliFolder = join(folder, "node_modules/.cli/glomers");
  copyPackage(join(import.meta.dirname, "../.."), cliFolder);
  project.provide("cliFolder", cliFolder);
  project.provide("librariesFolder", librariesFolder);
  project.provide("fixturesFolder", fixturesFolder);
  return () => rmSync(folder, { recursive: true, force: true });
}

function copyLibraries(folder: string): void {
  for (const name of ["protocol", "kv-client"]) {
    copyPackage(join(import.meta.dirname, "../..", LIBRARY_SCOPE, name), join(folder, name));
  }
}

function copyPackage(source: string, target: string): void {
  copyFolder(join(source, "dist"), join(target, "dist"));
  copyFileSync(join(source, "package.json"), join(target, "package.json"));
}

/** Some unpackers of a ZIP drop the execute bits. */
function makeScriptsExecutable(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isFile() && readFileSync(path, "utf8").startsWith("#!")) chmodSync(path, 0o755);
  }
}
