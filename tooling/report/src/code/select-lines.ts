/**
 * Chooses the handler that a terminal lists beneath a story, and its lines.
 *
 * Nothing here guesses which line is at fault. The story names the handler, and the listing has every line of it
 * that is no boilerplate. A line that ran several times is listed once, in the pass that the story is about.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import {
  type ExecutedLine,
  type Execution,
  groupBy,
  type Run,
  type RunCode,
  type Visit,
} from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import { quoteSource } from "./describe-code.ts";

export interface Excerpt {
  readonly execution: Execution;
  /** In the order in which they ran. */
  readonly lines: readonly ExecutedLine[];
  /** The line that the story is about. The lines of a loop are from one pass, as far as that ran them. */
  readonly anchor: ExecutedLine;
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

/** Returns the handler of the guilty step, and those whose lines the story names, such as the two of a race. */
export function selectExcerpts(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  run: Run,
): Excerpt[] {
  // The root cause comes first, and then the wrong reply.
  const ranked = [
    ...steps.filter(({ isGuilty }) => isGuilty),
    ...steps.filter(({ isWrong }) => isWrong),
    ...steps,
  ];
  const guilty = ranked.map((step) => findActor(step, executions, run)).find((actor) => actor !== undefined);
  const chosen = executions.filter((execution) => execution === guilty || execution.lines.some(isNamed));
  const cited = ranked.flatMap(({ message }) => message ?? []);
  const excerpts = chosen.flatMap((execution) => foldLoops(execution, listStatements(execution), cited));
  if (chosen.some(hasFacts)) return excerpts;

  // A fact is about every execution of its line, so it matters even if the story does not lead there.
  const inStory = ranked.flatMap((step) => findExecutions(step, executions, run));
  const other = inStory.find(hasFacts) ?? executions.find(hasFacts);
  if (other === undefined) return excerpts;
  const lines = excerpts.length === 0 ? listStatements(other) : other.lines.filter(hasFact);
  return [...excerpts, ...foldLoops(other, lines, cited)];
}

/** A message between two nodes has a sender and a handler. The step is that of the sender. */
function findActor(step: StoryStep, executions: readonly Execution[], run: Run): Execution | undefined {
  const involved = findExecutions(step, executions, run);
  return involved.find(({ node }) => node === step.node) ?? involved[0];
}

/** Returns the lines of an execution without the boilerplate that succeeded. */
export function listStatements({ lines }: Execution): readonly ExecutedLine[] {
  return lines.filter((line) => {
    const isBoilerplate = line.role === "plumbing" || line.role === "minor";
    return !isBoilerplate || isNamed(line) || hasFact(line) || line.messages.length > 0;
  });
}

/** @param cited - the ids of the story's messages, the most important first */
function foldLoops(
  execution: Execution,
  lines: readonly ExecutedLine[],
  cited: readonly number[],
): readonly Excerpt[] {
  const anchor = findAnchor(execution, lines, cited);
  if (anchor === undefined) return [];
  const pivot = findPivot(lines, anchor, cited);
  const pivotIndex = lines.indexOf(pivot);
  const firstPassIndex = lines.findIndex((line) => formatSource(line) === formatSource(pivot));

  const shown = new Set([anchor, pivot, ...lines.filter(isNamed)]);
  for (const repeats of groupBy(lines, formatSource).values()) {
    if (repeats.some((line) => shown.has(line))) continue;
    const before = repeats.findLast((line) => lines.indexOf(line) < pivotIndex);
    const after = repeats.find((line) => lines.indexOf(line) > pivotIndex);
    // Lines keep their order in each pass, so the first pass tells on which side of the pivot a line belongs.
    const precedesPivot = repeats.some((line) => lines.indexOf(line) < firstPassIndex);
    const nearest = precedesPivot ? (before ?? after) : (after ?? before);
    const picked = nearest !== undefined && hasFact(nearest) ? nearest : (repeats.find(hasFact) ?? nearest);
    if (picked !== undefined) shown.add(picked);
  }
  return [{ execution, lines: lines.filter((line) => shown.has(line)), anchor }];
}

/**
 * Returns the line that decides which pass of a loop is listed. An anchor outside the loop, such as the reply,
 * belongs to no pass, so the last pass with a message of the story is listed.
 */
function findPivot(
  lines: readonly ExecutedLine[],
  anchor: ExecutedLine,
  cited: readonly number[],
): ExecutedLine {
  const linesBySource = groupBy(lines, formatSource);
  const isRepeated = (line: ExecutedLine): boolean =>
    (linesBySource.get(formatSource(line))?.length ?? 0) > 1;
  if (isRepeated(anchor)) return anchor;
  return (
    lines.findLast((line) => isRepeated(line) && line.messages.some((id) => cited.includes(id))) ?? anchor
  );
}

function findAnchor(
  { crashedAt }: Execution,
  lines: readonly ExecutedLine[],
  cited: readonly number[],
): ExecutedLine | undefined {
  const named = lines.findLast(isNamed);
  if (named !== undefined) return named;
  if (crashedAt !== null) return lines.at(-1);
  const senders = cited.flatMap((id) => lines.filter(({ messages }) => messages.includes(id)));
  return senders[0] ?? lines.at(-1);
}

/**
 * Lists the lines that a short listing can do without, the most dispensable first: those that show nothing but
 * their code, and last those that led to the anchor's values. Among equals, the farthest from the anchor goes first.
 */
export function rankDispensable(excerpts: readonly Excerpt[], code: RunCode): readonly ExecutedLine[] {
  const candidates = excerpts.flatMap((excerpt) => {
    const { lines, anchor } = excerpt;
    const inputs = findInputs(excerpt, code);
    return lines.map((line, index) => ({
      line,
      worth: Number(hasEffect(line)) + Number(inputs.has(line)),
      distance: Math.abs(index - lines.indexOf(anchor)),
    }));
  });
  return candidates
    .filter(({ line, distance }) => distance > 0 && !isNamed(line) && !hasFact(line))
    .sort((a, b) => a.worth - b.worth || b.distance - a.distance)
    .map(({ line }) => line);
}

/** A backward slice by names: the lines with a value for a variable that the anchor, or another such line, mentions. */
function findInputs({ lines, anchor }: Excerpt, code: RunCode): ReadonlySet<ExecutedLine> {
  const mentioned = new Set(listIdentifiers(quoteSource(code, anchor)));
  const inputs = new Set<ExecutedLine>();
  for (const line of lines.slice(0, lines.indexOf(anchor)).toReversed()) {
    const variables = line.values.flatMap(({ name }) => listIdentifiers(name).slice(0, 1));
    if (!variables.some((variable) => mentioned.has(variable))) continue;
    inputs.add(line);
    for (const name of listIdentifiers(quoteSource(code, line))) mentioned.add(name);
  }
  return inputs;
}

function listIdentifiers(text: string): readonly string[] {
  return text.match(/[\p{L}_][\p{L}\p{N}_]*/gu) ?? [];
}

function hasEffect({ role, values, messages }: ExecutedLine): boolean {
  return role === "major" || values.length > 0 || messages.length > 0;
}

function isNamed({ visits }: ExecutedLine): boolean {
  return visits.length > 0;
}

function hasFact({ facts }: ExecutedLine): boolean {
  return facts.length > 0;
}

function hasFacts({ lines }: Execution): boolean {
  return lines.some(hasFact);
}
