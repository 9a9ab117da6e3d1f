/**
 * Ranks programs by the evidence that they solve a part. Each kind outweighs all later kinds:
 *
 * 1. a user's command runs the program with this part's options;
 * 2. its name claims this part, or else this challenge;
 * 3. a user's command runs it on another part of this challenge;
 * 4. its code handles the challenge's messages.
 *
 * In a `glomers new` project, only the first kind can override the template's node.
 */

import { withEnv } from "@gossip-glomers/host/build/launch";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { LANGUAGES, languageNames } from "../../templates.ts";
import { type Candidate, forChallenge } from "./candidate.ts";
import { canDetectWorkload } from "./code-traits.ts";
import type { CommandTarget } from "./command-targets.ts";
import type { FolderContents } from "./find-programs.ts";
import { isForGoal, type MaelstromCommand, narrowLetters } from "./maelstrom-commands.ts";
import {
  type Claim,
  type Fit,
  type Goal,
  getPartLetter,
  namesWorkload,
  rateClaim,
  readClaim,
} from "./name-fit.ts";

export type ProgramEvidence =
  | { readonly kind: "command"; readonly command: MaelstromCommand }
  /** `rival` is another program that seems meant for this part, judging by its name or a user's command. */
  | { readonly kind: "template"; readonly rival: string | null }
  /**
   * `name alone` means that the name matches, but the code mentions none of the part's messages. Such a
   * program runs only if the user asks for that part.
   */
  | { readonly kind: "name" | "name alone" | "messages" }
  /**
   * A fallback to the closest earlier part's program, used when no program's name matches this part. The
   * fallback runs only if the user requests this part, or has a task for it such as `test-3e`.
   */
  | { readonly kind: "earlier part" };

export interface RankedProgram {
  readonly candidate: Candidate;
  /** The program's arguments in the user's command. */
  readonly args: readonly string[];
  readonly fit: Fit;
  /**
   * The strongest evidence that this program solves the part. Null if there is none, or if the program's name
   * suggests otherwise.
   */
  readonly evidence: ProgramEvidence | null;
  /**
   * Whether a user's command or the program's name refers to this specific part, not just to the challenge.
   */
  readonly isForThisPart: boolean;
  /**
   * Whether the program may solve only the challenge's first part. For example, if a folder contains `kafka`
   * and `kafka-5b`, then `kafka` may be for 5a rather than 5c.
   */
  readonly isDoubtful: boolean;
  /** The part letters that the program's name and the user's commands assign to it. */
  readonly letters: string;
  readonly score: Score;
}

/** Programs are compared by the first criterion in which they differ. Higher is better. */
const CRITERIA = [
  "isSupportedNode",
  "hasPartCommand",
  "commandPrecision",
  "nameFit",
  "namePrecision",
  "hasCommand",
  // The program solves the latest part that the user has reached, which precedes the goal.
  "isLatest",
  "handlesWorkload",
  "entryHandlesWorkload",
  "isTemplate",
  "isNode",
  "shallowness",
] as const;

type Score = { readonly [criterion in (typeof CRITERIA)[number]]: number | boolean };

const FIT_SCORES: { readonly [fit in Fit]: number } = {
  "this part": 4,
  "this challenge": 3,
  unknown: 2,
  "another part": 1,
  "another challenge": 0,
};

/**
 * Maps a challenge's workload to another Maelstrom workload that uses the same message types with a different
 * meaning.
 */
const LOOKALIKES: ReadonlyMap<string, string> = new Map([
  ["g-counter", "g-set"],
  ["txn-rw-register", "txn-list-append"],
]);

/**
 * Returns all programs, best first. A program appears once for each set of arguments in the user's commands.
 */
export function rankPrograms(contents: FolderContents, goal: Goal): readonly RankedProgram[] {
  const projects = listTemplateProjects(contents, goal);
  const ranked =
    projects.length === 0
      ? weighEvidence(contents.candidates, contents.targets, goal)
      : rankAmongTemplates(contents, projects, goal);
  if (goal.part === null) return ranked;
  return ranked.map((program) => ({ ...program, candidate: forChallenge(program.candidate) }));
}

/** A project from `glomers new` whose node serves the goal's workload. */
interface TemplateProject {
  readonly folder: string;
  readonly node: Candidate;
}

/**
 * Ranks programs when there are `glomers new` projects. Only each project's generated node is considered,
 * unless a user's command runs another program on this part.
 */
