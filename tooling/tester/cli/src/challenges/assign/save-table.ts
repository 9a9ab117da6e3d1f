/**
 * `challenges --save`: writes each part's named, remembered or guessed program to `glomers.json`. The
 * remaining parts get commented-out draft entries.
 */
import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { PARTS } from "@gossip-glomers/challenges";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { CONFIG_FILE, findEntry } from "@gossip-glomers/programs/find/config/config";
import { locateHome } from "@gossip-glomers/programs/find/config/expand-home";
import { parseConfig } from "@gossip-glomers/programs/find/config/parse-config";
import { getChallengeNumber } from "@gossip-glomers/programs/find/config/part-keys";
import { readConfigText } from "@gossip-glomers/programs/find/config/read-config";
import { addEntries, formatEntry } from "@gossip-glomers/programs/find/config/write-config";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { writeOutputFile } from "@gossip-glomers/runner/store/output-files";
import { listReferences } from "@gossip-glomers/trace";
import { ENTRY_RULES, introduceEntries, suggestEntry } from "../../program/ask-for-program.ts";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import { draftTable, listUnassigned, type ProgramRequest, type ProgramTable } from "./assign-programs.ts";
import { listDrafts } from "./draft-entries.ts";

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
  const parts = PARTS.filter(({ id }) => request.ownIds.includes(id));
  const kept = parts.filter(({ id }) => config !== null && findEntry(config, id) !== undefined);
  const folder = new Folder(context);
  const table = draftTable(
    parts.filter((part) => !kept.includes(part)),
    request,
    folder,
  );
  const entries = formatEntries(table, context);
  // If a flag names the program, all parts use it, so skip searching the folder.
  const drafts = request.flags.named === null ? listDrafts(table, folder.contents, directory) : [];
  const newDrafts = drafts.filter((draft) => !draft.entries.every((entry) => text.includes(entry)));
  const added = [...entries, ...newDrafts.flatMap((draft) => [draft.heading, ...draft.entries])];
  const updated = addEntries(text, added, locateSchema(context));
  const path = join(directory, CONFIG_FILE);
  if (updated !== text)
    writeOutputFile({ flag: "--save", path: existsSync(path) ? realpathSync(path) : path }, updated);

  const lines = describeAdditions(added, { isNewFile: config === null });
  if (kept.length > 0) lines.push(`Kept the entries for ${kept.map(({ id }) => id).join(" ")}.`);
  lines.push(...remindOfVariables(entries));
  output.print([...lines, ...describeGaps(table, drafts.length > 0)].join("\n"));
  return exitCode.valid;
}

/**
 * Formats the entries for `glomers.json`. If all parts of a challenge use the same program, they share one
 * entry.
 */
function formatEntries(table: ProgramTable, context: Context): readonly string[] {
  const programs = new Map<string, Subject>();
  for (const [{ id }, choice] of table) {
    if ("subject" in choice) programs.set(id, toPortable(choice.entry, context));
  }
  const entries = new Set<string>();
  for (const [id, options] of programs) {
    const number = getChallengeNumber(id);
    const parts = PARTS.filter((part) => part.limit !== null && getChallengeNumber(part.id) === number);
    const isShared = parts.every((part) => isDeepStrictEqual(programs.get(part.id), options));
    entries.add(formatEntry(isShared ? number : id, options));
  }
  return [...entries];
}

/**
 * Makes an absolute path relative to the project or home folder, so that it works on other machines. Even
 * `--bin ~/go/bin/node` reaches us as an absolute path, because the shell expands `~`.
 */
function toPortable(options: Subject, context: Context): Subject {
  const { file } = options;
  if (!isAbsolute(file)) return options;
  if (isWithin(file, context.directory))
    return { ...options, file: `.${file.slice(context.directory.length)}` };
  const home = locateHome(context);
  return file.startsWith(`${home}/`) ? { ...options, file: `~${file.slice(home.length)}` } : options;
}

/**
 * Reminds the user to export the variables that the entries refer to. Includes variables that are already
 * exported, because the next shell or CI job needs them as well.
 */
function remindOfVariables(entries: readonly string[]): readonly string[] {
  const names = new Set(entries.flatMap(listReferences));
  if (names.size === 0) return [];
  return [`Secrets are not saved. Before you run a test, export these variables: ${[...names].join(" ")}`];
}

/** Lists the parts that got no entry, and explains how to add one. */
function describeGaps(table: ProgramTable, hasDrafts: boolean): readonly string[] {
  const unassigned = listUnassigned(table);
  const [first] = unassigned;
  if (first === undefined) return [ENTRY_RULES];
  const [part, choice] = first;
  const advice = hasDrafts
    ? ['A draft does not run. Check it, fill in each "", and remove the // before its entry.']
    : [introduceEntries(true), suggestEntry(part.id, choice)];
  const ids = unassigned.map(([{ id }]) => id).join(" ");
  return [`\nWithout an entry, ${ids} will not be attempted.`, ...advice, ENTRY_RULES];
}

/**
 * Finds the JSON schema inside the project. `glomers.json` is committed, so an outside path would be useless.
 */
function locateSchema({ directory, installDirectory }: Context): string | undefined {
  const paths = [join(directory, "node_modules/glomers/dist"), installDirectory].map((folder) =>
    join(folder, SCHEMA_FILE),
  );
  const path = paths.find((candidate) => isWithin(candidate, directory) && existsSync(candidate));
  return path === undefined ? undefined : `./${relative(directory, path)}`;
}

function describeAdditions(
  added: readonly string[],
  { isNewFile }: { readonly isNewFile: boolean },
): string[] {
  if (added.length > 0) return [`Added to ${CONFIG_FILE}:`, ...added.map((line) => `  ${line}`)];
  return [isNewFile ? `Created ${CONFIG_FILE}, without entries.` : `${CONFIG_FILE} is unchanged.`];
}
