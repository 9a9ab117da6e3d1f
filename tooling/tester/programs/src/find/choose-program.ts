/**
 * Chooses the program to test for `challenges`, `test`, `sweep` and `doctor`. In order of precedence:
 *
 * 1. `--bin` or `--module`;
 * 2. the entry in `glomers.json`. If that file exists, challenges skip steps 4 to 6;
 * 3. the program that the user last named for this part in this folder;
 * 4. the program named for another part of the challenge, unless this part has its own;
 * 5. a template's node, or else the node with the best evidence (see `rank-programs.ts`);
 * 6. a template's node for another workload, or else the only node in the folder.
 *
 * If two programs tie, or none qualifies, nothing is chosen.
 */
import { normalize } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Subject, splitShellWords } from "@gossip-glomers/engine";
import {
  type Build,
  formatBuild,
  type Launch,
  type ProgramOptions,
  withEnv,
} from "@gossip-glomers/host/build/launch";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { type ConfigEntry, findEntry, listGoalParts } from "./config/config.ts";
import { type Candidate, selectLaunch } from "./discovery/candidate.ts";
import type { FolderContents } from "./discovery/find-programs.ts";
import { type Goal, rateClaim, readClaim } from "./discovery/name-fit.ts";
import {
  compareScores,
  isNamedForGoal,
  isTemplateProgram,
  type ProgramEvidence,
  type RankedProgram,
  rankPrograms,
} from "./discovery/rank-programs.ts";
import type { Folder } from "./folder.ts";

/** The command-line options that specify which program to test. */
export interface ProgramFlags {
  /** The value of `--bin` or `--module`. */
  readonly named: Pick<Subject, "kind" | "file"> | null;
  readonly build: string | null;
  readonly env?: Subject["env"];
  /** The arguments after `--`. */
  readonly args: readonly string[];
}

export const NO_FLAGS: ProgramFlags = { named: null, build: null, args: [] };

/** A program as it was found, before its build. */
export interface ChosenProgram {
  /** The program to start. If it needs building, `subject.build` is the shell command. */
  readonly subject: Subject;
  /** How the user would specify this program on the command line or in `glomers.json`. */
  readonly entry: Subject;
  /** The build that we planned, if any. A user's `--build` appears only in `subject`. */
  readonly build: Build | null;
  readonly origin: "named" | "configured" | "remembered" | "guessed" | "solutions";
  /** The program's line number in `glomers.json`, if it is configured there. */
  readonly configLine?: number;
  /** Null unless the program was guessed. */
  readonly guess: Guess | null;
}

export interface Guess {
  readonly candidate: Candidate;
  /** Why we guessed this program. Null if we found no evidence for any program. */
  readonly evidence: ProgramEvidence | null;
  /** Whether `glomers new` generated this node. If so, the guess cannot be wrong. */
  readonly isTemplate: boolean;
}

export interface NoChoice {
  /** The best comes first. */
  readonly ranked: readonly RankedProgram[];
  /**
   * The plausible programs. We chose none of them, because they are tied or need the user's confirmation to
   * run.
   */
  readonly contenders: readonly RankedProgram[];
  /** Set if the user has not started this part yet. `contenders` is then empty. */
  readonly isUnattempted?: true;
  /** Why a workspace has no solution of this part. */
  readonly unsolvedReason?: string;
}

export function chooseProgram(flags: ProgramFlags, goal: Goal, folder: Folder): ChosenProgram | NoChoice {
  const config = flags.named === null ? folder.config : null;
  const ids = config === null ? [] : listGoalParts(goal).map(({ id }) => id);
  if (config === null || ids.length === 0) return chooseWithoutConfig(flags, goal, folder);
  // Prefer the workload's last part, whose program is the most capable.
  const entry = ids.map((id) => findEntry(config, id)).findLast((found) => found !== undefined);
  if (entry !== undefined) return chooseEntry(entry, flags, folder);
  const remembered = folder.remembered.find(({ row }) => ids.includes(row));
  if (remembered !== undefined) return chooseByOptions(remembered.subject, "remembered", flags, folder);
  return {
    // Search only if the caller goes on to offer the user a program.
    get ranked() {
      return rankPrograms(folder.contents, goal);
    },
    contenders: [],
  };
}

