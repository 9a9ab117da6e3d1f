/**
 * Folds an execution's loops and repeated calls, so that a listing shows each statement once. A statement
 * that ran several times has several *visits*, and we choose the visit that is relevant to the failure:
 *
 *     1. Drop the loop iterations that concern other keys, values or peers.
 *     2. Find the *anchor*: the most relevant line, such as the one that sent a cited message.
 *     3. Find the *pivot*: a line in the loop iteration to show. If the anchor is in a loop, it is the pivot.
 *     4. For every other statement, choose the visit that is nearest to the pivot.
 */
import type { FailureTopic } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Execution, Run } from "@gossip-glomers/trace";
import { keepTopicIterations } from "./follow-topic.ts";
import type { LineTree, Subtree } from "./line-tree.ts";
import {
  changesState,
  hasFact,
  isInInterference,
  isNamed,
  isProven,
  isSuspect,
  listStatements,
  repliesLate,
  skipsCode,
  stopsResending,
  toFoldKey,
} from "./lines.ts";

/** The facts about a failure that decide which loop iterations are relevant. */
export interface LoopRelevance {
  readonly run: Run;
  readonly topic: FailureTopic;
  /** The ids of the story's messages, the most important first. */
  readonly cited: readonly number[];
  /**
   * The node that sent the wrong reply. If the code loops over peers, we list the iteration for this node.
   */
  readonly replier: string | undefined;
  /** The id of the root-cause step's message, which the diagram marks. */
  readonly marked: number | undefined;
}

/** Some of the lines of one execution. */
export interface Excerpt {
  readonly execution: Execution;
  /** In the order in which they ran. */
  readonly lines: readonly ExecutedLine[];
  readonly tree: LineTree;
}

/** @param proposed - a line whose iteration must be listed. It becomes the anchor. */
export function foldLoops(
  execution: Execution,
  tree: LineTree,
  focus: LoopRelevance,
  proposed?: ExecutedLine,
): Excerpt {
  const statements = listStatements(execution);
  const lines = keepRelevantIterations(execution, statements, tree, focus, proposed);
  const anchor = proposed ?? findAnchor(execution, lines, focus);
  if (anchor === undefined) return { execution, lines: [], tree };

  // An interference is often harmless, so prefer the iteration that the diagram marks.
  const isMarked = (line: ExecutedLine): boolean => hasMarkedMessage(line, focus);
  const isOnlyInterference = anchor !== proposed && isInInterference(anchor) && !isProven(anchor);
  const markedPivot = isOnlyInterference ? lines.findLast(isMarked) : undefined;
  const pivot = markedPivot ?? findPivot(lines, anchor, focus.cited);
  const isRequired = (line: ExecutedLine): boolean =>
    isNamed(line) || isInInterference(line) || isMarked(line);
  const required = [anchor, pivot, ...lines.filter(isRequired)];
  const shown = chooseVisits(lines, tree, required, pivot);
  // A passed error check is routine, unless it made a listed call, as in `if err := load(); err != nil`.
  const listable = new Set(statements);
  const isListable = (line: ExecutedLine): boolean =>
    listable.has(line) || (line.role === "minor" && line.action === "check");
  return { execution, tree, lines: execution.lines.filter((line) => shown.has(line) && isListable(line)) };
}

function hasMarkedMessage(line: ExecutedLine, { marked }: LoopRelevance): boolean {
  return line.messages.some((id) => id === marked);
}

