/** Finds the folders in which the search for a program's inputs begins. */
import { statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { isCommandLine } from "@gossip-glomers/host/build/command-line";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { findProgramFolder } from "@gossip-glomers/javascript/build/program-folder";
import { readHead } from "@gossip-glomers/trace/file-system";
import { detectLanguage, detectRuntime, findLanguage, toProcess } from "../detect-language.ts";
import { identifyTemplate } from "../find/discovery/template.ts";
import { resolveSubjectPath } from "../resolve-subject.ts";

/** A program, and the place where it runs. All paths are absolute. */
export interface InputScope {
  /**
   * The program under test. Python and Rust programs always appear here in `--bin` form, because they read
   * the real disk even in virtual time.
   */
  readonly subject: Subject;
  /** The working directory, which may hold several projects. */
  readonly directory: string;
  readonly store: string;
  /** The program's entry, Go package or executable. */
  readonly path: string;
  /** The program's project folder. A real process may read any file in it. */
  readonly root: string;
  /** The part of `root` that has the program's code: a folder, or a compiled executable. */
  readonly codeRoot: string;
}

/** @throws {OptionError} if the program has no build, and does not exist */
export async function findInputScope(given: Subject, store: string, directory: string): Promise<InputScope> {
  const subject = toProcess(given, directory);
  const place = { subject, store, directory };
  if (subject.build !== undefined) {
    // The root may be outside the working directory. `--module` can point to a Cargo project elsewhere, or to
    // a workspace member whose root is a parent folder.
    const realProcess = findLanguage(given, directory)?.process;
    const workspace = realProcess?.findWorkspace?.(resolve(directory, given.file), directory) ?? directory;
    const root = isWithin(workspace, directory) ? directory : workspace;
    return { ...place, path: resolve(directory, subject.file), root, codeRoot: root };
  }
  const path = await resolveSubjectPath(subject, directory);
  const codeRoot = await findCodeRoot(subject, path, directory);
  const root = findProjectRoot(subject, path, codeRoot, directory);
  return { ...place, path, root, codeRoot: isWithin(codeRoot, root) || codeRoot === path ? codeRoot : root };
}

function findProjectRoot({ kind }: Subject, path: string, codeRoot: string, directory: string): string {
  // A `glomers new` project is self-contained, although it often sits inside a clone of this repository. Use
  // that project's folder as the root. For a Go package, use its module instead.
  const template = detectLanguage(path).isPackage ? null : identifyTemplate("/", path.slice(1));
  if (template !== null) return resolve("/", template.folder);
  // Use the whole working directory. Unlike a simulated program, a real process can read files outside its
  // package.
  if (kind === "bin" && isWithin(path, directory)) return directory;
  return statSync(codeRoot).isDirectory() ? codeRoot : directory;
}

/**
 * Returns the location of the program's code: a script's folder, or the Go module or npm package of a
 * `--module`. For a compiled executable, returns the executable's path, because source edits have no effect
 * until the next build.
 */
async function findCodeRoot(subject: Subject, path: string, directory: string): Promise<string> {
  if (runsCommand(subject, directory)) return directory;
  if (subject.kind === "bin") return readHead(path, 2) === "#!" ? dirname(path) : path;
  // A file with a syntax error counts as a plain program until it is fixed.
  const runtime = await detectRuntime(path).catch(() => null);
  return runtime?.findCodeRoot?.(path) ?? findProgramFolder(path);
}

/**
 * Whether the subject has a build or a command line. Both run in the working directory, and may read or write
 * any file there.
 */
export function runsCommand(subject: Subject, directory: string): boolean {
  return subject.build !== undefined || isCommandLine(subject, directory);
}

/**
 * Whether the path is in the project. Elsewhere, the input search follows only manifests and explicitly named
 * files, to avoid crawling the whole disk.
 */
export function isInProject(path: string, { root, directory }: InputScope): boolean {
  return isWithin(path, root) || isWithin(path, directory);
}
