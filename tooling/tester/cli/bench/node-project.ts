import { copyFileSync, cpSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";
import { useDebianCrates } from "../test/utils/debian-crates.ts";

const NODES = fileURLToPath(new URL("nodes", import.meta.url));

/** Lays out a project as `glomers new` does, for a file in `nodes/`. Returns its new folder in `parent`. */
export function layOutNode(node: string, parent: string): string {
  const project = mkdtempSync(join(parent, "project-"));
  if (node.endsWith(".rs")) {
    mkdirSync(join(project, "src"));
    copyFileSync(join(NODES, node), join(project, "src/main.rs"));
    for (const file of ["Cargo.toml", "src/lib.rs"])
      copyFileSync(join(TEMPLATES_DIRECTORY, "rust", file), join(project, file));
    copyFileSync(join(TEMPLATES_DIRECTORY, "rust/guide.md"), join(project, "README.md"));
    useDebianCrates(project);
    return project;
  }
  if (node.endsWith(".ts")) {
    copyFileSync(join(TEMPLATES_DIRECTORY, "ts", node), join(project, "node.ts"));
    for (const file of ["maelstrom.ts", "package.json", "tsconfig.json"])
      copyFileSync(join(TEMPLATES_DIRECTORY, "ts", file), join(project, file));
    return project;
  }
  copyFileSync(join(NODES, node), join(project, node));
  if (node.endsWith(".py")) {
    copyFileSync(join(TEMPLATES_DIRECTORY, "python/maelstrom.py"), join(project, "maelstrom.py"));
    return project;
  }
  if (node.endsWith(".mjs")) {
    copyFileSync(join(TEMPLATES_DIRECTORY, "js/maelstrom.mjs"), join(project, "maelstrom.mjs"));
    return project;
  }
  cpSync(join(TEMPLATES_DIRECTORY, "go/maelstrom"), join(project, "maelstrom"), { recursive: true });
  copyFileSync(join(TEMPLATES_DIRECTORY, "go/go.mod"), join(project, "go.mod"));
  copyFileSync(join(NODES, "main.go"), join(project, "main.go"));
  return project;
}