/** Drops the iterations for other keys or values, and then those for peers other than the replying node. */
function keepRelevantIterations(
  execution: Execution,
  statements: readonly ExecutedLine[],
  tree: LineTree,
  focus: LoopRelevance,
  proposed: ExecutedLine | undefined,
): readonly ExecutedLine[] {
  const { run, topic, cited, replier } = focus;
  const isPinned = (line: ExecutedLine): boolean =>
    line === proposed ||
    isSuspect(line) ||
    isProven(line) ||
    isInInterference(line) ||
    hasMarkedMessage(line, focus);
  const onTopic = keepTopicIterations(statements, tree, topic, run, statements.filter(isPinned));
  if (execution.node === replier) return onTopic;

  const lostSends = onTopic.filter(
    ({ messages }) => messages.some((id) => cited.includes(id)) && messages.some((id) => run.drops.has(id)),
  );
  const pinned = [...onTopic.filter(isPinned), ...lostSends];
  return keepTopicIterations(onTopic, tree, { value: `"${replier}"` }, run, pinned);
}

/**
 * Chooses a visit of each statement, with the conditions, iterations and calls that led to it. Stays within
 * the calls and iterations that are already chosen, where it can.
 */
function chooseVisits(
  lines: readonly ExecutedLine[],
  tree: LineTree,
  required: readonly ExecutedLine[],
  pivot: ExecutedLine,
): ReadonlySet<ExecutedLine> {
  const shown = new Set<ExecutedLine>();
  const entered = new Set<Subtree>();
  function show(line: ExecutedLine): void {
    for (const each of [line, ...tree.listContext(line)]) {
      shown.add(each);
      const continuation = tree.getContinuation(each);
      if (continuation !== undefined) shown.add(continuation);
    }
    for (const subtree of tree.listSubtrees(line)) entered.add(subtree);
  }
  const listUnentered = (line: ExecutedLine): Subtree[] =>
    tree.listSubtrees(line).filter((each) => !entered.has(each));
  // If calls ran concurrently, such as one per peer, show only one, because their lines would interleave.
  const isConcurrent = (subtree: Subtree): boolean =>
    [...entered].some((other) => other.key === subtree.key && interleave(subtree, other));

  required.forEach(show);
  const pickVisit = createVisitPicker(lines, pivot);
  for (const visits of Map.groupBy(lines, toFoldKey).values()) {
    if (visits.some((line) => shown.has(line))) continue;
    const candidates = visits.some(hasFact)
      ? visits.filter(hasFact)
      : visits.filter((line) => !listUnentered(line).some(isConcurrent));
    // Prefer the visits that add the fewest calls and iterations to the listing.
    const byAddedCount = Map.groupBy(candidates, (line) => listUnentered(line).length);
    const cheapest = byAddedCount.get(Math.min(...byAddedCount.keys())) ?? [];
    const picked = pickVisit(cheapest, visits);
    if (picked !== undefined) show(picked);
  }
  return shown;
}

/** Whether a call or iteration waited, and overlapped in time with `other` without being a part of it. */
function interleave({ lines }: Subtree, other: Subtree): boolean {
  const [first] = lines;
  const last = lines.at(-1);
  if (first === undefined || last === undefined) return false;
  const isUninterrupted = first.segment !== undefined && first.segment === last.segment;
  if (isUninterrupted || other.lines.includes(first)) return false;
  // A call whose request was lost may have no later lines. Treat it as still running.
  const isPending = other.lines.some(
    ({ messages, arrivals }) => messages.length > 0 && arrivals === undefined,
  );
  const hasStartedTogether = first.segment === other.lines[0]?.segment;
  const startsInTime =
    (isPending && hasStartedTogether) || (first.order ?? 0) < (other.lines.at(-1)?.order ?? 0);
  return startsInTime && (other.lines[0]?.order ?? 0) < (last.order ?? 0);
}

/**
 * Returns a function that picks the candidate nearest to `pivot`, on the side that is in the pivot's
 * iteration.
 */
