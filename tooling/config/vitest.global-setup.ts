/**
 * Keeps the tests' temporary folders out of other projects.
 *
 * Node, Go, Cargo, git and the CLI search every parent folder for a project root. If someone runs
 * `npm install` in `/tmp`, each test project becomes part of that package. In that case we switch to another
 * temporary folder. A marker file could stop the search, but would change what is tested.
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
