/** The wording of findings about goroutines, threads and tasks. Line params have the form `main.go:41`. */

import type { ConcurrencyUnit, MemoryAccess, Nanoseconds, ThreadWait } from "@gossip-glomers/trace";
import { pluralize } from "../english.ts";
import { formatRoughDuration } from "../time.ts";

export interface AccessParams extends Pick<MemoryAccess, "kind" | "expression"> {
  readonly line: string;
  /** If the line reads the value through a standard library package, that package's name. Otherwise null. */
  readonly reader: string | null;
}

export interface UnitParams {
  /** Defaults to "goroutine". */
  readonly unit?: ConcurrencyUnit;
}

function nameUnit({ unit }: UnitParams): string {
  return unit ?? "goroutine";
}

export interface LockParams extends UnitParams {
  readonly goroutine: number;
  readonly mutex: string;
  readonly isRead: boolean;
  readonly line: string;
}

/** `reads s.values at main.go:41`. */
function formatAccess({ kind, expression, line, reader }: AccessParams): string {
  const access = `${kind}s ${expression} at ${line}`;
  return reader === null ? access : `${access}, through ${reader}`;
}

function formatLock(lock: LockParams): string {
  const { goroutine, mutex, isRead, line } = lock;
  return `${nameUnit(lock)} ${goroutine} ${isRead ? "read-locks" : "locks"} ${mutex} at ${line}`;
}

export interface WaitParams extends Pick<ThreadWait, "on" | "callee">, UnitParams {
  readonly line: string;
}

interface RaceParams {
  readonly expression: string;
  readonly writeLine: string;
  readonly otherLine: string;
  readonly otherKind: MemoryAccess["kind"];
}

/** An access in a report of Go's race detector. */
export interface LoggedAccess {
  readonly kind: MemoryAccess["kind"];
  /** Null if the report has no stack trace for this access. */
  readonly line: string | null;
}

interface HoldParams extends UnitParams {
  readonly mutex: string;
  readonly lockLine: string;
}

export interface LockWaitParams extends HoldParams {
  readonly waitLine: string;
}

const WAIT_OBJECTS: { readonly [on in Exclude<ThreadWait["on"], "call">]: string } = {
  mutex: "for a mutex",
  send: "to send on a channel",
  receive: "to receive from a channel",
  select: "in a select",
  "wait-group": "for a WaitGroup",
  cond: "for a Cond",
  sleep: "in Sleep",
  loop: "in a loop",
  event: "for an Event",
  queue: "on a Queue",
  future: "for a future",
  semaphore: "for a Semaphore",
  join: "for another thread",
};

const THREAD_WAIT_OBJECTS: typeof WAIT_OBJECTS = {
  ...WAIT_OBJECTS,
  mutex: "for a lock",
  cond: "for a Condition",
  sleep: "in sleep",
};

/** `waits for a mutex at main.go:41`. */
function formatWait(wait: WaitParams): string {
  return `waits ${formatAwaited(wait)}`;
}

function formatAwaited({ on, callee, line, unit }: WaitParams): string {
  const objects = unit === undefined ? WAIT_OBJECTS : THREAD_WAIT_OBJECTS;
  return `${on === "call" ? `in ${callee}` : objects[on]} at ${line}`;
}

function formatRace({ expression, writeLine, otherLine, otherKind }: RaceParams): string {
  if (otherKind === "read") {
    return `Data race on ${expression}: ${writeLine} writes it while ${otherLine} reads it.`;
  }
  if (writeLine === otherLine) return `Data race on ${expression}: two goroutines write it at ${writeLine}.`;
  return `Data race on ${expression}: ${writeLine} and ${otherLine} write it concurrently.`;
}

function formatLoggedAccess({ kind, line }: LoggedAccess): string {
  return `a ${kind} ${line === null ? "elsewhere" : `at ${line}`}`;
}

interface CycleParams extends UnitParams {
  readonly node: string;
  readonly waitLines: readonly string[];
}

function formatCycle(cycle: CycleParams): string {
  const { node, waitLines } = cycle;
  const summary = `Deadlock in ${node}: ${waitLines.length} ${nameUnit(cycle)}s wait for each other`;
  // A headline has room for only two source locations. The facts list them all.
  if (waitLines.length !== 2) return `${summary}.`;
  return `${summary}, at ${[...new Set(waitLines)].join(" and ")}.`;
}