function chooseEntry({ options, line }: ConfigEntry, flags: ProgramFlags, folder: Folder): ChosenProgram {
  const { kind, file, args } = options;
  if (options.build === undefined)
    return { ...chooseByOptions(options, "configured", flags, folder), configLine: line };
  const launch = {
    options,
    start: { kind, file },
    build: { words: splitShellWords(options.build), folder: "." },
  };
  return { ...applyFlags(launch, args, flags), origin: "configured", configLine: line, guess: null };
}

export function chooseWithoutConfig(
  flags: ProgramFlags,
  goal: Goal,
  folder: Folder,
): ChosenProgram | NoChoice {
  if (flags.named !== null) return chooseByOptions({ ...flags.named, args: [] }, "named", flags, folder);
  const remembered = recallProgram(goal, folder);
  if (remembered !== null) return chooseByOptions(remembered, "remembered", flags, folder);
  return guessProgram(flags, goal, folder);
}

/** Chooses among the folder's own programs, as if none were named or remembered. */
export function guessProgram(flags: ProgramFlags, goal: Goal, folder: Folder): ChosenProgram | NoChoice {
  const ranked = rankPrograms(folder.contents, goal);
  const contenders = listContenders(ranked);
  const [best] = contenders;
  const isClear = contenders.length === 1 && best?.candidate.isNode === true && !best.isDoubtful;
  const { templates } = folder.contents;
  const winner = isClear ? best : findDefaultProgram(ranked, contenders, templates);
  if (winner === undefined || mayBeUntrusted(winner.candidate, folder.contents))
    return { ranked, contenders };
  const { candidate, args, evidence } = winner;
  const guess = { candidate, evidence, isTemplate: templates.has(candidate.entry) };
  return { ...applyFlags(selectLaunch(candidate, flags.build), args, flags), origin: "guessed", guess };
}

/**
 * Whether the program is in a subfolder of a home directory, where it may be a download or someone else's
 * project.
 */
function mayBeUntrusted({ entry }: Candidate, { isProject, templates }: FolderContents): boolean {
  return !isProject && entry.includes("/") && templates.get(entry)?.folder !== ".";
}

/** Lists the programs that tie for first place, among those with any evidence. */
function listContenders(ranked: readonly RankedProgram[]): readonly RankedProgram[] {
  const supported = ranked.filter(
    ({ candidate, evidence }) => evidence !== null && (candidate.isNode || evidence.kind === "command"),
  );
  const [best] = supported;
  if (best === undefined) return [];
  const tied = supported.filter((program) => compareScores(program, best) === 0);
  if (best.evidence?.kind !== "name alone") return tied;
  // The top program matches by name only, so it could be just a helper tool. Also include the highest-ranked
  // program that has other evidence.
  const handler = supported.find(({ evidence }) => evidence?.kind !== "name alone");
  return handler === undefined ? tied : [...new Set([handler, ...tied])];
}

/**
 * Picks a program when there are no contenders. Tries the folder's template node, then the previous part's
 * program, then the folder's only node. Skips that last option if the node's name suggests another part or
 * challenge, because the node would fail this test.
 */
function findDefaultProgram(
  ranked: readonly RankedProgram[],
  contenders: readonly RankedProgram[],
  templates: FolderContents["templates"],
): RankedProgram | undefined {
  if (contenders.length > 0) return undefined;
  const templateNode = ranked.find(({ candidate }) => templates.get(candidate.entry)?.folder === ".");
  if (templateNode !== undefined) return templateNode;
  const [latest, ...tied] = ranked.filter(
    ({ score }) => score.isLatest && score.isNode && score.handlesWorkload,
  );
  if (latest !== undefined && tied.length === 0) return { ...latest, evidence: { kind: "earlier part" } };
  const nodes = ranked.filter(
    ({ candidate }) => candidate.isNode && (candidate.canReply || candidate.workloads.length > 0),
  );
  // Fall back to template file names, because a half-edited template may not look like a node.
  const programs = nodes.length > 0 ? nodes : ranked.filter(({ candidate }) => isTemplateProgram(candidate));
  const [only] = programs;
  const isOutranked = ranked.some(isNamedForGoal);
  return programs.length === 1 && only?.fit === "unknown" && !isOutranked ? only : undefined;
}

