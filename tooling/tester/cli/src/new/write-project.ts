/** Creates the folder that `project.ts` has planned. */
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
import type { Context } from "../terminal/context.ts";
import type { FilePart, Project } from "./project.ts";

/**
 * Writes the project's files, and makes its scripts executable. Never overwrites a file.
 *
 * @param folder - relative to the working directory
 * @throws {OptionError} if the folder is not empty or not writable
 */
export function writeProject(
  project: Project,
  folder: string,
  { directory, installDirectory }: Pick<Context, "directory" | "installDirectory">,
): void {
  const root = resolve(directory, folder);
  const templates = join(installDirectory, "templates");
  const readPart = (part: FilePart): string =>
    "text" in part ? part.text : readFileSync(join(templates, part.template), "utf8");
  try {
    mkdirSync(root, { recursive: true });
    if (readdirSync(root).length > 0) throw new OptionError(`${folder} is not empty; nothing was created`);
    for (const [path, parts] of project.files) {
      const file = join(root, path);
      const text = parts.map(readPart).join("\n");
      mkdirSync(dirname(file), { recursive: true });
      // "wx" fails if another process has created the file since the check above.
      writeFileSync(file, text, { flag: "wx" });
      if (text.startsWith("#!")) chmodSync(file, 0o755);
    }
    for (const [path, template] of project.folders) {
      cpSync(join(templates, template), join(root, path), {
        recursive: true,
        force: false,
        filter: isTemplateFile,
      });
    }
  } catch (error) {
    if (error instanceof OptionError || !(error instanceof Error)) throw error;
    throw new OptionError(`${folder} cannot be created: ${error.message}`);
  }
}

/** Excludes hidden files and backups that Finder or an editor may have left in the installed templates. */
function isTemplateFile(path: string): boolean {
  return !/^\.|[~#]$/.test(basename(path));
}
