/**
 * Weighs the evidence that a program solves a part. Each kind outweighs all that follow it:
 *
 * 1. a command of the owner's runs it with the options of this part;
 * 2. its name claims this part, or else this challenge;
 * 3. a command of the owner's runs it on another part of this challenge;
 * 4. its code handles the challenge's messages.
 *
 * In a project from `glomers new`, only the first displaces its node.
 */
import { LANGUAGES } from "../../../new/project.ts";
import { languageNames } from "../../../new/template-names.ts";
import { isWithin } from "../../files/project-files.ts";
import { type Candidate, forChallenge, withEnv } from "./candidate.ts";
import { hasWorkloadSigns } from "./code-signs.ts";
import type { CommandTarget } from "./command-targets.ts";
import type { FolderContents } from "./find-programs.ts";
import { type Fit, type Goal, getPartLetter, namesWorkload, rateClaim, readClaim } from "./name-fit.ts";
import { isForGoal, narrowLetters, type OwnerCommand } from "./owner-commands.ts";

export type Evidence =
  | { readonly kind: "command"; readonly command: OwnerCommand }
  /** `rival` is another program that a name or a command gives to this part. */
  | { readonly kind: "template"; readonly rival: string | null }
  /** With `name alone`, the code shows none of the part's messages. It runs only if the user asks for that part. */
  | { readonly kind: "name" | "name alone" | "messages" }
  /** The names stop before this part, at this program. It runs only if the user or a rule asks for the part. */
  | { readonly kind: "earlier part" };

export interface RankedProgram {
  readonly candidate: Candidate;
  /** The arguments that the owner's command gives it. */
  readonly args: readonly string[];
  readonly fit: Fit;
  /** The strongest evidence. Null if there is none, or if the name speaks against it. */
  readonly evidence: Evidence | null;
  /** Whether a command or the name singles out this part, as opposed to the whole challenge. */
  readonly isForThisPart: boolean;
  /** Whether it may be meant for the first part only, as `kafka` beside `kafka-5b` may not be meant for 5c. */
  readonly isDoubtful: boolean;
  /** The letters of the parts that its name and the owner's commands give it. */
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

/** Maelstrom's workloads that use a challenge's types of message, with another meaning. */
const LOOKALIKES: ReadonlyMap<string, string> = new Map([
  ["g-counter", "g-set"],
  ["txn-rw-register", "txn-list-append"],
]);

/** Returns every program, the best first. One that the owner runs with different arguments has an entry for each. */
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

/** A project's node hides the other programs in its folder, unless the owner's command runs one on this part. */
function rankAmongTemplates(
  contents: FolderContents,
  projects: readonly TemplateProject[],
  goal: Goal,
): readonly RankedProgram[] {
  const rootProject = projects.find(({ folder }) => folder === ".");
  const visible = rootProject === undefined ? omitHidden(contents, projects) : [rootProject.node];
  // Even a single node is weighed, because the owner's command may give it arguments.
  const ranked = weighEvidence(visible, contents.targets, goal);
  const [best, ...others] = ranked;
  if (best === undefined) return ranked;

  const templateNodes = projects.map(({ node }) => node);
  const commanded = rankCommandedNodes(contents, templateNodes, goal);
  const commandedEntry = commanded[0]?.candidate.entry;
  if (!hasEntry(templateNodes, best.candidate.entry)) {
    // No template's node has won, so the ranking stands, unless it has not seen the commanded node.
    const isCommandedHidden = commandedEntry !== undefined && !hasEntry(visible, commandedEntry);
    return isCommandedHidden ? commanded : ranked;
  }
  if (commandedEntry !== undefined && commandedEntry !== best.candidate.entry) return commanded;

  // The owner may mean a program that is named for the part, and must not take the node's pass for its pass.
  const hidden = contents.candidates.filter((candidate) => candidate.isNode && !visible.includes(candidate));
  const rival = weighEvidence(hidden, contents.targets, goal).find(({ isForThisPart }) => isForThisPart);
  const evidence: Evidence = { kind: "template", rival: rival?.candidate.entry ?? null };
  if (rootProject !== undefined) return [{ ...best, evidence }];
  return rival === undefined || best.evidence === null ? ranked : [{ ...best, evidence }, ...others];
}

function hasEntry(candidates: readonly Candidate[], entry: string): boolean {
  return candidates.some((candidate) => candidate.entry === entry);
}

function omitHidden(
  { candidates, templates }: FolderContents,
  projects: readonly TemplateProject[],
): readonly Candidate[] {
  const isInProject = (entry: string): boolean => projects.some(({ folder }) => isWithin(entry, folder));
  return candidates.filter(({ entry }) => templates.has(entry) || !isInProject(entry));
}

/** Ranks the nodes that the owner's own commands run on this very part. Only they displace a template's node. */
function rankCommandedNodes(
  { targets, templates }: FolderContents,
  templateNodes: readonly Candidate[],
  goal: Goal,
): readonly RankedProgram[] {
  const isOwnersWord = ({ command, candidate }: CommandTarget): boolean =>
    !command.isComment && command.file !== templates.get(candidate.entry)?.readme;
  const commanded = targets
    .filter(({ command, candidate }) => isForGoal(command, goal) && candidate.isNode && candidate.canReply)
    .filter(isOwnersWord)
    .filter((target) => !mayMeanTemplateNode(target, targets, templateNodes));
  const nodes = new Set(commanded.map(({ candidate }) => candidate));
  return weighEvidence([...nodes], commanded, goal).filter(({ score }) => score.hasPartCommand);
}

/** Whether a command that leads to some other program may have been written for a template's node. */
function mayMeanTemplateNode(
  { command, candidate }: CommandTarget,
  targets: readonly CommandTarget[],
  templateNodes: readonly Candidate[],
): boolean {
  if (templateNodes.includes(candidate)) return false;
  // `--bin node.mjs` leads to the template's node, and also to a copy such as `3c/node.mjs`.
  const programs = targets.filter((target) => target.command === command).map((target) => target.candidate);
  if (programs.some((program) => templateNodes.includes(program))) return true;
  // While a template's code is half written, it counts as no node, and its command leads to any copy that does.
  const isHalfWritten = templateNodes.some(({ isNode }) => !isNode);
  return isHalfWritten && !command.bin.endsWith(candidate.entry);
}

/** A node may have been rewritten for another workload, so its code counts before its title. */
function listTemplateProjects({ candidates, templates }: FolderContents, { workload }: Goal) {
  const projects: TemplateProject[] = [];
  for (const node of candidates) {
    const template = templates.get(node.entry);
    if (template === undefined) continue;
    const isShownByCode = node.workloads.length > 0 && hasWorkloadSigns(workload);
    const workloads = isShownByCode ? node.workloads : [template.workload];
    if (workloads.includes(workload)) projects.push({ folder: template.folder, node });
  }
  return projects;
}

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
    // A script that was copied from the previous part must not hide the program that is named for this one.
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
  const followsNamedPart = candidates.some(
    (candidate) => candidate.isNode && claimsEarlierPart(candidate, goal),
  );
  const precedingLetter = findFinalLetterBefore(ranked, goal);
  return ranked
    .map((program) => ({
      ...program,
      // A new part starts from the program of the last one.
      score: {
        ...program.score,
        isLatest: precedingLetter !== null && program.letters.includes(precedingLetter),
      },
      isDoubtful: followsNamedPart && !program.isForThisPart && !isTemplateProgram(program.candidate),
    }))
    .sort((a, b) => compareScores(b, a));
}