function rankAmongTemplates(
  contents: FolderContents,
  projects: readonly TemplateProject[],
  goal: Goal,
): readonly RankedProgram[] {
  const rootProject = projects.find(({ folder }) => folder === ".");
  const visible = rootProject === undefined ? omitHidden(contents, projects) : [rootProject.node];
  // Rank even a single node, to pick up arguments from the user's command.
  const ranked = weighEvidence(visible, contents.targets, goal);
  const [best, ...others] = ranked;
  if (best === undefined) return ranked;

  const templateNodes = projects.map(({ node }) => node);
  const commanded = rankCommandedNodes(contents, templateNodes, goal);
  const commandedEntry = commanded[0]?.candidate.entry;
  if (!hasEntry(templateNodes, best.candidate.entry)) {
    // The best program is not a template node. Keep the ranking, unless the user's command runs a node that
    // we excluded.
    const isCommandedHidden = commandedEntry !== undefined && !hasEntry(visible, commandedEntry);
    return isCommandedHidden ? commanded : ranked;
  }
  if (commandedEntry !== undefined && commandedEntry !== best.candidate.entry) return commanded;

  // Report any excluded program that seems meant for this part. The user might otherwise assume that we
  // tested that program.
  const hidden = contents.candidates.filter((candidate) => candidate.isNode && !visible.includes(candidate));
  const rival = weighEvidence(hidden, contents.targets, goal).find(({ isForThisPart }) => isForThisPart);
  const evidence: ProgramEvidence = { kind: "template", rival: rival?.candidate.entry ?? null };
  if (rootProject !== undefined) return [{ ...best, evidence }];
  return rival === undefined || best.evidence === null ? ranked : [{ ...best, evidence }, ...others];
}

function hasEntry(candidates: readonly Candidate[], entry: string): boolean {
  return candidates.some((candidate) => candidate.entry === entry);
}

/** Omits the programs inside a template project, except for its generated node. */
function omitHidden(
  { candidates, templates }: FolderContents,
  projects: readonly TemplateProject[],
): readonly Candidate[] {
  const isInProject = (entry: string): boolean => projects.some(({ folder }) => isWithin(entry, folder));
  return candidates.filter(({ entry }) => templates.has(entry) || !isInProject(entry));
}

/**
 * Ranks only nodes that appear in a user's command for this exact part. No other node can override a
 * template's node.
 */
function rankCommandedNodes(
  { targets, templates }: FolderContents,
  templateNodes: readonly Candidate[],
  goal: Goal,
): readonly RankedProgram[] {
  const isUsersActiveCommand = ({ command, candidate }: CommandTarget): boolean =>
    !command.isComment && command.file !== templates.get(candidate.entry)?.readme;
  const commanded = targets
    .filter(({ command, candidate }) => isForGoal(command, goal) && candidate.isNode && candidate.canReply)
    .filter(isUsersActiveCommand)
    .filter((target) => !mayMeanTemplateNode(target, targets, templateNodes));
  const nodes = new Set(commanded.map(({ candidate }) => candidate));
  return weighEvidence([...nodes], commanded, goal).filter(({ score }) => score.hasPartCommand);
}

/** Whether the user may have meant a template's node, although the command matches another program. */
function mayMeanTemplateNode(
  { command, candidate }: CommandTarget,
  targets: readonly CommandTarget[],
  templateNodes: readonly Candidate[],
): boolean {
  if (templateNodes.includes(candidate)) return false;
  // `--bin node.mjs` matches both the template's node and a copy such as `3c/node.mjs`.
  const programs = targets.filter((target) => target.command === command).map((target) => target.candidate);
  if (programs.some((program) => templateNodes.includes(program))) return true;
  // We do not recognise a half-written template as a node. The user's command may then match a copy of the
  // template by mistake.
  const isHalfWritten = templateNodes.some(({ isNode }) => !isNode);
  return isHalfWritten && !command.bin.endsWith(candidate.entry);
}

/**
 * Lists the template projects for a workload. If a node's code and title suggest different workloads, the
 * code wins, because the user may have rewritten it.
 */
function listTemplateProjects({ candidates, templates }: FolderContents, { workload }: Goal) {
  const projects: TemplateProject[] = [];
  for (const node of candidates) {
    const template = templates.get(node.entry);
    if (template === undefined) continue;
    const isShownByCode = node.workloads.length > 0 && canDetectWorkload(workload);
    const workloads = isShownByCode ? node.workloads : [template.workload];
    if (workloads.includes(workload)) projects.push({ folder: template.folder, node });
  }
  return projects;
}

