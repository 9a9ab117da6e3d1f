/**
 * Finds the executions to blame for a failure. An *execution* is a node's work for one message or timer tick.
 * The evidence is the failure's story (the steps in its diagram), and the problems that the recorder noted on
 * single lines.
 */
import { listThrowingLines, type StoryStep } from "@gossip-glomers/diagnostics";
import {
  bodyField,
  type Execution,
  findUnmatchedReplies,
  type Run,
  type RunCode,
  STATE_ERROR_CODES,
} from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { type Failure, findExecutions, findWrongStep } from "./failure.ts";
import { hasFact, isProven, isStalled, listStatements, losesData, printsText } from "./lines.ts";

/** Orders steps by importance: the root cause, the wrong reply, and then the rest. */
export function rankSteps({ steps, topic }: Failure): StoryStep[] {
  const rootCauses = steps.filter(({ isRootCause }) => isRootCause);
  const wrongSteps = steps.filter(({ isWrong }) => isWrong);
  // If a request is unanswered, skip steps about other messages, which may be unrelated.
  const request = topic.waiting?.request.id;
  const related = steps.filter(({ message }) => request === undefined || message === request);
  return [...rootCauses, ...wrongSteps, ...related];
}

/**
 * Returns the executions that performed a step. If a handler starts a timer that sends the reply, returns
 * both executions.
 */
export function findActors(step: StoryStep, executions: readonly Execution[], run: Run): Execution[] {
  const involved = findExecutions(step, executions, run).filter((each) => listStatements(each).length > 0);
  // For the last message before a node went silent, show the receiver rather than the sender.
  const node = step.precedesSilence ? (step.to ?? step.node) : step.node;
  const local = involved.filter((execution) => execution.node === node);
  return local.length > 0 ? local : involved.slice(0, 1);
}

/**
 * Finds the most important step that has recorded executions, and returns those executions. Adds every
 * execution that contains an `isProven` line.
 */
export function listBlamed(failure: Failure, executions: readonly Execution[], run: Run): Execution[] {
  const { steps, topic } = failure;
  const proven = executions.filter(({ lines }) => lines.some(isProven));
  const waiting = executions.filter(({ message }) => message === topic.waiting?.request.id);
  // A stall fully explains the failure, so ignore the story's steps.
  if (proven.some(({ lines }) => lines.some(isStalled))) return [...proven, ...waiting];
  const step = rankSteps(failure).find((each) => findActors(each, executions, run).length > 0);
  if (step === undefined) return proven;
  const blamed = [...findActors(step, executions, run), ...proven];
  // If the nodes stopped sending after a loss, blame every recorded timer. The recorder kept only those that
  // sent the last messages, or that failed to retry.
  if (failure.healedAt !== undefined)
    return [...blamed, ...executions.filter(({ message }) => message === null)];
  if (step.precedesSilence !== true) return blamed;
  // Also blame the execution that sent the node's last lost message. If none was lost, blame the unanswered
  // request's handler.
  const lost = steps.findLast(({ role, node }) => role === "lost" && node === (step.to ?? step.node));
  return [...blamed, ...(lost === undefined ? waiting : findActors(lost, executions, run))];
}

/** If the failure is a stray line on stdout, returns the execution that printed it. */
export function findPrinter({ steps }: Failure, executions: readonly Execution[]): Execution | undefined {
  const node = steps.find(({ phrase }) => phrase.id === "step-prints")?.node;
  return executions.find((execution) => execution.node === node && execution.lines.some(printsText));
}

/**
 * Finds an execution in which the recorder noted a problem, preferably one in the story. Problems elsewhere
 * are often normal: gossip gets no reply, and nodes ignore fields on purpose. So an execution outside the
 * story counts only if it threw, or if it lost data and the story has no other root cause than the wrong
 * reply.
 */
export function findFaulty(
  { steps }: Failure,
  executions: readonly Execution[],
  run: Run,
): Execution | undefined {
  const inStory = steps.flatMap((step) => findExecutions(step, executions, run));
  const hasCause = steps.some(({ isRootCause, isWrong }) => isRootCause && !isWrong);
  const isFaulty = (each: Execution): boolean =>
    (!hasCause && each.lines.some(losesData)) || hasThrown(each, run);
  return inStory.find(({ lines }) => lines.some(hasFact)) ?? executions.find(isFaulty);
}

function hasThrown({ node, lines }: Execution, run: Run): boolean {
  if (!lines.some(hasFact)) return false;
  const throwing = new Set(listThrowingLines(run, node).map(formatSource));
  return lines.some((line) => throwing.has(formatSource(line)));
}

/**
 * When a node stops replying, the story blames the last message before the silence. The recording may show
 * that the node stalled on a different message. In that case, moves the blame to the step flagged `isWrong`.
 */
export function correctStallBlame(steps: readonly StoryStep[], code: RunCode | null): readonly StoryStep[] {
  const stalled = code?.executions.find(({ lines }) => lines.some(isStalled));
  const marked = steps.find(({ precedesSilence }) => precedesSilence);
  if (stalled === undefined || marked === undefined || stalled.message === marked.message) return steps;
  return steps.map(({ isRootCause: _, precedesSilence: __, ...step }) =>
    step.isWrong === true ? { ...step, isRootCause: true } : step,
  );
}

/**
 * Whether a reply had a wrong value, or an error that misstates a key's value. False for other errors, and
 * for late, malformed or unmatched replies.
 */
export function isAboutValue(failure: Failure, run: Run): boolean {
  const wrong = findWrongStep(failure);
  if (wrong?.role !== "answer") return false;
  if (failure.isAtNamedLines || failure.topic.waiting !== undefined) return false;
  if (findUnmatchedReplies(run).some(({ reply }) => reply.id === wrong.message)) return false;
  const reply = run.messages.get(wrong.message ?? -1);
  const isErrorAboutState = STATE_ERROR_CODES.has(reply && bodyField(reply, "code"));
  if (failure.topic.key !== undefined && isErrorAboutState) return true;
  return wrong.operation === undefined || run.operationEvents.get(wrong.operation)?.op.type === "ok";
}