/**
 * Returns the remembered program for this part. Falls back to another part's remembered program, because
 * users usually extend one program from part to part. Skips the fallback if the folder contains a separate
 * program for this part.
 */
function recallProgram(goal: Goal, folder: Folder): Subject | null {
  const programs = folder.remembered.filter(({ workload }) => workload === goal.workload);
  const exact = programs.find(({ row }) => row === goal.part);
  if (exact !== undefined) return exact.subject;
  const carried = programs.find(({ subject }) => !claimsAnotherPart(subject, goal))?.subject;
  if (carried === undefined || goal.part === null) return carried ?? null;
  const partPrograms = listContenders(rankPrograms(folder.contents, goal)).filter(
    ({ isForThisPart }) => isForThisPart,
  );
  const paths = [carried.file, ...listPaths(carried)].map(normalize);
  const isCarriedForPart = partPrograms.some(
    ({ candidate: { entry, launch, fallback } }) =>
      [launch, fallback ?? launch].some(({ start }) => paths.includes(start.file)) ||
      paths.some((path) => isWithin(entry, path)),
  );
  return partPrograms.length === 0 || isCarriedForPart ? carried : null;
}

function claimsAnotherPart(subject: Subject, goal: Goal): boolean {
  return listPaths(subject).some((path) => rateClaim(readClaim(path), goal) === "another part");
}

/** Lists a command line's words except flags, so that the `-c` in `sh -c` is not read as part c. */
function listPaths({ file }: Subject): readonly string[] {
  const words = splitShellWords(file).flatMap((word) => word.split(" "));
  return words.filter((word) => !word.startsWith("-"));
}

function chooseByOptions(
  options: Subject,
  origin: ChosenProgram["origin"],
  flags: ProgramFlags,
  folder: Folder,
): ChosenProgram {
  const { args, env, ...program } = options;
  const direct = { options: program, start: { kind: program.kind, file: program.file }, build: null };
  const launch = findLaunch(program, folder) ?? direct;
  return { ...applyFlags(withEnv(launch, env), args, flags), origin, guess: null };
}

/** Finds how to build and start a program that is named by its source, as in `--bin src/bin/echo.rs`. */
function findLaunch(options: ProgramOptions, folder: Folder): Launch | undefined {
  // Discovery can have planned only a `make` command, or the build of a source that cannot be started directly.
  const mayBePlanned =
    options.build?.startsWith("make") ?? (isSource(options.file) && !folder.isProgram(options.file));
  if (options.kind === "module" || !mayBePlanned) return undefined;
  const wanted = { ...options, file: folder.toRelativePath(options.file) };
  const findAmong = (candidates: readonly Candidate[]): Launch | undefined =>
    candidates
      .flatMap(({ launch, fallback }) => [launch, fallback ?? launch])
      .find((launch) => isDeepStrictEqual(launch.options, wanted));
  // Java is the exception, because its class path includes jars from anywhere in the project.
  const isLocal = !wanted.file.endsWith(".java") && folder.isSlowToSearch;
  const nearby = isLocal ? findAmong(folder.findProgramsNear(wanted.file)) : undefined;
  return nearby ?? findAmong(folder.contents.candidates);
}

/**
 * Applies `--build`, `--env` and the arguments after `--`, even to a program that was not named with a flag.
 */
export function applyFlags(
  launch: Launch,
  defaultArgs: readonly string[],
  flags: ProgramFlags,
): Pick<ChosenProgram, "subject" | "entry" | "build"> {
  const args = flags.args.length > 0 ? flags.args : defaultArgs;
  const env = { ...launch.options.env, ...flags.env };
  const settings = { args, ...(Object.keys(env).length > 0 && { env }) };
  if (flags.build !== null) {
    const subject = { ...launch.start, ...settings, build: flags.build };
    return { subject, entry: subject, build: null };
  }
  const build = launch.build === null ? launch.options.build : formatBuild(launch.build);
  const subject = { ...launch.start, ...settings, ...(build !== undefined && { build }) };
  return { subject, entry: { ...launch.options, ...settings }, build: launch.build };
}
