/** Finds the executions at which the story, or a fact in the recording, places a failure. */
import { listThrowingLines, type StoryStep } from "@gossip-glomers/diagnostics";
import { type Execution, findUnmatchedReplies, type Run } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import { type Failure, findExecutions, findWrongStep } from "./failure.ts";
import { hasFact, isProven, isStalled, listStatements, losesData } from "./lines.ts";

/** Returns the marked step first, then the wrong reply, and then the others. */
export function rankSteps({ steps, subject }: Failure): StoryStep[] {
  const main = [...steps.filter(({ isGuilty }) => isGuilty), ...steps.filter(({ isWrong }) => isWrong)];
  // Skip the other steps around a request that waits, because they may be about anything.
  const request = subject.waiting?.request.id;
  return [...main, ...steps.filter(({ message }) => request === undefined || message === request)];
}

/** Returns the executions that performed a step. There are two if a handler has left its reply to a timer. */
export function findActors(step: StoryStep, executions: readonly Execution[], run: Run): Execution[] {
  const involved = findExecutions(step, executions, run).filter((each) => listStatements(each).length > 0);
  // Before a silence, a message matters for what its receiver did with it.
  const node = step.precedesSilence ? (step.to ?? step.node) : step.node;
  const local = involved.filter((execution) => execution.node === node);
  return local.length > 0 ? local : involved.slice(0, 1);
}

/** Returns the actors of the most important step that was recorded, and the executions with a proven line. */
export function listBlamed(failure: Failure, executions: readonly Execution[], run: Run): Execution[] {
  const { steps, subject } = failure;
  const proven = executions.filter(({ lines }) => lines.some(isProven));
  const waiting = executions.filter(({ message }) => message === subject.waiting?.request.id);
  // A stall is the whole cause, whichever message came last.
  if (proven.some(({ lines }) => lines.some(isStalled))) return [...proven, ...waiting];
  const step = rankSteps(failure).find((each) => findActors(each, executions, run).length > 0);
  if (step === undefined) return proven;
  const blamed = [...findActors(step, executions, run), ...proven];
  if (step.precedesSilence !== true) return blamed;
  // Add the work that then stopped.
  const lost = steps.findLast(({ role, node }) => role === "lost" && node === (step.to ?? step.node));
  return [...blamed, ...(lost === undefined ? waiting : findActors(lost, executions, run))];
}

/** Returns an execution with a fact. A fact about data holds for every visit of its line, even outside the story. */
export function findFaulty(
  { steps }: Failure,
  executions: readonly Execution[],
  run: Run,
): Execution | undefined {
  const inStory = steps.flatMap((step) => findExecutions(step, executions, run));
  return inStory.find(({ lines }) => lines.some(hasFact)) ?? executions.find((each) => isFaulty(each, run));
}

/** A handler that does not reply may be healthy, as one for gossip is. It is not if it threw. */
function isFaulty({ node, lines }: Execution, run: Run): boolean {
  if (lines.some(losesData)) return true;
  if (!lines.some(hasFact)) return false;
  const throwing = new Set(listThrowingLines(run, node).map(formatSource));
  return lines.some((line) => throwing.has(formatSource(line)));
}

/** Whether a reply had the wrong contents. An error and a late, malformed or unmatched reply have no value to follow. */
export function isAboutValue(failure: Failure, run: Run): boolean {
  const wrong = findWrongStep(failure);
  if (failure.isAtNamedLines || failure.subject.waiting !== undefined || wrong?.role !== "answer")
    return false;
  if (findUnmatchedReplies(run).some(({ reply }) => reply.id === wrong.message)) return false;
  return wrong.operation === undefined || run.operationEvents.get(wrong.operation)?.op.type === "ok";
}
