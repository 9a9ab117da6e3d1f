/**
 * The details of faults that only virtual time has: where a kill landed, what a power loss destroyed, and how
 * a clock was off. The nemesis records them in its completions, by node:
 *
 *     kill         {"n1" {:point {:when "after", :event "send", :type "vote_ok", :occurrence 1}, :lost nil}}
 *     power-loss   {"n1" {:point nil, :lost [{:kind "entry", :path "/data/log"}]}}
 *     skew-clock   {"n1" {:offsetMs -2000, :driftPercent 0}}
 *
 * The types are declared with `type`, because an `interface` is not assignable to `Datum`.
 */
import { type Datum, isRecord, isVector } from "../datum.ts";

export const CRASH_SIDES = ["before", "after"] as const;

/**
 * The events that can trigger a kill. Each makes state visible outside the process. `write` covers any disk
 * change, including a rename.
 */
export const CRASH_EVENTS = ["send", "write", "sync"] as const;

/** The event at which a process is killed. */
export type CrashPoint = {
  readonly when: (typeof CRASH_SIDES)[number];
  readonly event: (typeof CRASH_EVENTS)[number];
  /** The type of the message that is sent. Null stands for any. */
  readonly type: string | null;
  /**
   * Which matching event triggers the kill (1 means the first). A fault script counts events from the start
   * of the fault. A history counts only events with the same timestamp as the kill.
   */
  readonly occurrence: number;
};

/** A change to the disk that had not been synced, and did not survive a power loss. */
export type LostWrite =
  /** The last `count` writes to a file. If `isTorn`, a prefix of the earliest lost write survived. */
  | { readonly kind: "data"; readonly path: string; readonly count: number; readonly isTorn: boolean }
  /** The creation, renaming or removal of a file or directory. */
  | { readonly kind: "entry"; readonly path: string };

export type Crash = {
  /** Null if the process was idle when it was killed. */
  readonly point: CrashPoint | null;
  /** Null unless the machine lost power. A power loss that could not be simulated also has null. */
  readonly lost: readonly LostWrite[] | null;
};

/** A skewed wall clock jumps by `offsetMs`, and then runs fast by `driftPercent`. */
export type ClockSkew = { readonly offsetMs: number; readonly driftPercent: number };

/**
 * Parses the details of a kill. A value that is not a record, such as Jepsen's `:killed`, means a plain kill.
 */
export function readCrash(value: Datum): Crash {
  if (!isRecord(value)) return { point: null, lost: null };
  const lost = isVector(value.lost) ? value.lost.flatMap((write) => readLostWrite(write) ?? []) : null;
  return { point: readCrashPoint(value.point), lost };
}

function readCrashPoint(value: Datum | undefined): CrashPoint | null {
  if (!isRecord(value)) return null;
  const when = CRASH_SIDES.find((side) => side === value.when);
  const event = CRASH_EVENTS.find((name) => name === value.event);
  const { type, occurrence } = value;
  if (when === undefined || event === undefined || typeof occurrence !== "number") return null;
  return { when, event, type: typeof type === "string" ? type : null, occurrence };
}

function readLostWrite(value: Datum): LostWrite | null {
  if (!isRecord(value) || typeof value.path !== "string") return null;
  const { path, count, isTorn } = value;
  if (typeof count !== "number") return { kind: "entry", path };
  return { kind: "data", path, count, isTorn: isTorn === true };
}

export function readClockSkew(value: Datum | undefined): ClockSkew | null {
  if (!isRecord(value)) return null;
  const { offsetMs, driftPercent } = value;
  return typeof offsetMs === "number" && typeof driftPercent === "number" ? { offsetMs, driftPercent } : null;
}
