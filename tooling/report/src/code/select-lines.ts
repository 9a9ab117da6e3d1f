/**
 * Chooses the few executed lines that a terminal shows beneath a story.
 *
 * Nothing here guesses which line is at fault. The story decides which executions matter, and within them, a line
 * is preferred for what it did: it has a fact, or it sent a message, or it changed shared state.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Execution, Run } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";

const MAX_EXECUTIONS = 3;
const MAX_LINES = 12;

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

/** Returns the executions that handled the step's message, and then those that sent it or waited for it. */
export function findExecutions(
  step: StoryStep,
  executions: readonly Execution[],
  run: Run | null,
): Execution[] {
  if (step.role === "killed")
    return executions.filter(({ node, crashedAt }) => node === step.node && crashedAt === step.at);
  const ids = listStepMessages(step, run);
  const handlers = executions.filter(({ message }) => message !== null && ids.includes(message));
  const senders = executions.filter(({ lines }) =>
    lines.some(({ messages }) => messages.some((id) => ids.includes(id))),
  );
  return [...new Set([...handlers, ...senders])];
}

export function selectExcerpts(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  run: Run,
): Excerpt[] {
  const storyMessages = new Set(steps.flatMap((step) => listStepMessages(step, run)));
  const chosen = chooseExecutions(steps, executions, run);
  const candidates = chosen.flatMap((execution) => listCandidates(execution, storyMessages));
  // Among equals, the executions take turns, so that a long one does not crowd out the others.
  candidates.sort((a, b) => b.weight - a.weight || a.turn - b.turn);
  const shown = new Set(candidates.slice(0, MAX_LINES).map(({ line }) => line));
  return executions
    .map((execution) => ({ execution, lines: execution.lines.filter((line) => shown.has(line)) }))
    .filter(({ lines }) => lines.length > 0);
}

function chooseExecutions(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  run: Run,
): Execution[] {
  const keySteps = [...steps.filter(({ isGuilty }) => isGuilty), ...steps.filter(({ isWrong }) => isWrong)];
  const inStory = [...keySteps, ...steps].flatMap((step) => findExecutions(step, executions, run));
  // A fact about every execution of a line matters even if the story does not lead there.
  const withFacts = inStory.some(hasFacts)
    ? inStory.filter(hasFacts)
    : executions.filter(hasFacts).slice(0, 1);
  const chosen: Execution[] = [];
  const paths = new Set<string>();
  const repeats: Execution[] = [];
  for (const execution of new Set([...withFacts, ...inStory])) {
    const path = [
      ...new Set(execution.lines.filter(({ role }) => role !== "plumbing").map(formatSource)),
    ].join();
    if (!paths.has(path)) chosen.push(execution);
    // The same lines with other values show a race between two handlers, but a fact needs saying only once.
    else if (!hasFacts(execution)) repeats.push(execution);
    paths.add(path);
  }
  return [...chosen, ...repeats.slice(0, 1)].slice(0, MAX_EXECUTIONS);
}

function hasFacts({ lines }: Execution): boolean {
  return lines.some(({ facts }) => facts.length > 0);
}

interface Candidate {
  readonly line: ExecutedLine;
  readonly weight: number;
  /** How many lines of the same execution and weight come before it. */
  readonly turn: number;
}

/** A line that ran several times is a candidate once, where it weighs most. */
function listCandidates({ lines }: Execution, storyMessages: ReadonlySet<number>): Candidate[] {
  const heaviest = new Map<string, Omit<Candidate, "turn">>();
  for (const line of lines) {
    const weight = weigh(line, storyMessages);
    const key = formatSource(line);
    if (weight > (heaviest.get(key)?.weight ?? 0)) heaviest.set(key, { line, weight });
  }
  const candidates: Candidate[] = [];
  for (const { line, weight } of heaviest.values()) {
    const turn = candidates.filter((earlier) => earlier.weight === weight).length;
    candidates.push({ line, weight, turn });
  }
  return candidates;
}

/** A line that weighs 0 is never shown. */
function weigh({ facts, messages, role, values }: ExecutedLine, storyMessages: ReadonlySet<number>): number {
  if (facts.length > 0) return 6;
  if (messages.some((id) => storyMessages.has(id))) return 5;
  if (messages.length > 0) return 4;
  if (role === "major") return 3;
  if (role !== "normal") return 0;
  return values.length > 0 ? 2 : 1;
}
