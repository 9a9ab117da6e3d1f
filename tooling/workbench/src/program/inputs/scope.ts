import type { Subject } from "@gossip-glomers/engine";
import { isWithin } from "../project-files.ts";

/** A program, and the place where it runs. All paths are absolute. */
export interface InputScope {
  readonly subject: Subject;
  /** The working directory, which may hold several projects. */
  readonly directory: string;
  readonly store: string;
  /** The program's entry, Go package or executable. */
  readonly path: string;
  /** The folder of its project. */
  readonly root: string;
}

/** Elsewhere, only manifests and named files lead further, or the search would wander over the whole disk. */
export function isInProject(path: string, { root, directory }: InputScope): boolean {
  return isWithin(path, root) || isWithin(path, directory);
}
