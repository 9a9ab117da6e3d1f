/** Checks claims about goroutines against the events that the hooks reported, and against the messages. */
import type {
  BlockedHandler,
  ConcurrencyFault,
  GoroutineWait,
  LockWait,
  Preemption,
  SourceLine,
} from "@gossip-glomers/history";
import type { CONCURRENCY_CLAIMS, LoggedAccess, WaitParams } from "../../src/concurrency/claims.ts";
import type { ProofsOf } from "./proof.ts";
import type { RawTrace } from "./raw-trace.ts";

type FaultOf<Kind> = Extract<ConcurrencyFault, { fault: Kind }>;

/** Lists the faults of one kind, of one node or of all. */
function listFaults<Kind extends ConcurrencyFault["fault"]>(raw: RawTrace, kind: Kind, node?: string) {
  return raw.events
    .flatMap((event) => (event.kind === "fault" && (node ?? event.node) === event.node ? [event.fault] : []))
    .filter((fault): fault is FaultOf<Kind> => fault.fault === kind);
}

/** Lists the preemptions of a message's handler, and those of other goroutines that the handler overtook. */
function listPreemptions(raw: RawTrace, id: number): readonly Preemption[] {
  return raw.events
    .flatMap((event) => (event.kind === "preempt" ? [event.preemption] : []))
    .filter(({ message, overtakenBy }) => (message === null ? overtakenBy.includes(id) : message === id));
}

/** Lists the reports of Go's race detector, each as the paragraphs of its text. */
function listRaceReports(raw: RawTrace, node: string): readonly (readonly string[])[] {
  const log = raw.events.flatMap((event) =>
    event.kind === "log" && event.node === node ? [event.line] : [],
  );
  const reports = log.join("\n").split("WARNING: DATA RACE\n").slice(1);
  return reports.map((report) => report.split("\n\n"));
}

function showsAccess(paragraph: string | undefined, { kind, line }: LoggedAccess): boolean {
  if (paragraph === undefined || !paragraph.toLowerCase().includes(`${kind} at 0x`)) return false;
  return line === null ? !paragraph.includes(".go:") : paragraph.includes(`/${line} `);
}

function listLockWaits(raw: RawTrace, cause: "cycle" | "leak", node?: string): readonly LockWait[] {
  return listFaults(raw, "deadlock", node).flatMap((fault) => (fault.cause === cause ? fault.waits : []));
}

function isAt({ source }: { readonly source: SourceLine }, line: string): boolean {
  return `${source.file}:${source.line}` === line;
}

function isCaller(caller: SourceLine | undefined, claimed: string | null): boolean {
  return claimed === null || (caller !== undefined && isAt({ source: caller }, claimed));
}

/** A claim may have only the beginning of an expression. */
function names(expression: string, claimed: string): boolean {
  return (
    expression === claimed || (claimed.endsWith("…") && expression.startsWith(claimed.slice(0, -1).trim()))
  );
}

function isWait(wait: GoroutineWait | null | undefined, { on, callee, line }: WaitParams): boolean {
  return wait?.on === on && wait.callee === callee && isAt(wait, line);
}

function isEdge(
  { waiter, blocker }: LockWait,
  claim: { mutex: string; lockLine: string; waitLine: string },
): boolean {
  return names(blocker.mutex, claim.mutex) && isAt(blocker, claim.lockLine) && isAt(waiter, claim.waitLine);
}

function listHolders(raw: RawTrace, claim: { node: string; mutex: string; lockLine: string }) {
  return listFaults(raw, "blocked-handler", claim.node)
    .flatMap(({ holder }: BlockedHandler) => holder ?? [])
    .filter(({ lock }) => names(lock.mutex, claim.mutex) && isAt(lock, claim.lockLine));
}

function wasDropped(raw: RawTrace, id: number | undefined): boolean {
  const has = (kind: "drop" | "recv") => raw.events.some((event) => event.kind === kind && event.id === id);
  return has("drop") && !has("recv");
}

