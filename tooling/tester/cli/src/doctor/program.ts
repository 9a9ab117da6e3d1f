/** Checks the program that the other commands would test here, without building or starting it. */

import { PARTS } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { type DoctorResult, failed, ok, warning } from "@gossip-glomers/maelstrom";
import { NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { findPathError } from "@gossip-glomers/programs/find/config/entry-path";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { resolveExecutable } from "@gossip-glomers/programs/resolve-executable";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { chooseForParts, listAssignments, listOpenQuestions } from "../challenges/assign/assign-programs.ts";
import { isInWorkspace } from "../challenges/assign/workspace.ts";
import { describeProgram } from "../program/describe-program.ts";
import type { Context } from "../terminal/context.ts";
import { examineCopy } from "./copy.ts";

/**
 * Returns a finding for each program that `glomers challenges` would run. Adds a warning if some parts have
 * no clear program.
 */
export async function examineFolder(context: Context): Promise<readonly DoctorResult[]> {
  try {
    return await examineTable(new Folder(context), context.directory);
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    return [failed("program", { what: error.message })];
  }
}

async function examineTable(folder: Folder, directory: string): Promise<readonly DoctorResult[]> {
  if (folder.config === null && isInWorkspace(directory)) return [];
  const parts = PARTS.filter(({ limit }) => limit !== null);
  const table = chooseForParts(parts, { flags: NO_FLAGS, hasParts: false }, folder);
  const assignments = listAssignments(table);
  const findings = assignments.map(({ program, parts: own }) => {
    const error = program.entry.build === undefined ? findPathError(program, directory) : null;
    if (error !== null) return failed("program", { what: error.message });
    return ok("program", `for ${own.map(({ id }) => id).join(", ")}: ${describeProgram(program)}`);
  });
  const subjects = assignments.map(({ program }) => program.subject);
  findings.push(...(await examineCopy(subjects, directory)));
  const unclear = listOpenQuestions(table).map(([part]) => part.id);
  if (unclear.length === 0) return findings;
  const what = `it is not clear which program solves ${unclear.join(", ")}`;
  return [
    ...findings,
    warning("program", { what, consequence: `${getCliName()} challenges ${unclear[0]} asks` }),
  ];
}

export async function examineCommandLine(line: string, directory: string): Promise<DoctorResult> {
  try {
    const { file } = await resolveExecutable({ file: line, args: [] }, directory);
    return ok("bin", `${line}, run by ${file}`);
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    return failed("bin", { what: error.message });
  }
}
