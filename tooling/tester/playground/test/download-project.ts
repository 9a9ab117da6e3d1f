import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { onTestFinished } from "vitest";
import { collectProjectFiles } from "../scripts/project-files.ts";
import { getSolution } from "../src/lessons/sources.ts";
import { getStep } from "../src/lessons/steps.ts";
import { zipProject } from "../src/lessons/take-home.ts";

const commonFiles = await collectProjectFiles();

/** Texts by path. */
type Project = ReadonlyMap<string, string>;

export function unzipProject(id: string, code = getSolution(getStep(id))): Project {
  const files = Object.entries(unzipSync(zipProject(code, getStep(id), commonFiles)));
  return new Map(files.map(([path, bytes]) => [path.replace(`glomers-${id}/`, ""), strFromU8(bytes)]));
}

/** Writes a project to a folder outside the repository, where it finds only its own packages. */
export function writeProject(project: Project): string {
  const directory = mkdtempSync(join(tmpdir(), "take-home-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [path, text] of project) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return directory;
}
