/** File and path helpers that several commands share. */

import { accessSync, constants, existsSync, readFileSync, statSync } from "node:fs";
import { dirname, relative, resolve, sep } from "node:path";
import { InvalidValue, OptionError } from "@gossip-glomers/engine/data";
import { decodeText, InvalidTextError } from "@gossip-glomers/trace";
import { listAncestors, readBytes, writeAtomically } from "@gossip-glomers/trace/file-system";
import { makeFolder } from "@gossip-glomers/trace/store";

/**
 * Reads the text file that an option such as `--script` names.
 *
 * @throws {InvalidValue} if the file cannot be read
 */
export function readInputFile(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    if (error instanceof InvalidTextError)
      throw new InvalidValue(`Must be a text file, but ${error.message}; ${error.advice}`);
    throw new InvalidValue(`Must be a readable file, but ${error instanceof Error ? error.message : path}`);
  }
}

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
    throw notWritableError(`${file.flag} ${file.path}`, "file", cause);
  }
}

/** @throws {OptionError} if the folder cannot be created, or is not writable */
export function ensureWritableFolder(folder: string, option: string, kind: "file" | "folder"): void {
  try {
    makeFolder(folder);
    accessSync(folder, constants.W_OK);
  } catch (cause) {
    throw notWritableError(option, kind, cause);
  }
}

function notWritableError(option: string, kind: "file" | "folder", cause: unknown): OptionError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new OptionError(`${option} is not writable: ${reason}; choose another ${kind}`);
}

/** Returns the path if it exists, and otherwise its nearest ancestor that does. */
export function findNearestExisting(path: string): string {
  return listAncestors(path).find((folder) => existsSync(folder)) ?? path;
}

/** Formats a path for the user: relative if it is inside `directory`, and absolute otherwise. */
export function displayPath(path: string, directory: string): string {
  const relativePath = relative(directory, path);
  const isInside = relativePath !== "" && relativePath.split(sep)[0] !== "..";
  return isInside ? relativePath : path;
}

/** Reads the last bytes of a file, as UTF-8. */
export function readTail(path: string, maxBytes: number): string {
  return readBytes(path, maxBytes, Math.max(statSync(path).size - maxBytes, 0)).toString();
}
