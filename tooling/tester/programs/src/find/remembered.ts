/**
 * Remembers the program that the user named for each part in a folder.
 *
 * The saved commands later run without confirmation, so we store them in the user's state directory (XDG Base
 * Directory Specification). If they were stored in the project, a cloned repository could supply its own.
 */
import { hash } from "node:crypto";
import { mkdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { writeAtomically } from "@gossip-glomers/trace/file-system";
import { hideSecrets } from "@gossip-glomers/trace/store";
import type { Place } from "../place.ts";
import { hideSubjectSecrets } from "./hide-subject-secrets.ts";
import { isInOurSolution } from "./our-solutions.ts";

export interface RememberedProgram {
  /** The part's id. The field name is part of the file format. */
  readonly row: string;
  readonly workload: string;
  readonly subject: Subject;
}

/**
 * Returns the programs newest first. A file from an older release may contain credentials, which
 * must not reach a report, so they are replaced as they would be on the command line.
 */
export function listRememberedPrograms(place: Place): readonly RememberedProgram[] {
  return readRecord(place).map((entry) => ({
    ...entry,
    subject: hideSubjectSecrets(entry.subject, (args) => hideSecrets(args, place.env)),
  }));
}

/**
 * Returns no programs if the file is missing or corrupt. Skips our own solutions, which a file from an older
 * release may list.
 */
function readRecord(place: Place): readonly RememberedProgram[] {
  try {
    const programs: unknown = JSON.parse(readFileSync(locateRecord(place), "utf8")).programs;
    if (!Array.isArray(programs)) return [];
    return programs
      .filter(isRememberedProgram)
      .filter(({ subject }) => !isInOurSolution(resolve(place.directory, subject.file)));
  } catch {
    return [];
  }
}

/** Prepends `added` to the record, and drops older entries for the same parts. */
export function addToRecord(
  added: readonly RememberedProgram[],
  record: readonly RememberedProgram[],
): readonly RememberedProgram[] {
  const kept = record.filter(({ row }) => !added.some((entry) => entry.row === row));
  return [...added, ...kept];
}

/** @throws {Error} if the state directory is not writable */
export function rememberPrograms(added: readonly RememberedProgram[], place: Place): void {
  const programs = addToRecord(added, readRecord(place));
  const path = locateRecord(place);
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  const record = { folder: place.directory, programs };
  writeAtomically(path, `${JSON.stringify(record, null, 2)}\n`);
}

export function locateRecord({ directory, env }: Place): string {
  // Ignore a relative path, as the specification requires. It would point into the working directory.
  const configured = env.XDG_STATE_HOME ?? "";
  const state = isAbsolute(configured) ? configured : join(homedir(), ".local", "state");
  const name = hash("sha256", directory);
  return join(state, "glomers", "programs", `${name}.json`);
}

function isRememberedProgram(value: unknown): value is RememberedProgram {
  const { row, workload, subject }: Readonly<Record<string, unknown>> = Object(value);
  const { kind, file, args, build = "", env }: Readonly<Record<string, unknown>> = Object(subject);
  if ((kind !== "bin" && kind !== "module") || !Array.isArray(args)) return false;
  return [row, workload, file, build, ...args, ...Object.values(Object(env))].every(
    (text) => typeof text === "string",
  );
}