export const CONCURRENCY_WORDING = {
  "data-race": (p: RaceParams): string => formatRace(p),
  "accessed-at-once": (p: { node: string }): string =>
    `In ${p.node}, two goroutines accessed it at the same time, and no lock prevented that.`,
  "race-logged": (p: { earlier: LoggedAccess; later: LoggedAccess }): string =>
    `Data race between ${formatLoggedAccess(p.earlier)} and ${formatLoggedAccess(p.later)}.`,
  "race-logged-by": (p: { node: string }): string => `Go's race detector reported it in ${p.node}'s log.`,

  "mutex-leaked": (p: HoldParams & { node: string }): string =>
    `Deadlock in ${p.node}: ${p.lockLine} locked ${p.mutex}, and its ${nameUnit(p)} ended without unlocking.`,
  "waits-forever": (p: UnitParams & { waitLine: string }): string =>
    `Another ${nameUnit(p)} waits for it forever at ${p.waitLine}.`,
  "locked-twice": (p: LockWaitParams & { node: string }): string =>
    `Deadlock in ${p.node}: ${p.waitLine} waits for ${p.mutex}, which its ${nameUnit(p)} locked at ${p.lockLine}.`,
  "lock-cycle": (p: CycleParams): string => formatCycle(p),
  "waits-for-mutex": (p: LockWaitParams): string =>
    `${p.waitLine} waits for ${p.mutex}, locked at ${p.lockLine}.`,
  "waits-behind-writer": (p: LockWaitParams): string =>
    `${p.waitLine} waits for ${p.mutex} behind the writer at ${p.lockLine}.`,

  "handler-blocked": (p: WaitParams & { node: string; type: string }): string =>
    `${p.node} did not reply to "${p.type}": its handler ${formatWait(p)}.`,
  "waited-until-end": (p: { node: string; time: Nanoseconds }): string =>
    `It had waited ${formatRoughDuration(p.time)} when the run ended.`,
  "goroutines-blocked": (p: WaitParams & { node: string; count: number; time: Nanoseconds }): string => {
    const duration = `${p.count === 1 ? "for" : "the first for"} ${formatRoughDuration(p.time)}`;
    return `${pluralize(p.count, nameUnit(p))} in ${p.node} waited ${formatAwaited(p)} until the run ended, ${duration}.`;
  },
  "mutex-still-held": (p: HoldParams & { node: string; hasEnded: boolean }): string =>
    `${p.lockLine} locked ${p.mutex}${p.hasEnded ? `, and that ${nameUnit(p)} has ended` : ""}.`,
  "holder-waits": (p: HoldParams & WaitParams & { node: string }): string =>
    `The ${nameUnit(p)} that locked ${p.mutex} at ${p.lockLine} ${formatWait(p)}.`,
  "rpc-not-answered": (p: { type: string; to: string }): string =>
    `${p.to} never replied to its "${p.type}" request.`,
  "rpc-lost": (p: { type: string; to: string; isReplyLost: boolean }): string =>
    p.isReplyLost
      ? `${p.to}'s reply to its "${p.type}" request was lost.`
      : `Its "${p.type}" request to ${p.to} was lost.`,

  "handler-overtaken": (p: { node: string; line: string; time: Nanoseconds }): string =>
    `A handler in ${p.node} was preempted at ${p.line} for ${formatRoughDuration(p.time)}, and another ran meanwhile.`,
  "detail-source-line": (p: { line: string; text: string }): string => `${p.line}: ${p.text}`,

  "step-preempted-at-access": (p: AccessParams): string =>
    `a goroutine is preempted as it ${formatAccess(p)}`,
  "step-other-goroutine-accesses": (p: AccessParams): string => `another goroutine ${formatAccess(p)}`,
  "label-racing-lines": (p: { writeLine: string; otherLine: string }): string =>
    `${p.writeLine} and ${p.otherLine}`,
  "advice-lock-both-lines": "Hold the same mutex for both accesses.",
  "advice-copy-under-lock":
    "Hold the same mutex for both accesses, or pass a copy made while holding it. Assigning a map or slice does not copy its elements.",
  "advice-write-needs-lock": "A write needs Lock, not RLock.",
  "advice-maps-need-lock": "A map needs the lock even for different keys.",
  "advice-copy-loop-variable": (p: { expression: string }): string =>
    `Before go 1.22 in go.mod, all iterations share ${p.expression}. Pass it to the goroutine as an argument.`,

  "step-locks": (p: LockParams): string => formatLock(p),
  "step-locks-and-ends": (p: LockParams): string => `${formatLock(p)}, and never unlocks it`,
  "step-awaits-mutex": (p: LockParams): string =>
    `${nameUnit(p)} ${p.goroutine} waits ${p.isRead ? "to read-lock" : "for"} ${p.mutex} at ${p.line}`,
  "advice-defer-unlock": (p: { mutex: string; isRead: boolean }): string =>
    `Unlock before every return, or use defer ${p.mutex}.${p.isRead ? "RUnlock" : "Unlock"}().`,
  "advice-mutex-not-reentrant":
    "Go's mutexes are not reentrant. Unlock first, or call a variant that does not lock.",
  "advice-lock-in-with": (p: { mutex: string }): string =>
    `Take ${p.mutex} in a with statement, which also unlocks on a return or an exception.`,
  "advice-lock-not-reentrant":
    "A Lock is not reentrant. Release it first, or call a variant that does not lock.",
  "advice-one-order-of-locks": "Take the locks in the same order everywhere, or hold one at a time.",
  "advice-one-lock-order": "Take the mutexes in the same order everywhere, or hold one at a time.",
  "advice-no-recursive-read-lock": "A waiting writer blocks new readers, so never take a read lock twice.",

  "step-handler-waits": (p: WaitParams): string => `the handler ${formatWait(p)}`,
  "advice-unlock-before-waiting": "Unlock before you wait.",
} as const;