function createVisitPicker(lines: readonly ExecutedLine[], pivot: ExecutedLine) {
  const indexes = new Map(lines.map((line, index) => [line, index]));
  const indexOf = (line: ExecutedLine): number => indexes.get(line) ?? -1;
  const firstIterationIndex = lines.findIndex((line) => toFoldKey(line) === toFoldKey(pivot));
  return (candidates: readonly ExecutedLine[], visits: readonly ExecutedLine[]) => {
    const before = candidates.findLast((line) => indexOf(line) < indexOf(pivot));
    const after = candidates.find((line) => indexOf(line) > indexOf(pivot));
    // Check whether this line precedes the pivot in the first iteration. All iterations have the same line
    // order.
    const precedesPivot = visits.some((line) => indexOf(line) < firstIterationIndex);
    return precedesPivot ? (before ?? after) : (after ?? before);
  };
}

/**
 * Returns the pivot: a line in the loop iteration that we will list. If `anchor` is outside the loop (the
 * reply, for example), picks the last iteration that, in order of preference:
 * 1. has a cited message, and then skipped work that the reply therefore lacks;
 * 2. has a cited message;
 * 3. changed state.
 */
function findPivot(
  lines: readonly ExecutedLine[],
  anchor: ExecutedLine,
  cited: readonly number[],
): ExecutedLine {
  const linesBySource = Map.groupBy(lines, toFoldKey);
  const isRepeated = (line: ExecutedLine): boolean => (linesBySource.get(toFoldKey(line))?.length ?? 0) > 1;
  if (isRepeated(anchor) || isInInterference(anchor) || stopsResending(anchor)) return anchor;
  // Count the body of a repeated `if` as part of the loop, even if it ran only once.
  const isInLoop = (line: ExecutedLine, index: number): boolean => {
    const previous = lines[index - 1];
    return isRepeated(line) || (previous?.action === "branch" && !previous.isFalse && isRepeated(previous));
  };
  const inStory = lines.filter(
    (line, index) => line.messages.some((id) => cited.includes(id)) && isInLoop(line, index),
  );
  const precedesSkip = (line: ExecutedLine): boolean => {
    const next = lines[lines.indexOf(line) + 1];
    return next !== undefined && next.thread === line.thread && skipsCode(next);
  };
  const change = lines.findLast((line, index) => changesState(line) && isInLoop(line, index));
  return inStory.findLast(precedesSkip) ?? inStory.at(-1) ?? (isProven(anchor) ? anchor : (change ?? anchor));
}

/** Returns the anchor: the execution's most relevant line. It is always listed, but need not be in a loop. */
function findAnchor(
  { crashedAt }: Execution,
  lines: readonly ExecutedLine[],
  { run, cited, marked, replier }: LoopRelevance,
): ExecutedLine | undefined {
  const proven = lines.findLast(isProven) ?? lines.findLast(isInInterference);
  if (proven !== undefined) return proven;
  const suspect = lines.findLast(isSuspect);
  if (suspect !== undefined) return suspect;
  // After a crash, pick the line that sent the blamed message, or else the last executed line.
  const ids = crashedAt === null ? cited : cited.filter((id) => id === marked);
  const senders = ids.flatMap((id) => lines.filter(({ messages }) => messages.includes(id)));
  // If the reply was late, pick the cause of the delay: a lost request, or else the longest wait.
  if (lines.some(repliesLate)) {
    const isLost = (id: number): boolean => run.drops.has(id) && cited.includes(id);
    const delay = senders.find(({ messages }) => messages.some(isLost)) ?? findLongestWait(lines);
    if (delay !== undefined) return delay;
  }
  const sendsToReplier = ({ messages: [id = -1] }: ExecutedLine): boolean =>
    crashedAt === null && replier !== undefined && run.messages.get(id)?.dest === replier;
  const change = crashedAt === null ? lines.findLast(changesState) : undefined;
  return senders[0] ?? lines.find(sendsToReplier) ?? change ?? lines.at(-1);
}

function findLongestWait(lines: readonly ExecutedLine[]): ExecutedLine | undefined {
  const waiting = lines.filter(({ waited }) => waited !== undefined);
  return waiting.sort((a, b) => (b.waited ?? 0) - (a.waited ?? 0))[0];
}
