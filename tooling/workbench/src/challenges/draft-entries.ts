/**
 * Drafts entries of `glomers.json` for the parts whose program is not certain. A draft is a comment, so it cannot
 * run. What we do not know is an empty string, which the parser refuses if the owner leaves it so.
 */
import { existsSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import type { Challenge, Subject } from "@gossip-glomers/engine";
import { applyFlags, NO_FLAGS, type NoChoice } from "../program/choose-program.ts";
import { formatKey } from "../program/config/part-keys.ts";
import { formatEntry } from "../program/config/write-config.ts";
import { describeEvidence } from "../program/describe-program.ts";
import type { FolderContents } from "../program/discovery/find-programs.ts";
import { isForGoal, type OwnerCommand } from "../program/discovery/owner-commands.ts";
import { listUnassigned, type ProgramTable } from "./assign-programs.ts";
import { getGoal } from "./challenge-options.ts";

/** The lines of a comment. */
export interface Draft {
  readonly heading: string;
  readonly entries: readonly string[];
}

interface Proposal {
  readonly options: Subject;
  readonly reason: string;
}

interface Group {
  readonly ids: readonly string[];
  readonly proposals: readonly Proposal[];
}

/** `$PWD/`, or the result of a command such as `$(pwd)/` or `$(dirname "$0")/`. */
const OWN_FOLDER = /^\$\{?(PWD|CURDIR|UNKNOWN)\}?\//;

/** The parts of a challenge that have the same proposals share a draft. */
export function listDrafts(
  table: ProgramTable,
  contents: FolderContents,
  directory: string,
): readonly Draft[] {
  const groups = new Map<string, Group>();
  for (const [row, choice] of listUnassigned(table)) {
    const proposals = listProposals(row, choice, contents, directory);
    if (proposals.length === 0) continue;
    const key = JSON.stringify([row.challenge, proposals.map(({ options }) => options)]);
    const group = groups.get(key) ?? { ids: [], proposals };
    groups.set(key, { ...group, ids: [...group.ids, row.id] });
  }
  return [...groups.values()].map(formatDraft);
}

function listProposals(
  row: Challenge,
  { contenders }: NoChoice,
  contents: FolderContents,
  directory: string,
): readonly Proposal[] {
  const found = contenders.map(({ candidate, args, evidence }) => ({
    options: applyFlags(candidate.launch, args, NO_FLAGS).options,
    reason: describeEvidence(evidence),
  }));
  const commanded = listUnresolvedCommands(contents)
    .filter((command) => isForGoal(command, getGoal(row)))
    .map((command) => ({
      options: draftOptions(command, directory),
      reason: describeEvidence({ kind: "command", command }),
    }));
  const proposals = [...found, ...commanded];
  const keys = proposals.map(({ options }) => formatEntry("", options));
  return proposals.filter((_, index) => keys.indexOf(keys[index] ?? "") === index);
}

/** Lists the owner's commands for which no program was found, as in a language whose build we do not know. */
function listUnresolvedCommands({ commands, targets, templates }: FolderContents): readonly OwnerCommand[] {
  const resolved = new Set(targets.map(({ command }) => command));
  const readmes = new Set([...templates.values()].map(({ readme }) => readme));
  return commands.filter((command) => !resolved.has(command) && !readmes.has(command.file));
}

/** The build is left to fill in even if the executable exists, because an old one must not pass for the source. */
function draftOptions(command: OwnerCommand, directory: string): Subject {
  const { args, variables } = command;
  return { kind: "bin", file: locateExecutable(command, directory), build: "", args, env: variables.env };
}

/** Returns the path from the project's folder, or nothing if only a shell can tell. */
function locateExecutable({ bin, file }: OwnerCommand, directory: string): string {
  const path = bin.replace(/^\$\{?HOME\}?\//, "~/").replace(OWN_FOLDER, "");
  if (/[$`]|\{\{/.test(path)) return "";
  if (path.startsWith("~") || isAbsolute(path)) return path;
  // A script runs in its own folder or in the project's, and a workflow in the project's.
  const beside = join(dirname(file), path);
  const isFromRoot =
    file.startsWith(".github/") ||
    (!existsSync(join(directory, beside)) && existsSync(join(directory, path)));
  return isFromRoot ? join(".", path) : beside;
}

/** Which of several programs solves which of several parts is left open too. */
function formatDraft({ ids, proposals }: Group): Draft {
  const parts = formatKey(ids);
  const isTie = proposals.length > 1;
  const key = isTie && ids.length > 1 ? "" : parts;
  const summary = isTie ? `these ${proposals.length} fit equally well` : proposals[0]?.reason;
  const request = key === "" ? "Fill in the parts of each" : "Keep one";
  return {
    heading: formatComment(`Draft for ${parts}: ${summary}.${isTie ? ` ${request}.` : ""}`),
    entries: proposals.map(({ options }) => formatComment(`${formatEntry(key, options)},`)),
  };
}

/** A line break in a file's name would end the comment. */
function formatComment(text: string): string {
  const toEscape = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return `// ${text.replace(/[\p{Cc}\u2028\u2029]/gu, toEscape)}`;
}
