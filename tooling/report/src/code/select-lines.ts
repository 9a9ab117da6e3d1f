/**
 * Chooses the few executed lines that a terminal shows beneath a story.
 *
 * Nothing here guesses which line is at fault. The story decides which executions matter, and within them, a line
 * is preferred for what it did: the story names it, it has a fact, it sent a message, or it changed shared state.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import { type ExecutedLine, type Execution, groupBy, type Run, type Visit } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";

const MAX_EXECUTIONS = 3;
const MAX_LINES = 12;

/** The heaviest lines are shown. One that weighs 0 never is. */
const WEIGHTS = {
  named: 7,
  hasFact: 6,
  cited: 5,
  hasMessage: 4,
  major: 3,
  hasValues: 2,
  normal: 1,
  hidden: 0,
} as const;

export interface Excerpt {
  readonly execution: Execution;
  /** In the order in which they ran. */
  readonly lines: readonly ExecutedLine[];
}

/** Returns the ids of the messages that a step is about. */
export function listStepMessages({ message, operation }: StoryStep, run: Run | null): number[] {
  const request = operation === undefined ? undefined : run?.operationEvents.get(operation)?.request;
  return [message, request].filter((id) => id !== undefined);
}

/** Returns the executions that ran the step's line, that handled its message, and that sent or awaited it. */
export function findExecutions(
  step: StoryStep,
  executions: readonly Execution[],
  run: Run | null,
): Execution[] {
  const ids = listStepMessages(step, run);
  const visitors = executions.filter(({ lines }) =>
    lines.some(({ visits }) => visits.some((visit) => isSameVisit(visit, step.visit))),
  );
  const crashed = executions.filter(
    ({ node, crashedAt }) => step.role === "killed" && node === step.node && crashedAt === step.at,
  );
  const handlers = executions.filter(({ message }) => message !== null && ids.includes(message));
  const senders = executions.filter(({ lines }) =>
    lines.some(({ messages }) => messages.some((id) => ids.includes(id))),
  );
  return [...new Set([...visitors, ...crashed, ...handlers, ...senders])];
}

function isSameVisit(a: Visit, b: Visit | undefined): boolean {
  if (b === undefined || formatSource(a) !== formatSource(b)) return false;
  return a.node === b.node && a.by === b.by && a.goroutine === b.goroutine;
}

export function selectExcerpts(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  run: Run,
): Excerpt[] {
  const cited = {
    messages: new Set(steps.flatMap((step) => listStepMessages(step, run))),
    lines: new Set(steps.flatMap(({ visit }) => (visit === undefined ? [] : [formatSource(visit)]))),
  };
  const keySteps = [...steps.filter(({ isGuilty }) => isGuilty), ...steps.filter(({ isWrong }) => isWrong)];
  const inStory = [...keySteps, ...steps].flatMap((step) => findExecutions(step, executions, run));
  const candidates = chooseExecutions(inStory, executions).flatMap((execution) => {
    const own = listCandidates(execution, cited);
    // An execution outside the story is there for its facts, and must not crowd out the story's lines.
    const isAside = inStory.length > 0 && !inStory.includes(execution);
    return isAside ? own.filter(({ line }) => line.facts.length > 0) : own;
  });
  // Among equals, the executions take turns, so that a long one does not crowd out the others.
  candidates.sort((a, b) => b.weight - a.weight || a.turn - b.turn);
  const shown = new Set(candidates.slice(0, MAX_LINES).map(({ line }) => line));
  return executions
    .map((execution) => ({ execution, lines: execution.lines.filter((line) => shown.has(line)) }))
    .filter(({ lines }) => lines.length > 0);
}

/** @param inStory - the most important first */
function chooseExecutions(inStory: readonly Execution[], executions: readonly Execution[]): Execution[] {
  // A fact about every execution of a line matters even if the story does not lead there.
  const withFacts = inStory.some(hasFacts)
    ? inStory.filter(hasFacts)
    : executions.filter(hasFacts).slice(0, 1);
  const chosen: Execution[] = [];
  const paths = new Set<string>();
  const repeats: Execution[] = [];
  for (const execution of new Set([...inStory.filter(hasNamedLine), ...withFacts, ...inStory])) {
    const path = [
      ...new Set(execution.lines.filter(({ role }) => role !== "plumbing").map(formatSource)),
    ].join();
    if (!paths.has(path) || hasNamedLine(execution)) chosen.push(execution);
    // The same lines with other values show a race between two handlers, but a fact needs saying only once.
    else if (!hasFacts(execution)) repeats.push(execution);
    paths.add(path);
  }
  return [...chosen, ...repeats.slice(0, 1)].slice(0, MAX_EXECUTIONS);
}

