/**
 * Finds the part of a node's transcript to replay, and the messages to stop before.
 *
 * We derive both from the first finding's explanation. Its steps cite messages by id, so new kinds of
 * findings need no change here. A step has `isRootCause` if it is the root cause, and `isWrong` if it is an
 * incorrect reply to a client. The *focus* is the transcript line closest to the mistake.
 *
 * For example, in this transcript the read loses the value 7:
 *
 *     0 in   init          2 in   broadcast 7      4 in   read            6 in   broadcast 8
 *     1 out  init_ok       3 out  broadcast_ok     5 out  read_ok []      7 out  broadcast_ok
 *
 *     the finding                              focus   replayed   stops before   wrong output
 *     cites line 2, and marks line 5 as wrong  5       0-5        2 and 4        5
 *     cites line 2, and blames an omission     2       0-3        2              none
 *     does not mention this node               none    0-7        0              none
 */
import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import { isExactRecord, type TraceEvent } from "@gossip-glomers/trace";
import { extractTranscript, type Input, type Output, type TranscriptLine } from "./transcript.ts";

export interface ReplayTarget {
  readonly node: string;
  /** The node's transcript from its last start up to its mistake. */
  readonly transcript: readonly TranscriptLine[];
  /**
   * The inputs that led to the mistake, such as a write and the read that later missed it. There can be
   * several, because the trace does not show which of them the program mishandled.
   */
  readonly stopPoints: readonly Input[];
  /**
   * The incorrect output. Null if the mistake is an omission, or if only a combination of outputs is wrong.
   */
  readonly wrongOutput: Output | null;
}

/** An index into a transcript. */
type Position = number;

/** Extends the target's transcript to the node's next restart, or else to the end of the run. */
export function extendTranscript(
  { node, transcript }: ReplayTarget,
  events: readonly TraceEvent[],
): readonly TranscriptLine[] {
  const [first] = transcript;
  if (first === undefined) return [];
  const all = extractTranscript(events, node);
  const start = findFirst(all, (line) => line.at === first.at && messageId(line) === messageId(first)) ?? 0;
  const restart = findFirst(all, (line, position) => position > start && isInit(line));
  return all.slice(start, restart ?? all.length);
}

/**
 * Returns what to replay for a node. If the finding points to none of the node's lines, the replay covers
 * everything since the node's last start.
 */
export function findReplayTarget(
  node: string,
  events: readonly TraceEvent[],
  [finding]: readonly Finding[],
): ReplayTarget {
  const transcript = extractTranscript(events, node);
  const steps = finding?.story.steps ?? [];
  const cited = findCitedLines(transcript, steps);
  const focus = cited[0] ?? findUncitedFocus(transcript, finding?.messages ?? []);

  const end = focus === null ? transcript.length - 1 : findLastLine(transcript, focus, cited);
  // A restarted node has lost its memory, so everything before its last `init` is irrelevant.
  const start = findLast(transcript, (line, position) => position <= end && isInit(line)) ?? 0;
  const replayed = transcript.slice(start, end + 1);

  const inRange = (focus === null ? [] : [focus, ...cited]).filter((at) => start <= at && at <= end);
  // If the finding cites messages, stop at those, and ignore node faults such as an exit. An exit would point
  // us to the last input, but the node may have exited before reading it. The cited input is the real cause.
  const messages = inRange.filter((at) => transcript[at] !== undefined && !isNodeFault(transcript[at]));
  const evidence = messages.length > 0 ? messages : inRange;
  return {
    node,
    transcript: replayed,
    stopPoints: findTriggeringInputs(transcript, evidence.length > 0 ? evidence : [start]),
    wrongOutput: focus === null ? null : findWrongOutput(replayed, steps),
  };
}

/** Returns the lines that the steps cite, the most relevant first. A line may appear twice. */
function findCitedLines(transcript: readonly TranscriptLine[], steps: readonly StoryStep[]): Position[] {
  return sortByRelevance(steps)
    .map((step) => findFirst(transcript, (line) => isCitedBy(line, step)))
    .filter((position) => position !== null);
}

/** Orders the steps: the root cause, the wrong replies, then the rest. A step may appear twice. */
function sortByRelevance(steps: readonly StoryStep[]): readonly StoryStep[] {
  const rootCause = steps.find(({ isRootCause }) => isRootCause === true);
  const wrong = steps.filter(({ isWrong }) => isWrong === true);
  if (rootCause === undefined) return [...wrong, ...steps];
  // If the root cause is something that the node failed to do, its step cites no message. The preceding steps
  // are then the best evidence.
  const leadUp = steps.slice(0, steps.indexOf(rootCause)).toReversed();
  return [rootCause, ...wrong, ...leadUp, ...steps];
}

