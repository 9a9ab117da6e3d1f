/**
 * Explains a request that was still unanswered when the run ended. Shows the line where its handler was
 * blocked.
 *
 * The handler might have finished eventually, so the finding is only a warning. We omit the warning if a
 * network fault could explain the delay.
 */

import {
  type BlockedHandler,
  delaysMessages,
  findOutcome,
  isUnanswered,
  listFaults,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  type ThreadWait,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import { listLastExchanges, traceCalls } from "../evidence/request-trail.ts";
import type { Step } from "../finding/story.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { WaitParams } from "../wording/phrases/concurrency.ts";
import { createThreadStep, describeLockCall, pickUnit } from "./handler-steps.ts";
import { formatExpression, formatLine, quoteLines } from "./source-lines.ts";

/** The time allowed for recovering from a fault. It equals the client timeout. */
const RECOVERY_NS: Nanoseconds = 5e9;

/** The tolerance for comparing times. The runtime hooks round them to whole nanoseconds. */
const ROUNDING_NS: Nanoseconds = 1e3;

const MAX_LISTED_REQUESTS = 5;

/** The goroutine that holds the mutex for which a handler waits. */
type Holder = NonNullable<BlockedHandler["holder"]>;

/** A request without a reply, and how long its handler had been waiting when the run ended. */
interface StuckRequest {
  readonly request: SendEvent;
  readonly age: Nanoseconds;
}

/** An RPC whose reply the node has not received. */
interface OpenRpc {
  readonly request: SendEvent;
  /** The request or its reply, if the network dropped one of them. */
  readonly lost: SendEvent | undefined;
}

/**
 * Returns null if the handlers have replied, or may still be making progress.
 *
 * @param end - when the run ended. Each wait began at `end - age`.
 */
export function explainBlockedHandler(
  run: Run,
  node: string,
  end: Nanoseconds,
  fault: BlockedHandler,
): FindingCase | null {
  const stuckRequests = listStuckRequests(run, fault);
  const [oldest] = stuckRequests;
  if (oldest === undefined) return null;
  const { request, age } = oldest;
  const { holder } = fault;
  // Use the age of the oldest unanswered request. `fault.wait.age` belongs to the oldest handler blocked at
  // this line, and that handler may already have replied.
  const wait = { ...fault.wait, age };
  // A handler that waits for a mutex is in effect waiting for the same thing as the mutex's holder.
  const rootWait = holder === null ? wait : holder.wait;
  const rpc = rootWait === null ? null : findOpenRpc(run, node, end, rootWait);
  // Report nothing shortly after a fault, because the wait may still end. A wait for a lost RPC is reported
  // regardless.
  const isRpcLost = rpc?.lost !== undefined;
  if (!isRpcLost && isRecovering(run, node, end)) return null;

  const waitParams = describeWait(wait);
  const facts: Phrase[] = [phrase("waited-until-end", { node, time: age })];
  const messages = [request];
  const events: Step[] = [];
  const lines = [wait.source];
  if (holder !== null) {
    facts.push(describeHolder(node, holder));
    events.push(
      createThreadStep(
        node,
        end - holder.lock.age,
        holder.lock,
        phrase("step-locks", describeLockCall(holder.lock)),
      ),
    );
    lines.push(holder.lock.source);
    if (holder.wait !== null) lines.push(holder.wait.source);
  } else if (wait.on === "mutex") {
    // The holder is unknown, as in Rust. Cite the other threads that wait for a lock, because in a deadlock
    // one of them is the holder.
    const others = listBlockedHandlers(run, node).filter(
      (other) => other !== fault && other.wait.on === "mutex",
    );
    facts.push(...others.slice(0, 1).map((other) => describeWaiters(node, other)));
    lines.push(...others.map((other) => other.wait.source));
  }
  if (rpc !== null) {
    facts.push(describeRpc(rpc));
    messages.push(rpc.request);
    if (rpc.lost !== undefined) messages.push(rpc.lost);
  }
  messages.push(...listLastExchanges(run, listOwnCalls(run, request, end, wait)));
  const symptom = createThreadStep(node, end - age, wait, phrase("step-handler-waits", waitParams));
  return buildCase({
    headline: phrase("handler-blocked", { node, type: typeOf(request), ...waitParams }),
    facts,
    advice: holder?.wait ? phrase("advice-unlock-before-waiting") : undefined,
    steps: listWitnessSteps(run, { messages, events, symptom }),
    // Mark the lines that also appear in the code listing, so that the report omits their quotes. If the
    // holder is unknown, the listing shows only this handler's line.
    details: quoteLines(lines, holder === null ? 1 : lines.length),
    lines,
    at: request.at,
    node,
    messages: stuckRequests.slice(0, MAX_LISTED_REQUESTS).map((stuck) => stuck.request.id),
  });
}

/**
 * Lists the blocked handlers' unanswered requests. Skips handlers that have already replied, because they may
 * wait forever by design.
 */
export function listStuckRequests(
  run: Run,
  { handlers, wait, queued = [] }: BlockedHandler,
): readonly StuckRequest[] {
  return [...handlers, ...queued.map((message) => ({ message, age: wait.age }))].flatMap(
    ({ message, age }) => {
      const request = message === null ? undefined : run.messages.get(message);
      return request !== undefined && isUnanswered(run, request) ? [{ request, age }] : [];
    },
  );
}

export function listBlockedHandlers(run: Run, node: string): readonly BlockedHandler[] {
  const faults = run.nodeFaults.filter((event) => event.node === node).map(({ fault }) => fault);
  return faults.filter((fault) => fault.fault === "blocked-handler");
}

export function describeWaiters(node: string, { handlers, wait }: BlockedHandler): Phrase {
  return phrase("goroutines-blocked", {
    node,
    count: handlers.length,
    time: wait.age,
    ...describeWait(wait),
  });
}

/**
 * Lists the RPCs that a blocked thread is waiting for. We match them by the wait's source line and start
 * time.
 */
function listAwaitedCalls(run: Run, node: string, end: Nanoseconds, wait: ThreadWait): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const start = end - wait.age;
  const isFromWaitLine = ({ source }: SendEvent) =>
    source !== undefined && formatLine(source) === formatLine(wait.source);
  return messageIndex
    .sentDuring(node, start - ROUNDING_NS, start + ROUNDING_NS)
    .filter((request) => isFromWaitLine(request) && messageIndex.isRequest(request));
}