export const CONCURRENCY_PROOFS: ProofsOf<typeof CONCURRENCY_CLAIMS> = {
  "data-race": (claim, raw) =>
    listFaults(raw, "data-race")
      .flatMap(({ first, second }) => [
        { write: first, other: second },
        { write: second, other: first },
      ])
      .some(
        ({ write, other }) =>
          write.kind === "write" &&
          names(write.expression, claim.expression) &&
          isAt(write, claim.writeLine) &&
          other.kind === claim.otherKind &&
          isAt(other, claim.otherLine),
      ),
  "accessed-at-once": ({ node }, raw) => listFaults(raw, "data-race", node).length > 0,
  "race-logged": ({ earlier, later }, raw) =>
    raw.nodes
      .flatMap((node) => listRaceReports(raw, node))
      .some(([first, second]) => showsAccess(first, later) && showsAccess(second, earlier)),
  "race-logged-by": ({ node }, raw) => listRaceReports(raw, node).length > 0,

  "mutex-leaked": ({ node, mutex, lockLine }, raw) =>
    listLockWaits(raw, "leak", node).some(
      ({ blocker }) => names(blocker.mutex, mutex) && isAt(blocker, lockLine),
    ),
  "waits-forever": ({ waitLine }, raw) =>
    listLockWaits(raw, "leak").some(({ waiter }) => isAt(waiter, waitLine)),
  "locked-twice": (claim, raw) =>
    listLockWaits(raw, "cycle", claim.node).some(
      (wait) => isEdge(wait, claim) && wait.waiter.goroutine === wait.blocker.goroutine,
    ),
  "lock-cycle": ({ node, waitLines }, raw) =>
    listFaults(raw, "deadlock", node).some(
      ({ waits }) =>
        waits.length === waitLines.length &&
        waits.every(
          ({ waiter, blocker }, index) =>
            isAt(waiter, waitLines[index] ?? "") &&
            blocker.goroutine === waits[(index + 1) % waits.length]?.waiter.goroutine,
        ),
    ),
  "waits-for-mutex": (claim, raw) =>
    listLockWaits(raw, "cycle").some((wait) => isEdge(wait, claim) && !wait.isQueued),
  "waits-behind-writer": (claim, raw) =>
    listLockWaits(raw, "cycle").some((wait) => isEdge(wait, claim) && wait.isQueued && !wait.blocker.isRead),

  "handler-blocked": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const isBlocked = listFaults(raw, "blocked-handler", claim.node).some(
      ({ handlers, wait }) => handlers.some(({ message }) => message === request.id) && isWait(wait, claim),
    );
    return isBlocked && request.body.type === claim.type && raw.replyTo(request) === undefined;
  },
  "waited-until-end": ({ node, time }, raw) =>
    listFaults(raw, "blocked-handler", node).some(({ handlers }) => handlers.some(({ age }) => age === time)),
  "mutex-still-held": (claim, raw) =>
    listHolders(raw, claim).some(({ hasEnded }) => hasEnded === claim.hasEnded),
  "holder-waits": (claim, raw) => listHolders(raw, claim).some(({ wait }) => isWait(wait, claim)),
  "rpc-not-answered": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    return (
      request.dest === claim.to && request.body.type === claim.type && raw.replyTo(request) === undefined
    );
  },
  "rpc-lost": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const lost = claim.isReplyLost ? raw.replyTo(request) : request;
    return request.dest === claim.to && request.body.type === claim.type && wasDropped(raw, lost?.id);
  },

  "handler-overtaken": (claim, raw) => {
    const { message } = raw.cited(claim, "message");
    const isMeant = (preemption: Preemption) =>
      preemption.message === message.id &&
      isAt(preemption, claim.line) &&
      preemption.duration === claim.time &&
      preemption.overtakenBy.length > 0;
    return message.dest === claim.node && listPreemptions(raw, message.id).some(isMeant);
  },
  "goroutine-overtaken": (claim, raw) => {
    const { id, dest, body } = raw.cited(claim, "overtakingMessage").overtakingMessage;
    const isMeant = (preemption: Preemption) =>
      preemption.message === null && isAt(preemption, claim.line) && preemption.duration === claim.time;
    return dest === claim.node && body.type === claim.type && listPreemptions(raw, id).some(isMeant);
  },
  "locked-in-between": (claim, raw) => {
    const { handledMessage } = raw.cited(claim, "handledMessage");
    return listPreemptions(raw, handledMessage.id).some(
      ({ gap }) =>
        gap !== null &&
        names(gap.mutex, claim.mutex) &&
        isAt({ source: gap.unlock }, claim.unlockLine) &&
        isAt({ source: gap.lock }, claim.lockLine),
    );
  },
  "gap-between-calls": (claim, raw) => {
    const { handledMessage } = raw.cited(claim, "handledMessage");
    return listPreemptions(raw, handledMessage.id).some(
      ({ gap }) =>
        gap !== null &&
        isCaller(gap.unlockCaller, claim.unlockCallerLine) &&
        isCaller(gap.lockCaller, claim.lockCallerLine),
    );
  },
};