/** Scores the candidates by `CRITERIA`, and sorts them best first. */
function weighEvidence(
  candidates: readonly Candidate[],
  targets: FolderContents["targets"],
  goal: Goal,
): readonly RankedProgram[] {
  const hasNamedProgram = candidates.some(
    (candidate) => candidate.isNode && rateCandidate(candidate, goal) === "this part",
  );
  const liveTargets = omitOutdatedComments(targets, candidates, goal);
  const ranked = candidates.flatMap((candidate) => {
    const fit = rateCandidate(candidate, goal);
    // Ignore commands that look copied from another part. For example, the script for 3c still runs a program
    // named `3b`, although a program named `3c` exists.
    if (fit === "another part" && hasNamedProgram) return [rankProgram(candidate, fit, [], goal)];
    const ownCommands = liveTargets
      .filter((target) => target.candidate.entry === candidate.entry)
      .map(({ command }) => command);
    const commands = ownCommands.filter(({ workload }) => workload === goal.workload);
    const servesLookalike = ownCommands.some(({ workload }) => workload === LOOKALIKES.get(goal.workload));
    if (servesLookalike && fit === "unknown" && commands.length === 0)
      return [rankProgram(candidate, "another challenge", [], goal)];
    return groupBySettings(commands, goal).map((group) => rankProgram(candidate, fit, group, goal));
  });
  const hasEarlierPartProgram = candidates.some(
    (candidate) => candidate.isNode && claimsEarlierPart(candidate, goal),
  );
  const precedingLetter = findFinalLetterBefore(ranked, goal);
  return ranked
    .map((program) => ({
      ...program,
      // Prefer the previous part's program as the starting point for a new part.
      score: {
        ...program.score,
        isLatest: precedingLetter !== null && program.letters.includes(precedingLetter),
      },
      isDoubtful: hasEarlierPartProgram && !program.isForThisPart && !isTemplateProgram(program.candidate),
    }))
    .sort((a, b) => compareScores(b, a));
}

/**
 * Drops outdated commented-out commands. Such a command is outdated if an active command covers the same
 * parts. It is also outdated if another node's name fits the goal at least as well as its target's name.
 */
function omitOutdatedComments(
  targets: FolderContents["targets"],
  candidates: readonly Candidate[],
  goal: Goal,
): FolderContents["targets"] {
  const scoreName = (candidate: Candidate): number => FIT_SCORES[rateCandidate(candidate, goal)];
  const named = candidates.filter(
    (candidate) => candidate.isNode && scoreName(candidate) > FIT_SCORES.unknown,
  );
  const live = targets.map(({ command }) => command).filter(({ isComment }) => !isComment);
  return targets.filter(({ command, candidate }) => {
    if (!command.isComment) return true;
    const isReplaced = live.some(
      ({ workload, letters }) => workload === command.workload && letters === command.letters,
    );
    return (
      !isReplaced && !named.some((other) => other !== candidate && scoreName(other) >= scoreName(candidate))
    );
  });
}

/**
 * Finds the highest part letter (such as the `c` of 3c) in the user's commands and file names. Returns that
 * letter if it precedes the goal's letter, and otherwise null.
 */
export function findFinalLetterBefore(
  ranked: readonly Pick<RankedProgram, "letters">[],
  goal: Goal,
): string | null {
  const final = ranked
    .flatMap(({ letters }) => [...letters])
    .sort()
    .at(-1);
  return final !== undefined && final < (getPartLetter(goal.part) ?? "") ? final : null;
}

function claimsEarlierPart(candidate: Candidate, goal: Goal): boolean {
  const claim = readCandidateClaim(candidate);
  // Ignore programs named after part `a`, because they cause no ambiguity. If a folder contains
  // `kafka-single-node` and `kafka`, then `kafka` must solve the multi-node parts.
  const lastLetter = claim?.letters.at(-1) ?? "a";
  return (
    claim?.workload === goal.workload && lastLetter > "a" && lastLetter < (getPartLetter(goal.part) ?? "")
  );
}

export function compareScores({ score }: RankedProgram, { score: other }: RankedProgram): number {
  const differences = CRITERIA.map((criterion) => Number(score[criterion]) - Number(other[criterion]));
  return differences.find((difference) => difference !== 0) ?? 0;
}

export function isNamedForGoal({ fit }: Pick<RankedProgram, "fit">): boolean {
  return fit === "this part" || fit === "this challenge";
}

/** Whether the program starts in a file that `glomers new` writes, such as `main.go` or `node.py`. */
export function isTemplateProgram({ entry }: Candidate): boolean {
  return languageNames.some((name) => LANGUAGES[name].source === entry);
}

/** Cached, because every part ranks every candidate. */
const claimsByCandidate = new WeakMap<Candidate, Claim | null>();

function readCandidateClaim(candidate: Candidate): Claim | null {
  const known = claimsByCandidate.get(candidate);
  if (known !== undefined) return known;
  const { entry, workloads, binaryNames } = candidate;
  const assumedWorkload = workloads.length === 1 ? workloads[0] : undefined;
  // Use binary names as evidence only for Cargo, where each program has its own name. Go just names a root
  // package's binary after the checkout folder.
  const declaredNames = entry.endsWith(".rs") && !entry.endsWith("src/main.rs") ? binaryNames : [];
  const claims = [entry, ...declaredNames].map((name) => readClaim(name, assumedWorkload));
  const claim = claims.find((found) => found !== null) ?? null;
  claimsByCandidate.set(candidate, claim);
  return claim;
}

