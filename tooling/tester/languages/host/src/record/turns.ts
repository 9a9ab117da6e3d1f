/**
 * Keeps each iteration of a waiting loop in one execution. A *worker* is a loop that messages feed, through a
 * queue, a channel or a mailbox, and a *turn* is one of its iterations. A turn that a single message wakes
 * belongs to that message's execution. Any other turn is an execution of its own, as a timer's tick is.
 */
import type { RunningCall } from "./calls.ts";
import {
  type Draft,
  type DraftLine,
  holdsMissingValue,
  listCallers,
  type RunRecords,
  type Statement,
} from "./drafts.ts";

/** Why a call is running now. */
interface Wakeup {
  /** Whether time has passed or input has arrived since the call's latest line. */
  readonly hasWaited: boolean;
  /** Whether the same is true of the current turn, since it took up its work. */
  readonly hasTurnWaited: boolean;
  /** Whether the same is true of the turn's first line. If not, the turn's work was already in the queue. */
  readonly hasHeaderWaited: boolean;
  /** Whether `cause` may be only one of several messages that have given the loop work. */
  readonly mayHaveBacklog: boolean;
  /** The execution of the message that is being handled, or undefined if a timer fired. */
  readonly cause: Draft | undefined;
  readonly isReply: boolean;
}

/**
 * Decides where the next statement of `call` belongs, if `loop` is a worker or now turns out to be one.
 *
 * @param loop - `call` itself, or a caller that waits for it
 * @returns "cause" for the execution of the waking message, "own" for a new execution, "same" for the turn's
 * execution, or undefined to leave the choice to the rules for other code
 */
export function placeInTurn(
  call: RunningCall,
  loop: RunningCall,
  statement: Statement,
  { hasWaited, hasTurnWaited, hasHeaderWaited, mayHaveBacklog, cause, isReply }: Wakeup,
): "cause" | "own" | "same" | undefined {
  const { turn } = loop;
  if (turn === undefined) return undefined;
  const isNewTurn = call === loop && statement === turn.header.statement;
  const isOwn = turn.draft.lines[0] === turn.header;
  const isBlocked = call.latest?.hasSent === true || call.latest?.statement.action === "lock";
  // An idle worker has run only its loop's header, and the statement that waits for work.
  const hasWork = turn.hasWork || turn.header.statement.isOverChannel || turn.header.values.length > 0;
  const isBusy = hasWork || (isOwn && turn.draft.lines.length > 2);
  // A function that the loop calls may have an event loop of its own, so a new request can wake it
  // even while the turn is busy.
  const isIdle = isNewTurn || (!isBlocked && (!isBusy || (call !== loop && !isReply && !isOwn)));
  const isWoken = hasWaited && !mayHaveBacklog && cause !== undefined && cause !== turn.draft;
  if (isWoken && isIdle && (loop.isWorker || !isReply)) return "cause";
  if (!loop.isWorker) return undefined;
  const isInBacklog = mayHaveBacklog || (isOwn && !hasHeaderWaited);
  if (isNewTurn) return hasTurnWaited || isInBacklog ? "own" : undefined;
  if (isBusy || isBlocked || (isOwn && !hasWaited)) return "same";
  return hasWaited ? "own" : undefined;
}

/**
 * Drops the first of two finished passes of a loop, with the calls that it made. Keeps a pass that the report
 * cites, and the last one that held the missing value.
 */
export function dropPass(headers: readonly DraftLine[], run: RunRecords): void {
  const [header, next] = headers;
  if (header === undefined || next?.draft !== header.draft) return;
  const { draft } = header;
  const start = draft.lines.lastIndexOf(header);
  if (start === -1) return;
  const recent = draft.lines.splice(start);
  const pass: DraftLine[] = [];
  const later: DraftLine[] = [];
  for (const line of recent) {
    const inLoop =
      line.call === header.call ? line : listCallers(line).find(({ call }) => call === header.call);
    if (inLoop !== undefined && inLoop.order >= header.order)
      (inLoop.order < next.order ? pass : later).push(line);
  }
  const holds = (line: DraftLine): boolean => holdsMissingValue(line, run);
  const isCited = pass.some(({ messages }) => messages.some((id) => run.cited.has(id)));
  const dropped = new Set(isCited || (pass.some(holds) && !later.some(holds)) ? [] : pass);
  for (const line of recent) {
    if (!dropped.has(line)) draft.lines.push(line);
    else draft.omittedLineCount += 1;
  }
}

/**
 * Counts a pass that waited, and returns the loop's total in its execution. A handler may run one retry loop per
 * peer, and the recording would grow with the cluster if each had a limit of its own. Loops that began later may
 * be nested in this one, so their totals start again.
 */
export function countSharedPass({ draft, statement }: DraftLine): number {
  draft.passCounts ??= new Map();
  const statements = [...draft.counts.keys()];
  for (const later of statements.slice(statements.indexOf(statement) + 1)) draft.passCounts.delete(later);
  const count = (draft.passCounts.get(statement) ?? 0) + 1;
  draft.passCounts.set(statement, count);
  return count;
}
