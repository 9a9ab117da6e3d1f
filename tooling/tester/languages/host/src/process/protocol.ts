/**
 * The protocol between the simulator and a *runner*. A runner is our code inside a node's process. It lets
 * the process run only when the simulator grants a turn.
 *
 * A process reads requests from a FIFO, and answers each with one reply on descriptor 4. A request is a line of words,
 * of which the last is the length of the payload that follows. A reply is one line of JSON in ASCII:
 * `[CLOCK, WAKE_AT, [EFFECT, ...]]`. Times are nanoseconds since the run began. CLOCK is the latest time that the process
 * has read, and WAKE_AT is -1 if it waits only for input. A process exits when its requests end.
 *
 * The fork server has its requests on descriptor 3. It answers these two with the effect `["forked", REAL_PID]`:
 *
 *     start 0                   go on in a child, and exit, so that the simulator has nothing to reap
 *     fork SEED PID LENGTH      create the FIFO that the payload names, and fork a node, which opens and unlinks it
 *
 * It answers these two, which come from `shared-core.ts`, with no effect:
 *
 *     pin PID THREAD NODE_PID... 0      confine the simulator's thread and these nodes to the core that the thread is on
 *     unpin PID THREAD NODE_PID... 0    give them all the cores of the simulator's process again
 *
 * A node gets these:
 *
 *     turn NOW WALL_MS WALL_NS STEPS PAUSE_MS LENGTH    run until all threads wait; the payload is for stdin.
 *                                                       STEPS is -1 if no pause is planned
 *     answer LENGTH                                     go on with the turn, after a last effect `ask` or `more`
 *     inspect NOW 0                                     the run is over: report any remaining effects
 *
 * `lockstep-process.ts` applies these effects, and leaves all others to the language's `ProcessInstrumentation`:
 *
 *     out BYTES ..., err BYTES           a write, with a character for each byte
 *     exit CODE, signal NAME             the process has ended
 *     wall                               the program has read the wall clock for the first time
 *     unsupported ACTION [FILE LINE]     it has ended, because it needs a feature that requires real time
 *     divergence ACTION [FILE LINE]      it goes on, but differs so much from a real one that a failure proves nothing
 *     ask ...                            it needs the instrumentation's answer
 *     more                               this is a partial batch, and more effects follow
 *     frame FUNCTION FILE LINE           a stack frame in user code, innermost first
 *
 * A runner that knows only addresses gives the place of `unsupported` and `divergence` in its own form.
 *
 * On SIGURG, a node that is within a turn replies with its effects so far and the running thread's frames, and exits.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";

/** Something that the process has done. Each item is a JSON value. */
export type Effect = readonly [kind: string, ...details: unknown[]];

export interface Reply {
  readonly clock: Nanoseconds;
  /** Null if the process waits only for input. */
  readonly wakeAt: Nanoseconds | null;
  readonly effects: readonly Effect[];
}

/** The process violated the runner protocol. This is always a bug in the runner, never in the node. */
export class ProtocolError extends Error {
  override readonly name: string = "ProtocolError";
}

/** @throws {ProtocolError} */
export function parseReply(line: string): Reply {
  const reply = parseJson(line);
  if (Array.isArray(reply)) {
    const [clock, wakeAt, effects]: unknown[] = reply;
    const hasTimes = typeof clock === "number" && typeof wakeAt === "number";
    if (hasTimes && Array.isArray(effects) && effects.every(isEffect))
      return { clock, wakeAt: wakeAt < 0 ? null : wakeAt, effects };
  }
  throw new ProtocolError(`${JSON.stringify(line.slice(0, 80))} is no reply`);
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function isEffect(value: unknown): value is Effect {
  return Array.isArray(value) && typeof value[0] === "string";
}

/** @throws {ProtocolError} if the effect has no string at this index */
export function readString(effect: Effect, index: number): string {
  const value = effect[index];
  if (typeof value === "string") return value;
  throw new ProtocolError(`item ${index} of the effect "${effect[0]}" is no string`);
}

/** @throws {ProtocolError} if the effect has no number at this index */
export function readNumber(effect: Effect, index: number): number {
  const value = effect[index];
  if (typeof value === "number") return value;
  throw new ProtocolError(`item ${index} of the effect "${effect[0]}" is no number`);
}
