/**
 * Keeps the tests' temporary folders out of other projects.
 *
 * Node, Go, Cargo, git and the CLI search every parent folder for a project's root. After an `npm install` in
 * `/tmp`, each test project would become part of that package. No file in the test's own folder can end the search
 * without changing what is tested, so the tests then use another temporary folder.
 */
import { existsSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const PROJECT_MARKERS = ["package.json", "tsconfig.json", "go.mod", "go.work", "Cargo.toml", ".git"];

export function setup(): void {
  const candidates = [tmpdir(), "/tmp", "/var/tmp"];
  const chosen = candidates.find((folder) => existsSync(folder) && !isInProject(realpathSync(folder)));
  if (chosen !== undefined && chosen !== tmpdir()) process.env.TMPDIR = chosen;
}

function isInProject(folder: string): boolean {
  if (PROJECT_MARKERS.some((name) => existsSync(join(folder, name)))) return true;
  const parent = dirname(folder);
  return parent !== folder && isInProject(parent);
}