/**
 * Lists the handler's RPCs. These normally follow right after the request arrives, but the node may have read
 * it late. We therefore also look for RPCs sent from the blocked line.
 */
function listOwnCalls(
  run: Run,
  request: SendEvent,
  end: Nanoseconds,
  wait: ThreadWait,
): readonly SendEvent[] {
  const traced = traceCalls(run, request, end - wait.age + ROUNDING_NS);
  const awaited = listAwaitedCalls(run, request.dest, end, wait);
  return awaited.some((call) => traced.includes(call)) ? traced : [...traced, ...awaited];
}

/** Finds an awaited request to which no reply has arrived. */
function findOpenRpc(run: Run, node: string, end: Nanoseconds, wait: ThreadWait): OpenRpc | null {
  for (const request of listAwaitedCalls(run, node, end, wait)) {
    const { kind, reply } = findOutcome(run, request);
    if (kind === "request-lost" || kind === "reply-lost") return { request, lost: reply ?? request };
    if (reply === undefined) return { request, lost: undefined };
  }
  return null;
}

/**
 * Whether a fault was active shortly before the run ended. If so, a retry or a late reply may still arrive.
 */
function isRecovering(run: Run, node: string, end: Nanoseconds): boolean {
  const since = end - RECOVERY_NS;
  return hadFaultSince(run, since) || hadDropSince(run, node, since);
}

/** Whether a message-delaying fault was active at or after `since`. */
function hadFaultSince(run: Run, since: Nanoseconds): boolean {
  return listFaults(run).some((fault) => delaysMessages(fault) && fault.to >= since);
}

function hadDropSince(run: Run, node: string, since: Nanoseconds): boolean {
  return [...run.drops.values()]
    .filter(({ at }) => at >= since)
    .map(({ id }) => run.messages.get(id))
    .some((message) => message?.src === node || message?.dest === node);
}

function describeWait(wait: ThreadWait): WaitParams {
  const { on, callee, source } = wait;
  return { on, callee, line: formatLine(source), ...pickUnit(wait) };
}

function describeHolder(node: string, { lock, hasEnded, wait }: Holder): Phrase {
  const hold = {
    node,
    mutex: formatExpression(lock.mutex),
    lockLine: formatLine(lock.source),
    ...pickUnit(lock),
  };
  if (wait === null) return phrase("mutex-still-held", { ...hold, hasEnded });
  return phrase("holder-waits", { ...hold, ...describeWait(wait) });
}

function describeRpc({ request, lost }: OpenRpc): Phrase {
  const params = { type: typeOf(request), to: request.dest };
  if (lost === undefined) return phrase("rpc-not-answered", params);
  return phrase("rpc-lost", { ...params, isReplyLost: lost !== request });
}
