/**
 * Chooses the execution that a terminal lists beneath a story: the one in which the subject went wrong. A second one
 * is listed only if the failure lies between two, as in a race, and the recording clears neither.
 *
 * Nothing here guesses which line is at fault. A line that ran several times is listed once, in the pass that is about
 * the subject.
 */
import { listThrowingLines, type StoryStep, type Subject } from "@gossip-glomers/diagnostics";
import {
  type ExecutedLine,
  type Execution,
  findLastExchange,
  findPrecedingReply,
  findUnmatchedReplies,
  groupBy,
  isService,
  type Run,
  type Visit,
} from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import { keepSubjectPasses } from "./follow-subject.ts";
import { findCulprits, findErasure, findRetry, findSource } from "./follow-value.ts";
import {
  hasFact,
  isNamed,
  isStalled,
  isTurn,
  listStatements,
  losesData,
  repliesLate,
  toFoldKey,
} from "./lines.ts";

/** The failure that a listing explains. */
export interface Failure {
  readonly steps: readonly StoryStep[];
  readonly subject: Subject;
  /** Whether the failure is a fact at the lines that its steps name, as a race or a crash is. */
  readonly isAtNamedLines?: boolean;
}

interface Focus {
  readonly run: Run;
  readonly subject: Subject;
  /** The ids of the story's messages, the most important first. */
  readonly cited: readonly number[];
  /** The message of the marked step. */
  readonly marked: number | undefined;
}

export interface Excerpt {
  readonly execution: Execution;
  /** In the order in which they ran. */
  readonly lines: readonly ExecutedLine[];
  /** The line that the story is about. The lines of a loop are from one pass, as far as that ran them. */
  readonly anchor: ExecutedLine;
  /** A loop that starts goroutines runs ahead of them, so its values may be those of another pass. */
  readonly ambiguousLines: ReadonlySet<ExecutedLine>;
}