/** A command in a comment yields to a live one for its parts, and to another node whose name fits as well. */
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

/** Returns the letter at which the owner's commands and names stop. Null unless that precedes the goal's. */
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
  // `a` is left out: beside `kafka-single-node`, `kafka` is the program for several nodes.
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

function readCandidateClaim({ entry, workloads, binaryNames }: Candidate) {
  const assumedWorkload = workloads.length === 1 ? workloads[0] : undefined;
  // A Cargo binary's name is its own. That of the root's Go package is only the name of the clone.
  const declaredNames = entry.endsWith(".rs") && !entry.endsWith("src/main.rs") ? binaryNames : [];
  const claims = [entry, ...declaredNames].map((name) => readClaim(name, assumedWorkload));
  return claims.find((claim) => claim !== null) ?? null;
}

function rateCandidate(candidate: Candidate, goal: Goal): Fit {
  const claim = readCandidateClaim(candidate);
  if (claim === null && namesWorkload(candidate.entry, goal.workload)) return "this challenge";
  return rateClaim(claim, goal);
}

/** Always returns at least one group, which may be empty. */
function groupBySettings(
  commands: readonly OwnerCommand[],
  goal: Goal,
): readonly (readonly OwnerCommand[])[] {
  const letter = getPartLetter(goal.part);
  // The commands for 3d and 3e may differ only in a variable. Elsewhere, one such as DEBUG is no reason to ask.
  function toKey({ args, letters, variables }: OwnerCommand): string {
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
  commands: readonly OwnerCommand[],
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
      // A command for 3e fits it better than one that may be for 3d.
      commandPrecision: letter === "" ? 0 : -(partCommand?.letters.length ?? 0),
      nameFit: FIT_SCORES[isTemplate && fit === "unknown" ? "this challenge" : fit],
      // `efficient-2` fits 3e better than `efficient`, which may be 3d.
      namePrecision: fit === "this part" ? -(claim?.letters.length ?? 0) : 0,
      hasCommand: commands.length > 0,
      isLatest: false,
      handlesWorkload: handles,
      entryHandlesWorkload: candidate.entryWorkloads.includes(goal.workload),
      isTemplate,
      isNode: candidate.isNode,
      // `counter/first-try` is a variant of `counter`.
      shallowness: -candidate.entry.split("/").length,
    },
  };
}

function applyVariables(candidate: Candidate, command: OwnerCommand | undefined): Candidate {
  const env = command?.variables.env ?? {};
  if (Object.keys(env).length === 0) return candidate;
  const { launch, fallback } = candidate;
  return { ...candidate, launch: withEnv(launch, env), fallback: fallback && withEnv(fallback, env) };
}

function selectEvidence(
  partCommand: OwnerCommand | undefined,
  command: OwnerCommand | undefined,
  fit: Fit,
  candidate: Candidate,
  { workload }: Goal,
): Evidence | null {
  const handles = candidate.workloads.includes(workload);
  if (partCommand !== undefined) return { kind: "command", command: partCommand };
  if (isNamedForGoal({ fit })) {
    if (handles || command !== undefined || !hasWorkloadSigns(workload)) return { kind: "name" };
    if (!candidate.canReply) return null;
    return { kind: candidate.mentionedWorkloads.includes(workload) ? "name" : "name alone" };
  }
  if (fit === "another part") return null;
  if (command !== undefined) return { kind: "command", command };
  return fit === "unknown" && handles ? { kind: "messages" } : null;
}
