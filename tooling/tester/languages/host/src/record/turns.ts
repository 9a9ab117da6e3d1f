/**
 * Assigns each iteration of a worker loop to one execution.
 *
 * A *worker* is a loop that gets its work from message handlers, through a queue, a channel or a mailbox. A
 * *turn* is one of its iterations. We cannot see the queue, so we infer the source of a turn's work from its
 * timing:
 *
 * - If a single message wakes an idle worker, the turn belongs to that message's execution.
 * - Any other turn is a new execution, as a timer's tick is.
 * - A turn that has started its work stays in its execution, even if it waits again.
 */
import type { RunningCall, Turn } from "./calls.ts";
import type { Draft, Statement } from "./drafts.ts";

/** An idle worker has run at most its loop's header, and the statement that waits for work. */
const MAX_IDLE_LINES = 2;

/** Describes why a call is running now. "Waited" means that the current wakeup began after the event. */
interface Wakeup {
  /** Whether the call has waited since its latest line. */
  readonly hasWaited: boolean;
  /** Whether the current turn has waited since it started its work. */
  readonly hasTurnWaited: boolean;
  /** Whether the turn has waited since its loop header. If not, the turn's work was already in the queue. */
  readonly hasHeaderWaited: boolean;
  /** Whether `cause` may be only one of several messages that have given the loop work. */
  readonly mayHaveBacklog: boolean;
  /** The execution of the message that is being handled, or undefined if a timer fired. */
  readonly cause: Draft | undefined;
  /** Whether that message is a reply to one of the node's requests. */
  readonly isReply: boolean;
}

/** The execution that runs a worker's next statement. */
type Placement = "waking message" | "new execution" | "same execution";

/** How far the current turn has progressed. */
interface TurnState {
  /** Whether the next statement is the loop's header, and so begins another turn. */
  readonly isEnding: boolean;
  /** Whether the turn's execution began with the loop's header, rather than with a message handler. */
  readonly hasOwnExecution: boolean;
  /** Whether the call is waiting for a reply or a lock, rather than for work. */
  readonly isBlocked: boolean;
  /** Whether the turn has started its work. */
  readonly isBusy: boolean;
}

/**
 * Decides which execution runs the next statement of `call`, if `loop` is a worker or now turns out to be
 * one.
 *
 * @param loop - `call` itself, or a caller that waits for it
 * @returns undefined if the rules for ordinary code apply
 */
export function placeInTurn(
  call: RunningCall,
  loop: RunningCall,
  statement: Statement,
  { hasWaited, hasTurnWaited, hasHeaderWaited, mayHaveBacklog, cause, isReply }: Wakeup,
): Placement | undefined {
  const { turn } = loop;
  if (turn === undefined) return undefined;
  const { isEnding, hasOwnExecution, isBlocked, isBusy } = describeTurn(turn, call, loop, statement);

  // A function that the loop calls may contain an event loop, so a new request can wake it even in a busy
  // turn.
  const mayHaveInnerLoop = call !== loop && !isReply && !hasOwnExecution;
  const acceptsWork = isEnding || (!isBlocked && (!isBusy || mayHaveInnerLoop));
  const isWokenByOneMessage = hasWaited && !mayHaveBacklog && cause !== undefined && cause !== turn.draft;
  // A reply also wakes an ordinary retry loop, so it counts only for a loop that is known to be a worker.
  if (isWokenByOneMessage && acceptsWork && (loop.isWorker || !isReply)) return "waking message";
  if (!loop.isWorker) return undefined;

  if (isEnding) {
    const isDrainingQueue = mayHaveBacklog || (hasOwnExecution && !hasHeaderWaited);
    return hasTurnWaited || isDrainingQueue ? "new execution" : undefined;
  }
  if (isBusy || isBlocked) return "same execution";
  // The worker is idle. If it has waited, a timer or a backlog has now given it work.
  if (hasWaited) return "new execution";
  return hasOwnExecution ? "same execution" : undefined;
}

function describeTurn(turn: Turn, call: RunningCall, loop: RunningCall, next: Statement): TurnState {
  const { header, draft } = turn;
  const hasOwnExecution = draft.lines[0] === header;
  // A header such as `for job := range jobs` receives the work itself.
  const hasWork = turn.hasWork || header.statement.isOverChannel === true || header.values.length > 0;
  return {
    isEnding: call === loop && next === header.statement,
    hasOwnExecution,
    isBlocked: call.latest?.hasSent === true || call.latest?.statement.action === "lock",
    isBusy: hasWork || (hasOwnExecution && draft.lines.length > MAX_IDLE_LINES),
  };
}