/** Returns the ids of the messages that a step is about. */
export function listStepMessages({ message, operation, role }: StoryStep, run: Run | null): number[] {
  const event = operation === undefined ? undefined : run?.operationEvents.get(operation);
  // An operation may have several requests, of which only the last can lack its reply.
  const unanswered = run && event && role === "silence" ? findLastExchange(run, event.op).request : undefined;
  const request = unanswered?.id ?? event?.request;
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

export function isSameVisit(a: Visit, b: Visit | undefined): boolean {
  if (b === undefined || formatSource(a) !== formatSource(b)) return false;
  return a.node === b.node && a.by === b.by && a.goroutine === b.goroutine;
}

/** Returns the excerpts in the order of time. */
export function selectExcerpts(
  { steps, subject }: Failure,
  executions: readonly Execution[],
  run: Run,
): Excerpt[] {
  // The root cause comes first, and then the wrong reply.
  const ranked = [
    ...steps.filter(({ isGuilty }) => isGuilty),
    ...steps.filter(({ isWrong }) => isWrong),
    ...steps,
  ];
  const cited = ranked.flatMap(({ message }) => message ?? []);
  const focus = { run, subject, cited, marked: steps.find(({ isGuilty }) => isGuilty)?.message };
  const stall = selectStall(executions, focus);
  if (stall.length > 0) return stall;
  const lastHandler = selectLastHandler(steps, executions, focus);
  if (lastHandler.length > 0) return lastHandler;
  // The other steps around a request that waits may be about anything.
  const request = subject.waiting?.request.id;
  const candidates = ranked.filter(
    ({ isGuilty, isWrong, message }) => request === undefined || isGuilty || isWrong || message === request,
  );
  const step = candidates.find((each) => findActor(each, executions, run) !== undefined);
  const actor = step && findActor(step, executions, run);
  const guilty = (step && findReplier(step, executions)) ?? actor;
  const chosen = executions.filter((execution) => execution === guilty || execution.lines.some(isNamed));
  let excerpts = chosen.flatMap((execution) => foldLoops(execution, listStatements(execution), focus));
  const [sender] = excerpts;
  const namesLines = chosen.some(({ lines }) => lines.some(isNamed));
  if (step !== undefined && sender !== undefined && !namesLines && isAboutValue(step, run))
    excerpts = followValue(sender, executions, focus);
  if (actor !== undefined && actor !== guilty && !excerpts.some(({ execution }) => execution === actor)) {
    excerpts.push(...foldLoops(actor, listStatements(actor), focus));
    excerpts.sort(compareByAnchor);
  }
  const retry =
    step?.role === "lost" && sender !== undefined ? findRetry(sender.anchor, executions) : undefined;
  if (retry !== undefined)
    excerpts.push(...foldLoops(retry.execution, listStatements(retry.execution), focus, retry.anchor));
  if (excerpts.some(({ execution }) => hasFacts(execution))) return excerpts;

  // A fact about data holds for every execution of its line, so it matters even if the story does not lead there.
  const inStory = ranked.flatMap((step) => findExecutions(step, executions, run));
  const other = inStory.find(hasFacts) ?? executions.find((execution) => isFaulty(execution, run));
  if (other === undefined) return excerpts;
  return [...excerpts, ...foldLoops(other, listStatements(other), focus)];
}

/** Returns the execution that kept a request waiting, and the request's own handler. */
function selectStall(executions: readonly Execution[], focus: Focus): Excerpt[] {
  const stalled = executions.find(({ lines }) => lines.some(isStalled));
  const anchor = stalled?.lines.find(isStalled);
  if (stalled === undefined || anchor === undefined) return [];
  const handler = executions.find(({ message }) => message === focus.subject.waiting?.request.id);
  const excerpts = [...foldLoops(stalled, listStatements(stalled), focus, anchor)];
  if (handler === undefined || handler === stalled) return excerpts;
  return [...excerpts, ...foldLoops(handler, listStatements(handler), focus)].sort(compareByAnchor);
}

/**
 * Before a silence, the marked message matters for what its receiver did with it. The work that then stopped comes second:
 * the handler of the unanswered request, or the sender of the last lost message.
 */
function selectLastHandler(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  focus: Focus,
): Excerpt[] {
  const id = steps.find(({ precedesSilence }) => precedesSilence)?.message;
  const marked = steps.find(({ message }) => message === id);
  if (id === undefined || marked === undefined) return [];
  const receiver = marked.to ?? marked.node;
  const atReceiver = executions.filter(
    (execution) => execution.node === receiver && listStatements(execution).length > 0,
  );
  // The code that awaited a reply goes on in the execution that sent the request.
  const handler =
    atReceiver.find(({ lines }) => lines.some(({ messages }) => messages.includes(id))) ??
    atReceiver.find(({ message }) => message === id);
  if (handler === undefined) return [];
  const lost = steps.findLast(({ role, node }) => role === "lost" && node === receiver)?.message;
  const stopped =
    executions.find(({ lines }) => lines.some(({ messages }) => messages.some((sent) => sent === lost))) ??
    executions.find(
      ({ message, lines }) => focus.cited.some((each) => each === message) && lines.some(hasFact),
    );
  const listed = stopped === undefined || stopped === handler ? [handler] : [handler, stopped];
  return listed
    .flatMap((execution) => foldLoops(execution, listStatements(execution), focus))
    .sort(compareByAnchor);
}

/** A lost message, an error and a malformed or unmatched reply are wrong whatever value they have. */
export function isAboutValue({ role, operation, message }: StoryStep, run: Run): boolean {
  if (role !== "answer") return role === "told";
  if (findUnmatchedReplies(run).some(({ reply }) => reply.id === message)) return false;
  return operation === undefined || run.operationEvents.get(operation)?.op.type === "ok";
}

/** Follows a value from the execution that sent it back to the one that stored, dropped or erased it. */
function followValue(sender: Excerpt, executions: readonly Execution[], focus: Focus): Excerpt[] {
  const { run, subject } = focus;
  const source = findErasure(executions) ?? findSource(sender.execution, executions, run, subject);
  const culprits = findCulprits(sender.execution, source, run, subject);
  // A read that passes on a service's value is still at fault if that value is the marked step, as a stale one is.
  const marked = run.messages.get(focus.marked ?? -1);
  if (culprits.length === 0 && marked !== undefined && isService(marked.src)) return [sender];
  return culprits
    .flatMap((execution) =>
      execution === source?.execution
        ? foldLoops(execution, listStatements(execution), focus, source.anchor)
        : sender,
    )
    .sort(compareByAnchor);
}

function compareByAnchor(a: Excerpt, b: Excerpt): number {
  return (a.anchor.order ?? 0) - (b.anchor.order ?? 0);
}

/** A handler may leave its reply to a timer, or to the handler of a later message. */
function findReplier(step: StoryStep, executions: readonly Execution[]): Execution | undefined {
  const { role, message: reply } = step;
  if (role !== "answer" || reply === undefined) return undefined;
  return executions.find(({ lines }) => lines.some(({ messages }) => messages.includes(reply)));
}

/** A message between two nodes has a sender and a handler. The step is that of the sender. */
function findActor(step: StoryStep, executions: readonly Execution[], run: Run): Execution | undefined {
  const involved = findExecutions(step, executions, run);
  return involved.find(({ node }) => node === step.node) ?? involved[0];
}

function foldLoops(
  execution: Execution,
  allLines: readonly ExecutedLine[],
  focus: Focus,
  proposed: ExecutedLine | undefined = findAnchor(execution, allLines, focus),
): readonly Excerpt[] {
  if (proposed === undefined) return [];
  const { run, subject, cited } = focus;
  const isPinned = (line: ExecutedLine): boolean =>
    isNamed(line) || isStalled(line) || line.messages.some((id) => cited.includes(id));
  const lines = keepSubjectPasses(allLines, subject, run, isPinned);
  const anchor = moveAnchor(proposed, lines);
  const pivot = findPivot(lines, anchor, cited);
  const pivotIndex = lines.indexOf(pivot);
  const firstPassIndex = lines.findIndex((line) => toFoldKey(line) === toFoldKey(pivot));

  const shown = new Set([anchor, pivot, ...lines.filter(isNamed)]);
  const passes = lines.filter((line) => toFoldKey(line) === toFoldKey(pivot));
  const parentThreads = listParentThreads(execution, passes);
  const indexes = new Map(lines.map((line, index) => [line, index]));
  const indexOf = (line: ExecutedLine): number => indexes.get(line) ?? -1;
  const ownLines = execution.lines.filter(({ role }) => role !== "plumbing");
  const starts = new Map(ownLines.toReversed().map((line) => [line.thread, line]));
  const firstArrival = Math.min(...passes.flatMap(({ arrivals = [] }) => arrivals.map(({ order }) => order)));
  const ownThreads = new Set([pivot.thread]);
  const siblingThreads = new Set<ExecutedLine["thread"]>();
  for (const [thread, start] of starts) {
    const reply = pivot.arrivals && findPrecedingReply(execution, start);
    if (reply !== undefined && pivot.messages.includes(reply)) ownThreads.add(thread);
    if (formatSource(start) === formatSource(starts.get(pivot.thread) ?? pivot)) siblingThreads.add(thread);
  }
  const ambiguousLines = new Set<ExecutedLine>();
  for (const visits of groupBy(lines, toFoldKey).values()) {
    if (visits.some((line) => shown.has(line))) continue;
    if (visits.some(({ isResumed }) => isResumed)) continue;
    const inThread = visits.filter(({ thread }) => ownThreads.has(thread));
    const repeats = inThread.length > 0 ? inThread : visits;
    const before = repeats.findLast((line) => indexOf(line) < pivotIndex);
    const after = repeats.find((line) => indexOf(line) > pivotIndex);
    // Lines keep their order in each pass, so the first pass tells on which side of the pivot a line belongs.
    const precedesPivot = repeats.some((line) => indexOf(line) < firstPassIndex);
    const nearest = precedesPivot ? (before ?? after) : (after ?? before);
    const picked = nearest !== undefined && hasFact(nearest) ? nearest : (repeats.find(hasFact) ?? nearest);
    if (picked === undefined) continue;
    if (inThread.length === 0 && passes.length > 1) {
      // A line that only some passes ran in other threads, such as the callback of another peer's reply.
      const followsReplies = visits.length > 1 && visits.every(({ order = 0 }) => order > firstArrival);
      const isCallback = !parentThreads.has(picked.thread) || (followsReplies && pivot.isWaiting === true);
      const isForOthers =
        siblingThreads.has(picked.thread) || (!precedesPivot && visits.length < passes.length && isCallback);
      if (isForOthers && !hasFact(picked) && picked.messages.length === 0) continue;
      if (visits.length > 1) ambiguousLines.add(picked);
    }
    shown.add(picked);
  }
  // The two halves of a line are listed from the same pass.
  for (const first of [...shown]) {
    const isSecondHalf = (line: ExecutedLine): boolean =>
      line.isResumed === true && line.thread === first.thread && formatSource(line) === formatSource(first);
    const second = lines.slice(indexOf(first)).find(isSecondHalf);
    if (second !== undefined) shown.add(second);
  }
  return [{ execution, lines: lines.filter((line) => shown.has(line)), anchor, ambiguousLines }];
}

/** An anchor in another key's pass yields to the same line in the subject's or, if that skipped it, to the nearest. */
function moveAnchor(anchor: ExecutedLine, lines: readonly ExecutedLine[]): ExecutedLine {
  if (lines.includes(anchor)) return anchor;
  const above = lines.filter(({ file, line }) => file === anchor.file && line <= anchor.line);
  return above.sort((a, b) => a.line - b.line).at(-1) ?? lines.at(-1) ?? anchor;
}

/** Returns the threads that began no later than the first one with a pass. They work for all passes alike. */
function listParentThreads(
  { lines }: Execution,
  passes: readonly ExecutedLine[],
): ReadonlySet<ExecutedLine["thread"]> {
  const passThreads = new Set(passes.map(({ thread }) => thread));
  const start = lines.findIndex(({ thread }) => passThreads.has(thread));
  return new Set(lines.slice(0, start + 1).map(({ thread }) => thread));
}

/**
 * Returns the line that decides which pass of a loop is listed. An anchor outside the loop, such as the reply,
 * belongs to no pass, so the last pass with a message of the story is listed. A pass that skipped its work after such a
 * message comes first, because the reply lacks what it skipped.
 */
function findPivot(
  lines: readonly ExecutedLine[],
  anchor: ExecutedLine,
  cited: readonly number[],
): ExecutedLine {
  const linesBySource = groupBy(lines, toFoldKey);
  const isRepeated = (line: ExecutedLine): boolean => (linesBySource.get(toFoldKey(line))?.length ?? 0) > 1;
  if (isRepeated(anchor)) return anchor;
  // The body of an `if` may have run in one pass only.
  const isInLoop = (line: ExecutedLine, index: number): boolean => {
    const previous = lines[index - 1];
    return isRepeated(line) || (previous?.action === "branch" && !previous.isFalse && isRepeated(previous));
  };
  const inStory = lines.filter(
    (line, index) => line.messages.some((id) => cited.includes(id)) && isInLoop(line, index),
  );
  const precedesSkip = (line: ExecutedLine): boolean => {
    const next = lines[lines.indexOf(line) + 1];
    return next !== undefined && next.thread === line.thread && isTurn(next);
  };
  return inStory.findLast(precedesSkip) ?? inStory.at(-1) ?? anchor;
}

function findAnchor(
  { crashedAt }: Execution,
  lines: readonly ExecutedLine[],
  { run, cited, marked }: Focus,
): ExecutedLine | undefined {
  const named = lines.findLast(isNamed);
  if (named !== undefined) return named;
  // The last line before a crash is the one that failed, unless the story blames a request.
  const ids = crashedAt === null ? cited : cited.filter((id) => id === marked);
  const senders = ids.flatMap((id) => lines.filter(({ messages }) => messages.includes(id)));
  if (lines.some(repliesLate)) {
    const isLost = (id: number): boolean => run.drops.has(id) && cited.includes(id);
    const delay = senders.find(({ messages }) => messages.some(isLost)) ?? findLongestWait(lines);
    if (delay !== undefined) return delay;
  }
  return senders[0] ?? lines.at(-1);
}

function findLongestWait(lines: readonly ExecutedLine[]): ExecutedLine | undefined {
  const waiting = lines.filter(({ waited }) => waited !== undefined);
  return waiting.sort((a, b) => (b.waited ?? 0) - (a.waited ?? 0))[0];
}

/** A handler that does not reply may be healthy, as one for gossip is. It is not if it threw. */
function isFaulty({ node, lines }: Execution, run: Run): boolean {
  if (lines.some(losesData)) return true;
  if (!lines.some(hasFact)) return false;
  const throwing = new Set(listThrowingLines(run, node).map(formatSource));
  return lines.some((line) => throwing.has(formatSource(line)));
}

function hasFacts({ lines }: Execution): boolean {
  return lines.some(hasFact);
}
