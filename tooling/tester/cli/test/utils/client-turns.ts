/** Helpers to repeat a run stored by an older release, in which clients behaved as with `--even-turns`. */
import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { glomers } from "./glomers.ts";

export function copyRun(folder: string): string {
  const path = createProject({});
  cpSync(folder, join(path, "run"), { recursive: true });
  symlinkSync(join(import.meta.dirname, "../variants"), join(path, "variants"));
  return path;
}

export async function findDebugArguments(path: string): Promise<readonly string[]> {
  const { err } = await glomers(path, "debug", "run");
  return splitShellWords(/ (test -.*)/.exec(err)?.[1] ?? "");
}