function hasFacts({ lines }: Execution): boolean {
  return lines.some(({ facts }) => facts.length > 0);
}

function hasNamedLine({ lines }: Execution): boolean {
  return lines.some(({ visits }) => visits.length > 0);
}

/** The messages of a story, and the lines that it names in any execution. */
interface Cited {
  readonly messages: ReadonlySet<number>;
  readonly lines: ReadonlySet<string>;
}

/** One execution of a line. */
interface WeighedLine {
  readonly line: ExecutedLine;
  readonly weight: number;
  /** Its position in the execution. */
  readonly index: number;
}

interface Candidate extends WeighedLine {
  /** How many lines of the same execution and weight come before it. */
  readonly turn: number;
}

/** A line that ran several times is a candidate where it weighs most, and wherever the story names it. */
function listCandidates({ lines, crashedAt }: Execution, cited: Cited): Candidate[] {
  const fatalLine = crashedAt === null ? undefined : lines.findLast(({ role }) => role !== "plumbing");
  const weighed = lines.map((line, index) => {
    return { line, index, weight: line === fatalLine ? WEIGHTS.named : weigh(line, cited) };
  });
  const groups = [...groupBy(weighed, ({ line }) => formatSource(line)).values()];
  const anchor = findAnchor(weighed, groups);
  const picked = groups.flatMap((group) => pickFromGroup(group, anchor));
  const candidates: Candidate[] = [];
  for (const each of picked.filter(({ weight }) => weight > WEIGHTS.hidden)) {
    const turn = candidates.filter((earlier) => earlier.weight === each.weight).length;
    candidates.push({ ...each, turn });
  }
  return candidates;
}

/** The positions of the line that decides which pass of a loop is shown, and of that line's first execution. */
interface Anchor {
  readonly index: number;
  readonly firstIndex: number;
}

/** The anchor is the heaviest line, if the story names it or a loop repeats it. Otherwise the first pass will do. */
function findAnchor(weighed: readonly WeighedLine[], groups: readonly (readonly WeighedLine[])[]): Anchor {
  const [heaviest] = selectHeaviest(weighed);
  const group = groups.find((each) => heaviest !== undefined && each.includes(heaviest)) ?? [];
  const [first] = group;
  if (heaviest === undefined || first === undefined) return { index: 0, firstIndex: 0 };
  const decides = heaviest.weight === WEIGHTS.named || group.length > 1;
  return decides ? { index: heaviest.index, firstIndex: first.index } : { index: 0, firstIndex: 0 };
}

/** @param group - the executions of one line */
function pickFromGroup(group: readonly WeighedLine[], anchor: Anchor): readonly WeighedLine[] {
  const heaviest = selectHeaviest(group);
  const [first] = group;
  if (first === undefined || heaviest[0]?.weight === WEIGHTS.named) return heaviest;
  const before = heaviest.findLast(({ index }) => index <= anchor.index);
  const after = heaviest.find(({ index }) => index >= anchor.index);
  // Lines keep their order in each pass: one that first ran before the anchor's line precedes the anchor.
  const picked = first.index < anchor.firstIndex ? (before ?? after) : (after ?? before);
  if (picked === undefined) return [];
  // The head of a loop shows what it ranges over only once.
  return first.line.values.length > picked.line.values.length ? [first, picked] : [picked];
}

function selectHeaviest(lines: readonly WeighedLine[]): readonly WeighedLine[] {
  const maxWeight = lines.reduce((max, { weight }) => Math.max(max, weight), 0);
  return lines.filter(({ weight }) => weight === maxWeight);
}

function weigh(line: ExecutedLine, cited: Cited): number {
  const { visits, facts, messages, role, values } = line;
  if (visits.length > 0) return WEIGHTS.named;
  if (facts.length > 0) return WEIGHTS.hasFact;
  if (messages.some((id) => cited.messages.has(id))) return WEIGHTS.cited;
  if (cited.lines.has(formatSource(line))) return WEIGHTS.cited;
  if (messages.length > 0) return WEIGHTS.hasMessage;
  if (role === "major") return WEIGHTS.major;
  if (role !== "normal") return WEIGHTS.hidden;
  return values.length > 0 ? WEIGHTS.hasValues : WEIGHTS.normal;
}
