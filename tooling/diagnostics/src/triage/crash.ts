/** The first question: did the node crash? Shows the error, where it was raised, and the message in hand. */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, NodeFault, SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import type { ClaimedCase } from "../finding/build-case.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords, quoteExcerpt } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findLoggedError, type LoggedError } from "./stack-trace.ts";

type Exit = Extract<NodeFault, { fault: "exited" }>;

/** Stdout holds messages, which seldom say why a node exited. */
const MAX_STDOUT_LINES = 3;
const MAX_QUOTED_STDERR_LINES = 5;
const MAX_ERROR_WORDS = 11;

/** A runtime prints its stack trace within this time before the process exits. */
const CRASH_OUTPUT_NS: Nanoseconds = 1e9;

export function explainExit(run: Run, node: string, exit: Exit, at: Nanoseconds): ClaimedCase {
  const error = findLoggedError(readCrashOutput(run, node, exit, at));
  const trigger = findLikelyTrigger(run, node, at);
  const quotedLines = error?.excerpt ?? exit.stderr.slice(-MAX_QUOTED_STDERR_LINES);
  return {
    headline: describeExit(node, exit, error),
    claims: [...describeFrame(node, error), describeTrigger(node, trigger)],
    advice: phrase("advice-exit-means-no-verdict"),
    steps: [
      ...(trigger === null ? [] : [messageStep(run, trigger.message)]),
      { role: "killed", phrase: phrase("step-exits", { node }), at, node, isGuilty: true },
    ],
    details: [
      ...quoteOutput("stdout", exit.stdout.slice(-MAX_STDOUT_LINES)),
      ...quoteOutput("stderr", exit.stderr),
    ],
    quotes: quoteOutput("stderr", quotedLines),
    messages: trigger === null ? [] : [trigger.message.id],
  };
}

/** The fault keeps only the tail of stderr. A dump of all threads pushes the error itself out of that. */
function readCrashOutput(run: Run, node: string, exit: Exit, exitAt: Nanoseconds): readonly string[] {
  const logs = run.logs.get(node) ?? [];
  const recent = logs.filter(({ at }) => at <= exitAt && at >= exitAt - CRASH_OUTPUT_NS);
  const hasTail = recent.length > exit.stderr.length && recent.at(-1)?.line === exit.stderr.at(-1);
  return hasTail ? recent.map(({ line }) => line) : exit.stderr;
}

function quoteOutput(stream: string, lines: readonly string[]): readonly Phrase[] {
  return lines.map((line) => phrase("detail-output", { stream, line }));
}

function describeExit(node: string, { code, signal, stderr }: Exit, error: LoggedError | null): Claim {
  if (error !== null) return { kind: "crashed", node, text: abbreviateError(error) };
  if (signal !== null) return { kind: "was-ended", node, name: signal };
  // Node.js ends its output with its version.
  const lastLine = stderr.findLast((line) => line.trim() !== "" && !line.startsWith("Node.js v"));
  const number = code ?? 0;
  if (lastLine === undefined) return { kind: "ended-without-a-word", node, number };
  return { kind: "ended-by-itself", node, number, text: quoteExcerpt(lastLine, 7) };
}

export function abbreviateError({ message }: LoggedError): string {
  return firstWords(message, MAX_ERROR_WORDS);
}

/** Names the author's innermost frame, if the error has one. The quoted lines have the whole path. */
export function describeFrame(node: string, error: LoggedError | null): readonly Claim[] {
  if (error === null || error.frame === null) return [];
  const name = error.frame.file.split(/[\\/]/).at(-1) ?? "";
  return [{ kind: "raised-at", node, name, number: error.frame.line }];
}

interface Trigger {
  readonly message: SendEvent;
  readonly awaitsReply: boolean;
}

function describeTrigger(node: string, trigger: Trigger | null): Claim {
  if (trigger === null) return { kind: "got-nothing", node };
  const { id, src } = trigger.message;
  const type = typeOf(trigger.message);
  if (trigger.awaitsReply) return { kind: "left-open", type, client: src, messages: [id] };
  return { kind: "got-last", type, other: src, messages: [id] };
}

/**
 * Finds the message that a sequential node was probably handling: the first one after the last request that
 * it replied to. The message that arrived last may only have been waiting in the queue.
 */
function findLikelyTrigger(run: Run, node: string, exitAt: Nanoseconds): Trigger | null {
  const journal = Journal.of(run);
  let lastHandled = -1;
  for (const reply of journal.sentBy(node)) {
    if (reply.at > exitAt || bodyField(reply, "in_reply_to") === undefined) continue;
    const request = journal.requestOf(reply);
    if (request !== undefined) lastHandled = Math.max(lastHandled, journal.arrivalPosition(request));
  }
  const received = journal.deliveriesTo(node).filter(({ position: at }) => journal.timeAt(at) <= exitAt);
  const unhandled = received.filter(({ position: at }) => at > lastHandled).map(({ message }) => message);
  const firstRequest = unhandled.findIndex((message) => bodyField(message, "msg_id") !== undefined);
  const [first] = unhandled;
  if (first !== undefined && firstRequest === 0) return { message: first, awaitsReply: true };

  // One-way messages leave no sign of being handled. The last one before the next request is the likeliest.
  const oneWay = firstRequest < 0 ? unhandled.at(-1) : unhandled[firstRequest - 1];
  const message = oneWay ?? received.at(-1)?.message;
  return message === undefined ? null : { message, awaitsReply: false };
}
