/** `challenges --save`: writes the programs that were named, remembered or guessed into `glomers.json`. */
import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { CHALLENGES, OptionError, type Subject } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { writeOutputFile } from "../files.ts";
import { ENTRY_RULES, introduceEntries, suggestEntry } from "../program/ask-for-program.ts";
import { CONFIG_FILE, findEntry, getChallengeNumber } from "../program/config/config.ts";
import { parseConfig } from "../program/config/parse-config.ts";
import { readConfigText } from "../program/config/read-config.ts";
import { addEntries, formatEntry } from "../program/config/write-config.ts";
import { Folder } from "../program/folder.ts";
import { isWithin } from "../program/project-files.ts";
import {
  draftTable,
  listOpenQuestions,
  listUnassigned,
  type ProgramRequest,
  type ProgramTable,
} from "./assign-programs.ts";

const SCHEMA_FILE = "glomers.schema.json";

/** @throws {OptionError} if the file is invalid, or cannot be written */
export function saveTable(request: ProgramRequest, context: Context): ExitCode {
  const { directory, output } = context;
  const text = readConfigText(directory);
  const config = parseConfig(text);
  if (config?.isSolutions) {
    throw new OptionError(
      `This ${CONFIG_FILE} lists a workspace's solutions. Run --save in your node's folder.`,
    );
  }
  const rows = CHALLENGES.filter(({ id }) => request.ownIds.includes(id));
  const kept = rows.filter(({ id }) => config !== null && findEntry(config, id) !== undefined);
  const table = draftTable(
    rows.filter((row) => !kept.includes(row)),
    request,
    new Folder(context),
  );
  const entries = formatEntries(table, directory);
  const updated = addEntries(text, entries, locateSchema(context));
  const path = join(directory, CONFIG_FILE);
  if (updated !== text)
    writeOutputFile({ flag: "--save", path: existsSync(path) ? realpathSync(path) : path }, updated);

  const lines = entries.map((entry) => `  ${entry}`);
  if (entries.length > 0) lines.unshift(`Added to ${CONFIG_FILE}:`);
  else
    lines.push(config === null ? `Created ${CONFIG_FILE}, without entries.` : `${CONFIG_FILE} is unchanged.`);
  if (kept.length > 0) lines.push(`Kept the entries for ${kept.map(({ id }) => id).join(" ")}.`);
  output.print([...lines, ...describeGaps(table)].join("\n"));
  return exitCode.valid;
}

/** A challenge whose parts all have the same program takes one line. */
function formatEntries(table: ProgramTable, directory: string): readonly string[] {
  const programs = new Map<string, Subject>();
  for (const [{ id }, choice] of table) {
    if ("subject" in choice) programs.set(id, toPortable(choice.options, directory));
  }
  const entries = new Set<string>();
  for (const [id, options] of programs) {
    const number = getChallengeNumber(id);
    const parts = CHALLENGES.filter((row) => row.limit !== null && getChallengeNumber(row.id) === number);
    const isShared = parts.every((part) => isDeepStrictEqual(programs.get(part.id), options));
    entries.add(formatEntry(isShared ? number : id, options));
  }
  return [...entries];
}

function toPortable(options: Subject, directory: string): Subject {
  const isInside = isAbsolute(options.file) && isWithin(options.file, directory);
  return isInside ? { ...options, file: `.${options.file.slice(directory.length)}` } : options;
}

function describeGaps(table: ProgramTable): readonly string[] {
  const unassigned = listUnassigned(table);
  if (unassigned.length === 0) return [ENTRY_RULES];
  const questions = listOpenQuestions(table);
  const shown = questions.length > 0 ? questions : unassigned.slice(0, 1);
  return [
    `\nWithout an entry, ${unassigned.map(([row]) => row.id).join(" ")} will not be attempted.`,
    introduceEntries(true),
    ...shown.map(([row, choice]) => suggestEntry(row.id, choice)),
    ENTRY_RULES,
  ];
}

/** The file is committed, so only a path inside the folder is of use. */
function locateSchema({ directory, installDirectory }: Context): string | undefined {
  const paths = [join(directory, "node_modules/glomers/dist"), installDirectory].map((folder) =>
    join(folder, SCHEMA_FILE),
  );
  const path = paths.find((candidate) => isWithin(candidate, directory) && existsSync(candidate));
  return path === undefined ? undefined : `./${relative(directory, path)}`;
}