function rateCandidate(candidate: Candidate, goal: Goal): Fit {
  const claim = readCandidateClaim(candidate);
  if (claim === null && namesWorkload(candidate.entry, goal.workload)) return "this challenge";
  return rateClaim(claim, goal);
}

/**
 * Groups commands that run the program with the same settings. Always returns at least one group, which may
 * be empty.
 */
function groupBySettings(
  commands: readonly MaelstromCommand[],
  goal: Goal,
): readonly (readonly MaelstromCommand[])[] {
  const letter = getPartLetter(goal.part);
  // Compare environment variables only if the command fits several parts, such as 3d and 3e. Always comparing
  // them would prompt the user over an irrelevant variable such as DEBUG.
  function toKey({ args, letters, variables }: MaelstromCommand): string {
    const isShared = letter !== null && letters.length > 1 && letters.includes(letter);
    return JSON.stringify([args, isShared ? variables.env : {}]);
  }
  const keys = new Set(commands.map(toKey));
  if (keys.size === 0) return [[]];
  return [...keys].map((key) => commands.filter((command) => toKey(command) === key));
}

function rankProgram(
  candidate: Candidate,
  fit: Fit,
  commands: readonly MaelstromCommand[],
  goal: Goal,
): Omit<RankedProgram, "isDoubtful"> {
  const claim = readCandidateClaim(candidate);
  const letter = getPartLetter(goal.part) ?? "";
  const narrowed = commands
    .map((command) => ({ ...command, letters: narrowLetters(command.letters, claim) }))
    .sort((a, b) => a.letters.length - b.letters.length);
  const partCommand = narrowed.find(({ letters }) => letters.includes(letter));
  const namedLetters = candidate.isNode && claim?.workload === goal.workload ? claim.letters : "";
  const handles = candidate.workloads.includes(goal.workload);
  const isTemplate = isTemplateProgram(candidate) && handles;
  const evidence = selectEvidence(partCommand, commands.at(-1), fit, candidate, goal);
  return {
    candidate: applyVariables(candidate, partCommand ?? commands.at(-1)),
    args: commands[0]?.args ?? [],
    fit,
    evidence,
    isForThisPart: partCommand !== undefined || fit === "this part",
    letters: namedLetters + narrowed.map(({ letters }) => letters).join(""),
    score: {
      isSupportedNode: candidate.isNode && evidence !== null,
      hasPartCommand: partCommand !== undefined,
      // A command for 3e alone beats one that could be for 3d or 3e.
      commandPrecision: letter === "" ? 0 : -(partCommand?.letters.length ?? 0),
      nameFit: FIT_SCORES[isTemplate && fit === "unknown" ? "this challenge" : fit],
      // Prefer specific names. `efficient-2` means 3e, while `efficient` may also mean 3d.
      namePrecision: fit === "this part" ? -(claim?.letters.length ?? 0) : 0,
      hasCommand: commands.length > 0,
      isLatest: false,
      handlesWorkload: handles,
      entryHandlesWorkload: candidate.entryWorkloads.includes(goal.workload),
      isTemplate,
      isNode: candidate.isNode,
      // Prefer `counter` to a variant such as `counter/first-try`.
      shallowness: -candidate.entry.split("/").length,
    },
  };
}

function applyVariables(candidate: Candidate, command: MaelstromCommand | undefined): Candidate {
  const env = command?.variables.env ?? {};
  if (Object.keys(env).length === 0) return candidate;
  const { launch, fallback } = candidate;
  return { ...candidate, launch: withEnv(launch, env), fallback: fallback && withEnv(fallback, env) };
}

function selectEvidence(
  partCommand: MaelstromCommand | undefined,
  command: MaelstromCommand | undefined,
  fit: Fit,
  candidate: Candidate,
  { workload }: Goal,
): ProgramEvidence | null {
  const handles = candidate.workloads.includes(workload);
  if (partCommand !== undefined) return { kind: "command", command: partCommand };
  if (isNamedForGoal({ fit })) {
    if (handles || command !== undefined || !canDetectWorkload(workload)) return { kind: "name" };
    if (!candidate.canReply) return null;
    return { kind: candidate.mentionedWorkloads.includes(workload) ? "name" : "name alone" };
  }
  if (fit === "another part") return null;
  if (command !== undefined) return { kind: "command", command };
  return fit === "unknown" && handles ? { kind: "messages" } : null;
}
