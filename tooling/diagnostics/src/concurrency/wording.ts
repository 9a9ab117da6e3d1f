/** The steps, advice and details of findings about goroutines. */

import type { MemoryAccess, Nanoseconds } from "@gossip-glomers/history";
import { formatRoughDuration } from "../wording/time.ts";
import { formatWait, type WaitParams } from "./claims.ts";

export interface AccessParams extends Pick<MemoryAccess, "kind" | "expression"> {
  readonly line: string;
  /** The package of the standard library that reads on behalf of that line, or null. */
  readonly reader: string | null;
}

export interface LockParams {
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

function formatLock({ goroutine, mutex, isRead, line }: LockParams): string {
  return `goroutine ${goroutine} ${isRead ? "read-locks" : "locks"} ${mutex} at ${line}`;
}

export const CONCURRENCY_WORDING = {
  "detail-source-line": (p: { line: string; text: string }): string => `${p.line}: ${p.text}`,

  "step-preempted-at-access": (p: AccessParams): string =>
    `a goroutine is preempted as it ${formatAccess(p)}`,
  "step-other-goroutine-accesses": (p: AccessParams): string => `another goroutine ${formatAccess(p)}`,
  "label-racing-lines": (p: { writeLine: string; otherLine: string }): string =>
    `${p.writeLine} and ${p.otherLine}`,
  "advice-lock-both-lines": "Hold the same mutex for both accesses.",
  "advice-copy-under-lock":
    "Hold the same mutex for both, or pass on a copy made under it. Assigning a map or slice copies no elements.",
  "advice-write-needs-lock": "A write needs Lock, not RLock.",
  "advice-maps-need-lock": "Maps need that even for different keys.",
  "advice-copy-loop-variable": (p: { expression: string }): string =>
    `Before go 1.22 in go.mod, all iterations share ${p.expression}. Pass it to the goroutine as an argument.`,

  "step-locks": (p: LockParams): string => formatLock(p),
  "step-locks-and-ends": (p: LockParams): string => `${formatLock(p)}, and never unlocks it`,
  "step-awaits-mutex": (p: LockParams): string =>
    `goroutine ${p.goroutine} waits ${p.isRead ? "to read-lock" : "for"} ${p.mutex} at ${p.line}`,
  "advice-defer-unlock": (p: { mutex: string; isRead: boolean }): string =>
    `Unlock before every return, or use defer ${p.mutex}.${p.isRead ? "RUnlock" : "Unlock"}().`,
  "advice-mutex-not-reentrant":
    "Go's mutexes are not reentrant. Unlock first, or call a variant that does not lock.",
  "advice-one-lock-order": "Take the mutexes in the same order everywhere, or hold one at a time.",
  "advice-no-recursive-read-lock": "A waiting writer blocks new readers, so never take a read lock twice.",

  "step-handler-waits": (p: WaitParams): string => `the handler ${formatWait(p)}`,
  "advice-unlock-before-waiting": "Unlock before you wait.",
  "advice-rpc-needs-deadline":
    "Give the call a context with a timeout, and then retry or reply with an error.",
  "advice-who-receives": "Does a goroutine still receive from it?",
  "advice-who-sends": "Does a goroutine send on it, or close it, on every path?",
  "advice-done-on-every-path": "Is Done called once for every Add, on every path?",
  "advice-who-signals": "Is it signalled after every change?",

  "step-handler-preempted": (p: { line: string; time: Nanoseconds }): string =>
    `a handler is preempted at ${p.line} for ${formatRoughDuration(p.time)}`,
  "step-goroutine-preempted": (p: { line: string; time: Nanoseconds }): string =>
    `a goroutine is preempted at ${p.line} for ${formatRoughDuration(p.time)}`,
  "advice-one-critical-section":
    "Does it act on what it read before unlocking? Then hold the lock throughout.",
} as const;
