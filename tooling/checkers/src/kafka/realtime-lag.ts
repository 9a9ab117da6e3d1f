/**
 * Realtime lag: for how long a log was known to hold more than a poller had seen. It never affects the
 * verdict.
 *
 * Suppose that offset 1 is acknowledged at 3 s, and a poll that begins at 4 s does not return it. Then offset
 * 0 stopped being the end of the log by 3 s, and the poll lags by at least one second.
 */
import {
  countBefore,
  type DatumRecord,
  Float,
  followCalls,
  getOrAdd,
  itemsOf,
  type Nanoseconds,
  type Process,
} from "@gossip-glomers/history";
import { type Identity, identityOf } from "../datum/identity.ts";
import type { LogAnalysis } from "./analysis.ts";
import { datumOf } from "./cases.ts";
import type { LogOperation, Message } from "./messages.ts";

export interface Lag {
  /** When the poll was invoked. */
  readonly time: Nanoseconds;
  readonly process: Process;
  readonly key: Identity;
  readonly lag: Nanoseconds;
}

/** The time at which a log was first known to reach an offset. */
interface HighWaterMark {
  readonly offset: number;
  readonly time: Nanoseconds;
}

/** The position of a process that has not seen any message of a key. */
const NO_OFFSET = -1;

/** Returns the first poll with the greatest lag, or null if no acknowledged poll had a key. */
export function worstRealtimeLag({ history, completed, logOperationAt }: LogAnalysis): Lag | null {
  const marksByKey = highWaterMarks(completed);
  // For each process, the highest offset that it has seen of each assigned key.
  const positionsByProcess = new Map<Process, Map<Identity, number>>();
  let worst: Lag | null = null;
  followCalls(
    history,
    (invocation) => invocation.time,
    (completion, invokedAt) => {
      const { type, f, process, value, index } = completion;
      if (type !== "ok") return;
      const positions = getOrAdd(positionsByProcess, process, () => new Map<Identity, number>());
      if (f === "subscribe") positions.clear();
      if (f === "assign") {
        // A key that was already assigned keeps its position.
        const keys = (itemsOf(value) ?? []).map(identityOf);
        positionsByProcess.set(process, new Map(keys.map((key) => [key, positions.get(key) ?? NO_OFFSET])));
      }
      if (f !== "poll" && f !== "txn") return;

      const { polls = [], sends = [] } = logOperationAt.get(index) ?? {};
      for (const { key, messages } of [...polls, ...sends]) {
        positions.set(key, Math.max(positions.get(key) ?? NO_OFFSET, highestOffset(messages)));
      }
      const time = invokedAt ?? completion.time;
      for (const [key, offset] of positions) {
        const lag = Math.max(0, time - timeOfFirstMarkAbove(marksByKey.get(key) ?? [], offset));
        if (worst === null || lag > worst.lag) worst = { time, process, key, lag };
      }
    },
  );
  return worst;
}

/** Returns the lag as it appears in the result, in seconds. */
export function lagRecord(worst: Lag | null): DatumRecord {
  if (worst === null) return { time: new Float(0), lag: new Float(0) };
  const process = worst.process === "nemesis" ? null : worst.process;
  return { time: toSeconds(worst.time), process, key: datumOf(worst.key), lag: toSeconds(worst.lag) };
}

function toSeconds(time: Nanoseconds): number | Float {
  const seconds = time / 1e9;
  return Number.isInteger(seconds) ? new Float(seconds) : seconds;
}

function highestOffset(messages: readonly Message[]): number {
  return messages.reduce((highest, { offset }) => Math.max(highest, offset ?? NO_OFFSET), NO_OFFSET);
}

/** Returns each key's marks, which ascend in both offset and time. */
function highWaterMarks(completed: readonly LogOperation[]): ReadonlyMap<Identity, readonly HighWaterMark[]> {
  const marksByKey = new Map<Identity, HighWaterMark[]>();
  for (const { operation, polls, sends } of completed) {
    if (operation.type === "fail") continue;
    for (const { key, messages } of [...polls, ...sends]) {
      const marks = getOrAdd(marksByKey, key, () => []);
      const offset = highestOffset(messages);
      if (offset > (marks.at(-1)?.offset ?? NO_OFFSET)) marks.push({ offset, time: operation.time });
    }
  }
  return marksByKey;
}

/** Returns Infinity if the log never grew beyond the offset. */
function timeOfFirstMarkAbove(marks: readonly HighWaterMark[], offset: number): Nanoseconds {
  const position = countBefore(marks, (mark) => mark.offset, offset + 1);
  return marks[position]?.time ?? Number.POSITIVE_INFINITY;
}