/**
 * Chooses a focus when no step cites this node's transcript. Prefers a protocol violation, such as a
 * malformed line or an exit, because that is certainly a mistake. The `listedMessages` are only a fallback,
 * since they may be correct.
 */
function findUncitedFocus(
  transcript: readonly TranscriptLine[],
  listedMessages: readonly number[],
): Position | null {
  return (
    findFirst(transcript, isNodeFault) ??
    findFirst(transcript, (line) => listedMessages.some((id) => messageId(line) === id))
  );
}

/**
 * Returns the last line to replay. If `focus` is an input, the replay also includes the node's reaction. It
 * ends at the most relevant later output that the finding cites. If there is none, it ends just before the
 * next input.
 */
function findLastLine(
  transcript: readonly TranscriptLine[],
  focus: Position,
  cited: readonly Position[],
): Position {
  if (transcript[focus]?.kind === "output") return focus;
  const citedOutput = cited.find((position) => position > focus && transcript[position]?.kind === "output");
  if (citedOutput !== undefined) return citedOutput;
  const nextInput = findFirst(transcript, ({ kind }, position) => position > focus && kind === "input");
  return (nextInput ?? transcript.length) - 1;
}

/**
 * Returns the last replayed line if it is a wrong reply or a protocol violation. Ignores `isRootCause`, because
 * the root-cause step may cite a correct message. For example, the network lost the message, and the node's
 * mistake was not to retry.
 */
function findWrongOutput(replayed: readonly TranscriptLine[], steps: readonly StoryStep[]): Output | null {
  const last = replayed.at(-1);
  if (last?.kind !== "output") return null;
  if (isNodeFault(last)) return last;
  return steps.some((step) => step.isWrong === true && isCitedBy(last, step)) ? last : null;
}

/** A step cites a message by its id. An output that never entered the network is matched by its time. */
function isCitedBy(line: TranscriptLine, { message, at }: StoryStep): boolean {
  return message === undefined ? isNodeFault(line) && line.at === at : messageId(line) === message;
}

/** Returns the inputs that caused the given lines, each once and in the transcript's order. */
function findTriggeringInputs(
  transcript: readonly TranscriptLine[],
  positions: readonly Position[],
): readonly Input[] {
  const triggers = new Set(positions.map((position) => findTrigger(transcript, position)));
  return transcript.filter(
    (line, position): line is Input => line.kind === "input" && triggers.has(position),
  );
}

/**
 * Returns the input that caused a line: the line itself if it is an input, the request if it is a reply, or
 * else the preceding input.
 */
function findTrigger(transcript: readonly TranscriptLine[], position: Position): Position | null {
  const line = transcript[position];
  if (line?.kind !== "output") return position;
  const before = transcript.slice(0, position);
  return (
    findLast(before, (earlier) => isReplyTo(line, earlier)) ??
    findLast(before, ({ kind }) => kind === "input")
  );
}

function isReplyTo(reply: Output, request: TranscriptLine): boolean {
  if (request.kind !== "input" || request.message.src !== reply.receiver) return false;
  const { body } = request.message;
  return isExactRecord(body) && body.msg_id !== undefined && body.msg_id === reply.inReplyTo;
}

/** Whether a line is an output that never entered the network: a malformed line, a late reply or an exit. */
function isNodeFault(line: TranscriptLine): boolean {
  return line.kind === "output" && line.id === null;
}

function messageId(line: TranscriptLine): number | null {
  return line.kind === "input" ? line.message.id : line.id;
}

function isInit(line: TranscriptLine): boolean {
  if (line.kind !== "input") return false;
  const { body } = line.message;
  return isExactRecord(body) && body.type === "init";
}

type LinePredicate = (line: TranscriptLine, position: Position) => boolean;

function findFirst(transcript: readonly TranscriptLine[], matches: LinePredicate): Position | null {
  const position = transcript.findIndex(matches);
  return position < 0 ? null : position;
}

function findLast(transcript: readonly TranscriptLine[], matches: LinePredicate): Position | null {
  const position = transcript.findLastIndex(matches);
  return position < 0 ? null : position;
}
