/**
 * Writes the files and folders that the user names on the command line, and turns a failure into a clear
 * error.
 */
import { accessSync, constants, existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import { listAncestors, writeAtomically } from "@gossip-glomers/trace/file-system";
import { makeFolder } from "@gossip-glomers/trace/store";

/** A file that an option asks a command to write, such as `--summary FILE`. */
export interface OutputFile {
  readonly flag: string;
  /** The absolute path. */
  readonly path: string;
}

/**
 * Resolves the path of an output file and creates its folder. Commands call this first, so that minutes of
 * work do not end in a failed write.
 *
 * @param value - the option's value. If it is null, so is the result.
 * @throws {OptionError} if the folder is not writable
 */
export function prepareOutputFile(flag: string, value: string | null, directory: string): OutputFile | null {
  if (value === null) return null;
  const path = resolve(directory, value);
  ensureWritableFolder(dirname(path), `${flag} ${path}`, "file");
  return { flag, path };
}

/**
 * Writes a file atomically: a reader sees all of the content or none of it.
 *
 * @throws {OptionError} if the file is not writable
 */
export function writeOutputFile(file: OutputFile, content: string): void {
  try {
    writeAtomically(file.path, content);
  } catch (cause) {
    throw createNotWritableError(`${file.flag} ${file.path}`, "file", cause);
  }
}

/** @throws {OptionError} if the folder cannot be created, or is not writable */
export function ensureWritableFolder(folder: string, option: string, kind: "file" | "folder"): void {
  try {
    makeFolder(folder);
    accessSync(folder, constants.W_OK);
  } catch (cause) {
    throw createNotWritableError(option, kind, cause);
  }
}

function createNotWritableError(option: string, kind: "file" | "folder", cause: unknown): OptionError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new OptionError(`${option} is not writable: ${reason}; choose another ${kind}`);
}

/** Returns the path if it exists, and otherwise its nearest ancestor that does. */
export function findNearestExisting(path: string): string {
  return listAncestors(path).find((folder) => existsSync(folder)) ?? path;
}
