/** The wording for machine faults: event-triggered kills, power losses and clock skew. */
import { type ClockSkew, type CrashPoint, type LostWrite, NS_PER_MS } from "@gossip-glomers/trace";
import { pluralize } from "../english.ts";
import { truncateLine } from "../excerpts.ts";
import { formatDuration } from "../time.ts";

/** A step names this many lost writes, and counts the rest. The history lists them all. */
const MAX_LISTED_LOSSES = 3;

export const MACHINE_FAULT_WORDING = {
  "step-killed-at": (p: { node: string; point: CrashPoint }): string =>
    `${p.node} is killed ${describePoint(p.point)}`,
  "step-power-lost": (p: { node: string; point: CrashPoint | null; lost: readonly LostWrite[] }): string => {
    const event =
      p.point === null ? `${p.node} loses power` : `${p.node} loses power ${describePoint(p.point)}`;
    if (p.lost.length === 0) return `${event}; its disk is intact`;
    const losses = p.lost.slice(0, MAX_LISTED_LOSSES).map(describeLoss);
    if (p.lost.length > losses.length) losses.push(`${p.lost.length - losses.length} more`);
    return `${event}; unsynced data is lost: ${losses.join("; ")}`;
  },
  "step-clock-skewed": (p: { node: string } & ClockSkew): string => {
    const jump = `jumps ${p.offsetMs < 0 ? "back" : "ahead"} by ${formatDuration(Math.abs(p.offsetMs) * NS_PER_MS)}`;
    const drift = `runs ${Math.abs(p.driftPercent)} % ${p.driftPercent < 0 ? "slow" : "fast"}`;
    if (p.driftPercent === 0) return `${p.node}'s wall clock ${jump}`;
    return p.offsetMs === 0
      ? `${p.node}'s wall clock ${drift}`
      : `${p.node}'s wall clock ${jump}, and ${drift}`;
  },
  "step-clock-reset": (p: { node: string }): string => `${p.node}'s wall clock is reset to the correct time`,
};

function describePoint({ when, event, type }: CrashPoint): string {
  const actions = {
    send: `sends ${type ?? "a message"}`,
    write: "writes to its disk",
    sync: "syncs its disk",
  };
  return `just ${when} it ${actions[event]}`;
}

function describeLoss(write: LostWrite): string {
  const path = truncateLine(write.path);
  if (write.kind === "entry") return `a change to the directory entry ${path}`;
  if (write.count === 1) return `${write.isTorn ? "part of " : ""}the last write to ${path}`;
  const writes = `the last ${pluralize(write.count, "write")} to ${path}`;
  return write.isTorn ? `${writes}, the first in part` : writes;
}
