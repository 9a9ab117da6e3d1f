/**
 * Handles a *false start*: an auto-detected program that does not start as a node. We may have guessed the
 * wrong program, so we print advice instead of a failure report.
 */
import { dirname, join, normalize } from "node:path";
import { isInvalidReplyTo } from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";
import { withEnv } from "@gossip-glomers/host/build/launch";
import {
  applyFlags,
  type ChosenProgram,
  type Guess,
  NO_FLAGS,
} from "@gossip-glomers/programs/find/choose-program";
import { CONFIG_FILE } from "@gossip-glomers/programs/find/config/config";
import type { Goal } from "@gossip-glomers/programs/find/discovery/name-fit";
import { rankPrograms } from "@gossip-glomers/programs/find/discovery/rank-programs";
import { Folder } from "@gossip-glomers/programs/find/folder";
import type { Context } from "../terminal/context.ts";
import { type Command, formatCommand, listProgramCommands } from "./ask-for-program.ts";

/**
 * Why the program did not start as a node. The first two failures may be caused by running in virtual time.
 */
export type FalseStart =
  "needs real time" | "exited before init" | "did not answer init" | "invalid reply to init";

export function detectFalseStart(outcome: RunOutcome): FalseStart | null {
  if (outcome.kind !== "crashed") return null;
  if (outcome.realTimeNeed !== undefined) return "needs real time";
  // A program that sends `init_ok` is a node, so any other mistake is a real failure.
  const isNode = outcome.events.some(
    (event) => event.kind === "send" && Object(event.body).type === "init_ok",
  );
  if (outcome.hasSetupFailed !== true || isNode) return null;
  if (outcome.events.some((event) => "fault" in event && isInvalidReplyTo("init", event.fault)))
    return "invalid reply to init";
  const hasExited = outcome.events.some((event) => "fault" in event && event.fault.fault === "exited");
  return hasExited ? "exited before init" : "did not answer init";
}

/**
 * Whether we are sure that the program is a node. We are sure if it comes from a template, or if the user's
 * Maelstrom command names its exact path. Inferring the source file from a path like `~/go/bin/echo` is not
 * enough.
 */
export function isKnownNode({ isTemplate, evidence, candidate }: Guess): boolean {
  if (isTemplate) return true;
  if (evidence?.kind !== "command" || evidence.command.isComment) return false;
  const { file, bin } = evidence.command;
  return [join(dirname(file), bin), normalize(bin)].includes(candidate.entry);
}

/** Switches a guessed program between virtual and real time. Returns null if it supports only one of them. */
export function findFallback(program: ChosenProgram): ChosenProgram | null {
  const { guess, subject, build } = program;
  const fallback = guess?.candidate.fallback ?? null;
  const hasOwnBuild = subject.build !== undefined && build === null;
  if (fallback === null || fallback.start.kind === subject.kind || hasOwnBuild) return null;
  return { ...program, ...applyFlags(withEnv(fallback, subject.env), subject.args, NO_FLAGS) };
}

/**
 * Returns the advice to print after a program fails to build, start or initialise. Indented lines are
 * commands.
 *
 * @param command - the command that reruns the test, minus the options that select a program
 */
export function adviseOnFalseStart(
  program: ChosenProgram,
  falseStart: FalseStart | null,
  goal: Goal,
  command: Command,
  context: Pick<Context, "directory" | "env">,
): readonly string[] {
  const { guess, configLine } = program;
  if (configLine !== undefined && falseStart === "needs real time") {
    return [
      `To run it as a process, replace "module" in ${CONFIG_FILE}:${configLine} with "bin", and its command.`,
    ];
  }
  if (guess === null) return [];
  const { entry, readsArguments } = guess.candidate;
  if (falseStart === "exited before init" && readsArguments && program.entry.args.length === 0) {
    return [
      `${entry} reads command-line arguments, but none were given. Pass them after --:`,
      `  ${formatCommand({ ...program.entry, args: ["ARGUMENTS"] }, command)}`,
    ];
  }
  const fallback = falseStart === "needs real time" ? findFallback(program) : null;
  if (fallback !== null) {
    const argv = command.argv.filter((word) => word !== "--virtual");
    return ["This runs it as a process:", `  ${formatCommand(fallback.entry, { ...command, argv })}`];
  }
  if (isKnownNode(guess) || falseStart === "invalid reply to init") return [];

  const ranked = rankPrograms(new Folder(context).contents, goal).filter(
    ({ candidate, fit }) =>
      candidate.isNode && candidate.entry !== entry && fit !== "another challenge" && fit !== "another part",
  );
  const commands = listProgramCommands({ ranked, contenders: [] }, command);
  const caveat = `${entry} was only a guess. If it is not your node`;
  return commands.length === 0
    ? [`${caveat}, specify the node with --bin or --module.`]
    : [`${caveat}:`, ...commands];
}
