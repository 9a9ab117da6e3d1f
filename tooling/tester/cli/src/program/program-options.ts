/** Reads the options that name a program, for commands that can also auto-detect it. */
import {
  clusterOptions,
  OptionError,
  type OptionReader,
  readSubject,
  toSubjectArguments,
  withoutOptions,
} from "@gossip-glomers/engine";
import { rejectFailedSearchOnWindows } from "@gossip-glomers/host/build/command-line";
import {
  type ChosenProgram,
  chooseProgram,
  type ProgramFlags,
} from "@gossip-glomers/programs/find/choose-program";
import { listGoalParts } from "@gossip-glomers/programs/find/config/config";
import { Folder } from "@gossip-glomers/programs/find/folder";
import type { CommandLine } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { createNoChoiceError, introduceEntries, pickProgram, suggestEntry } from "./ask-for-program.ts";

const { group: _group, ...ungroupedEnv } = clusterOptions.env;

/** `--env` without its help group, for commands that have no "Options added by glomers" section. */
export const envOption: typeof clusterOptions.env = ungroupedEnv;

/** @throws {OptionError} if both `--bin` and `--module` are given */
export function readProgramFlags(reader: OptionReader, args: readonly string[]): ProgramFlags {
  const isNamed = [clusterOptions.bin, clusterOptions.module].some(
    (option) => option.read(reader, {}) !== null,
  );
  const subject = isNamed ? readSubject(reader, args) : null;
  return {
    named: subject && { kind: subject.kind, file: subject.file },
    build: clusterOptions.build.read(reader, {}),
    env: Object.fromEntries(clusterOptions.env.read(reader, {})),
    args,
  };
}

/** @throws {OptionError} with the candidates, if it is not clear which program is meant */
export async function requireProgram(
  flags: ProgramFlags,
  workload: string,
  line: CommandLine,
): Promise<ChosenProgram> {
  const folder = new Folder(line);
  const goal = { workload, part: null };
  const choice = chooseProgram(flags, goal, folder);
  if ("subject" in choice) return choice;
  const picked = await pickProgram(`Which program is tested with ${workload}?`, choice, flags, line);
  if (picked !== null) return picked;
  rejectFailedSearchOnWindows("your program");
  const error = createNoChoiceError(
    [
      "Expected a --bin PATH_TO_BINARY to test (or a --module to test in virtual time).",
      ...folder.listSearchNotes(),
    ].join("\n"),
    choice,
    line,
  );
  const [part] = listGoalParts(goal);
  if (folder.config === null || part === undefined) throw error;
  throw new OptionError([error.message, introduceEntries(true), suggestEntry(part.id, choice)].join("\n"));
}

/** Adds the chosen program to the command line, so that the printed rerun command tests the same program. */
export function nameProgram({ entry }: ChosenProgram, context: Context): Context {
  if (context.argv.some((word) => /^--(bin|module)(=|$)/.test(word))) return context;
  const argv = [
    ...withoutOptions(context.argv, [clusterOptions.build, clusterOptions.env]),
    ...toSubjectArguments(entry),
  ];
  return { ...context, argv, programArgs: entry.args };
}
