/**
 * The protocol between the simulator and a process that takes turns with it.
 *
 * The process reads requests on descriptor 3, and answers each with one reply on descriptor 4. A request is a line of
 * words, of which the last is the length of the payload that follows:
 *
 *     turn NOW WALL_MS WALL_NS STEPS PAUSE_MS LENGTH    run until all threads wait; the payload is for stdin
 *     inspect NOW 0                                     the run is over: report what is left to say
 *     answer LENGTH                                     go on with the turn; the payload answers the effect `ask`
 *
 * A reply is one line of JSON in ASCII, `[WAKE_AT, [EFFECT, ...]]`. Times are nanoseconds since the run began. STEPS is
 * -1 if no pause is planned, and WAKE_AT is -1 if the process waits only for input.
 */
import type { Nanoseconds } from "@gossip-glomers/history";

/** Something that the process has done. Each item is a JSON value. */
export type Effect = readonly [kind: string, ...details: unknown[]];

export interface Reply {
  /** Null if the process waits only for input. */
  readonly wakeAt: Nanoseconds | null;
  readonly effects: readonly Effect[];
}

/** The process has broken the protocol. That is a fault of the runner within it, and never of the node. */
export class ProtocolError extends Error {
  override readonly name: string = "ProtocolError";
}

/** @throws {ProtocolError} */
export function parseReply(line: string): Reply {
  const reply = parseJson(line);
  if (Array.isArray(reply)) {
    const [wakeAt, effects]: unknown[] = reply;
    if (typeof wakeAt === "number" && Array.isArray(effects) && effects.every(isEffect))
      return { wakeAt: wakeAt < 0 ? null : wakeAt, effects };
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
