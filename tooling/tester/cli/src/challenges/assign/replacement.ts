/**
 * When the user names a program, the CLI remembers it for that folder. This file works out which parts switch
 * programs as a result, and how to undo the switch.
 *
 * The rules in `choose-program.ts` may also apply a remembered program to other parts of the challenge. We
 * evaluate those rules three times: before the change, after it, and after the proposed undo command.
 */
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { PARTS, type Part } from "@gossip-glomers/challenges";
import { joinWithAnd } from "@gossip-glomers/diagnostics";
import { OptionError, type Subject, shellQuote } from "@gossip-glomers/engine";
import { detectLanguage } from "@gossip-glomers/programs/detect-language";
import { type ChosenProgram, chooseProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { isInOurSolution } from "@gossip-glomers/programs/find/our-solutions";
import { addToRecord, locateRecord, type RememberedProgram } from "@gossip-glomers/programs/find/remembered";
import type { Place } from "@gossip-glomers/programs/place";
import { findModulePath } from "@gossip-glomers/programs/resolve-subject";
import { getGoal, getWorkload } from "@gossip-glomers/runner/parts/part-options";
import { formatSubject } from "../../program/describe-program.ts";
import { isInWorkspace } from "./workspace.ts";

/** A program that the user has named, and the parts for which it is about to be remembered. */
interface Naming {
  readonly program: Pick<ChosenProgram, "entry">;
  readonly parts: readonly Part[];
}

/**
 * How to undo a replacement. We prefer a single command that restores every part's program. Failing that, we
 * suggest deleting the file of remembered programs.
 */
type Undo =
  | { readonly by: "naming"; readonly ids: readonly string[]; readonly subject: Subject }
  | { readonly by: "deleting"; readonly path: string };

export interface Replacement {
  /** The parts whose program is being replaced. */
  readonly ids: readonly string[];
  /** The new program's kind: a `bin` runs in real time, and a `module` in virtual time. */
  readonly kind: Subject["kind"];
  readonly undo: Undo;
}

export function listRecordEntries(parts: readonly Part[], subject: Subject): readonly RememberedProgram[] {
  return parts.map((part) => ({ row: part.id, workload: getWorkload(part), subject }));
}

/**
 * Finds the parts that would switch to the new program, or returns null if there are none. Call this before
 * remembering the new program.
 */
export async function findReplacement(naming: Naming, place: Place): Promise<Replacement | null> {
  try {
    return await compareChoices(naming, place);
  } catch (error) {
    // If `glomers.json` is invalid, no program runs by default, so there is nothing to replace.
    if (error instanceof OptionError) return null;
    throw error;
  }
}

async function compareChoices({ program, parts }: Naming, place: Place): Promise<Replacement | null> {
  const before = new Folder(place);
  const record = addToRecord(listRecordEntries(parts, program.entry), before.remembered);
  // The program is already remembered for these parts, so skip searching the folder.
  if (isDeepStrictEqual(record, before.remembered)) return null;

  const { kind } = program.entry;
  const ids = parts.map(({ id }) => id);
  const deletion: Undo = { by: "deleting", path: locateRecord(place) };
  // A workspace runs its solutions by default. The only way back to that default is to delete the record of
  // remembered programs. Offer the same in a large project, where finding the previous default takes seconds.
  if (before.config === null && (isInWorkspace(place.directory) || before.isSlowToSearch))
    return { ids, kind, undo: deletion };

  const affected = listAffectedParts(parts);
  const after = before.withRemembered(record);
  const previous = new Map(affected.map((part) => [part, findProgram(part, before)]));
  /** Lists the parts whose program in `folder` differs from their previous program. */
  async function listReplaced(folder: Folder): Promise<readonly Part[]> {
    const found: Part[] = [];
    for (const [part, previousProgram] of previous) {
      if (previousProgram === undefined) continue;
      const isSame = await isSameProgram(previousProgram, findProgram(part, folder), place);
      if (!isSame) found.push(part);
    }
    return found;
  }
  const replaced = await listReplaced(after);
  const [subject] = replaced.map((part) => previous.get(part));
  if (subject === undefined) return null;

  // Check whether naming the previous program again would restore every part.
  const undone = after.withRemembered(addToRecord(listRecordEntries(parts, subject), record));
  const canRemember = !isInOurSolution(resolve(place.directory, subject.file));
  const isRestored = canRemember && (await listReplaced(undone)).length === 0;
  const undo: Undo = isRestored ? { by: "naming", ids, subject } : deletion;
  return { ids: replaced.map(({ id }) => id), kind, undo };
}

/** Returns the named parts, plus the official parts with the same workloads. */
function listAffectedParts(named: readonly Part[]): readonly Part[] {
  const ids = named.map(({ id }) => id);
  const workloads = named.map(getWorkload);
  return PARTS.filter(
    (part) => ids.includes(part.id) || (part.limit !== null && workloads.includes(getWorkload(part))),
  );
}

/** Returns what `glomers challenges PART` runs without any flag. */
function findProgram(part: Part, folder: Folder): Subject | undefined {
  const choice = chooseProgram(NO_FLAGS, getGoal(part), folder);
  return "subject" in choice ? choice.entry : undefined;
}

async function isSameProgram(a: Subject, b: Subject | undefined, { directory }: Place): Promise<boolean> {
  if (b === undefined) return false;
  return isDeepStrictEqual(await normalize(a, directory), await normalize(b, directory));
}

/** Resolves a program to a canonical path, so that `my-node` and `./my-node/server.ts` compare equal. */
async function normalize(subject: Subject, directory: string): Promise<Subject> {
  const entry = subject.kind === "module" ? await findModulePath(subject.file, directory) : null;
  if (entry === null) return { ...subject, file: resolve(directory, subject.file) };
  return { ...subject, file: detectLanguage(entry).findPackage?.(entry) ?? entry };
}

export function describeReplacement(
  { ids, kind, undo }: Replacement,
  cliName: string,
): readonly [sentence: string, command: string] {
  const clock = kind === "bin" ? "real time" : "virtual time";
  const change = `Remembered: this folder now tests this program on ${joinWithAnd(ids)}, in ${clock}.`;
  if (undo.by === "deleting")
    return [`${change} To forget every program named here:`, `rm ${shellQuote(undo.path)}`];
  return [
    `${change} To undo that:`,
    `${cliName} challenges ${undo.ids.join(" ")} ${formatSubject(undo.subject)}`,
  ];
}
