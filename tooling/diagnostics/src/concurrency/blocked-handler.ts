/**
 * Explains a request that had no reply when the run ended, by the line at which its handler was waiting.
 *
 * Unlike a deadlock, that is no proof that the handler would never finish. So the finding is a warning, and is
 * left out where a fault of the network may only have delayed the handler.
 */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import type { BlockedHandler, GoroutineWait, Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { goroutineStep } from "./handler-steps.ts";
import { formatExpression, formatLine, quoteLines } from "./source-lines.ts";

/** A handler gets as long to recover from a fault as a client waits for it. */
const RECOVERY_NS: Nanoseconds = 5e9;

/** The hooks round times to whole nanoseconds. */
const ROUNDING_NS: Nanoseconds = 1e3;

const MAX_LISTED_REQUESTS = 5;

/** Returns null if the handlers have replied, or may still be making progress. */
export function explainBlockedHandler(
  run: Run,
  node: string,
  end: Nanoseconds,
  fault: BlockedHandler,
): FindingCase | null {
  const unanswered = fault.handlers.flatMap(({ message, age }) => {
    const request = run.messages.get(message);
    return request !== undefined && awaitsReply(run, request) ? [{ request, age }] : [];
  });
  const [first] = unanswered;
  if (first === undefined) return null;
  const { request, age } = first;
  const { holder } = fault;
  const wait = { ...fault.wait, age };
  const rootWait = holder === null ? wait : holder.wait;
  const rpc = rootWait === null ? null : findOpenRpc(run, node, end, rootWait);
  if (rpc?.lost === undefined && isRecovering(run, node, end)) return null;

  const waiting = { on: wait.on, callee: wait.callee, line: formatLine(wait.source) };
  const claims: Claim[] = [...describeHolder(node, holder), ...describeRpc(rpc)];
  const rpcSteps = [rpc?.request, rpc?.lost].flatMap((message) => (message ? messageStep(run, message) : []));
  return buildCase({
    headline: { kind: "handler-blocked", node, type: typeOf(request), ...waiting, messages: [request.id] },
    claims: [{ kind: "waited-until-end", node, time: wait.age }, ...claims],
    advice: adviseOnWait(holder, rootWait, rpc),
    steps: [
      messageStep(run, request),
      goroutineStep(node, end - wait.age, phrase("step-handler-waits", waiting), true),
      ...listHolderSteps(node, end, holder),
      ...rpcSteps,
    ],
    details: quoteLines([wait, holder?.lock, holder?.wait].flatMap((call) => call?.source ?? [])),
    at: request.at,
    node,
    messages: unanswered.slice(0, MAX_LISTED_REQUESTS).map((handler) => handler.request.id),
  });
}

function awaitsReply(run: Run, message: SendEvent): boolean {
  const isRequest =
    bodyField(message, "msg_id") !== undefined && bodyField(message, "in_reply_to") === undefined;
  return isRequest && Journal.of(run).replyTo(message) === undefined;
}

interface OpenRpc {
  readonly request: SendEvent;
  /** The request or its reply, if the network dropped one of them. */
  readonly lost: SendEvent | undefined;
}

/** Finds the request that was sent from the waiting line as the wait began, and that had no reply. */
function findOpenRpc(run: Run, node: string, end: Nanoseconds, wait: GoroutineWait): OpenRpc | null {
  const journal = Journal.of(run);
  const start = end - wait.age;
  for (const request of journal.sentDuring(node, start - ROUNDING_NS, start + ROUNDING_NS)) {
    const isFromLine = request.source !== undefined && formatLine(request.source) === formatLine(wait.source);
    if (!isFromLine || bodyField(request, "msg_id") === undefined) continue;
    const reply = journal.replyTo(request);
    const last = reply ?? request;
    if (run.drops.has(last.id) && !run.deliveries.has(last.id)) return { request, lost: last };
    if (reply === undefined) return { request, lost: undefined };
  }
  return null;
}

/** Whether a fault was in force shortly before the end, so that a retry or a late reply may be on its way. */
function isRecovering(run: Run, node: string, end: Nanoseconds): boolean {
  const since = end - RECOVERY_NS;
  const latestFaults = new Map(allFaultSteps(run).map((step) => [step.node, step]));
  for (const { role, at } of latestFaults.values()) {
    if (at >= since || role === "cut" || role === "killed") return true;
  }
  return [...run.drops.values()].some(({ id, at }) => {
    const message = run.messages.get(id);
    return at >= since && (message?.src === node || message?.dest === node);
  });
}

function describeHolder(node: string, holder: BlockedHandler["holder"]): readonly Claim[] {
  if (holder === null) return [];
  const { lock, hasEnded, wait } = holder;
  const held = { node, mutex: formatExpression(lock.mutex), lockLine: formatLine(lock.source) };
  if (wait === null) return [{ kind: "mutex-still-held", ...held, hasEnded }];
  return [{ kind: "holder-waits", ...held, on: wait.on, callee: wait.callee, line: formatLine(wait.source) }];
}

function describeRpc(rpc: OpenRpc | null): readonly Claim[] {
  if (rpc === null) return [];
  const { request, lost } = rpc;
  const params = { type: typeOf(request), to: request.dest, messages: [request.id] };
  if (lost === undefined) return [{ kind: "rpc-not-answered", ...params }];
  return [{ kind: "rpc-lost", ...params, isReplyLost: lost !== request }];
}

function listHolderSteps(node: string, end: Nanoseconds, holder: BlockedHandler["holder"]): readonly Step[] {
  if (holder === null) return [];
  const { goroutine, mutex, isRead, source, age } = holder.lock;
  const params = { goroutine, mutex: formatExpression(mutex), isRead, line: formatLine(source) };
  return [goroutineStep(node, end - age, phrase("step-locks", params))];
}

function adviseOnWait(
  holder: BlockedHandler["holder"],
  rootWait: GoroutineWait | null,
  rpc: OpenRpc | null,
): Phrase | undefined {
  if (holder !== null)
    return phrase(holder.hasEnded ? "advice-lock-still-held" : "advice-unlock-before-waiting");
  if (rpc !== null) return phrase("advice-rpc-needs-deadline");
  switch (rootWait?.on) {
    case "send":
      return phrase("advice-who-receives");
    case "receive":
      return phrase("advice-who-sends");
    case "wait-group":
      return phrase("advice-done-on-every-path");
    case "cond":
      return phrase("advice-who-signals");
    default:
      return undefined;
  }
}
