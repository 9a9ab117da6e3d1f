/**
 * Explains a node's crash. The host records only that the process exited. This module adds three things from
 * the node's last output and messages:
 *
 *     n0 crashed: "panic: assignment to entry in nil map".     the error (logs/stack-trace.ts)
 *     The error arose at main.go:38.                           where it was raised
 *     It had not answered a broadcast from c2 yet.             the current message (fatal-message.ts)
 *
 * If the error came from an RPC, that RPC is shown instead of the current message (failed-call.ts).
 *
 * Most libraries exit on a message that has no handler. That gets a headline of its own.
 */

import {
  isClient,
  isUnread,
  MessageIndex,
  type Nanoseconds,
  type NodeFault,
  printExactJson,
  type Run,
  type SendEvent,
  type SourceLocation,
  senderOf,
  typeOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { REACTION_NS } from "../evidence/handler-exchanges.ts";
import { findPrecedingInput } from "../evidence/request-trail.ts";
import type { Step } from "../finding/story.ts";
import { identifyError, isProgrammingError, withoutNumbers } from "../logs/logged-errors.ts";
import {
  findLoggedError,
  GO_LOG_TIMESTAMP,
  type LoggedError,
  sliceAtWholeTrace,
} from "../logs/stack-trace.ts";
import { readStderr } from "../logs/stderr.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { quoteExcerpt, removeColours, truncateLine } from "../wording/excerpts.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findRefusedCall, findTimedOutCall } from "./failed-call.ts";
import { type CrashOutput, type FatalMessage, findFatalMessage } from "./fatal-message.ts";
import { abbreviateLoggedError, describeFailedCall, describeFrame } from "./thrown-error.ts";

type Exit = Extract<NodeFault, { fault: "exited" }>;

/**
 * How many stdout lines to quote. A few are enough, because stdout contains protocol messages, and those
 * seldom explain an exit.
 */
const MAX_STDOUT_LINES = 3;

/** How many trailing stderr lines to quote when we cannot parse an error from stderr. */
const MAX_QUOTED_STDERR_LINES = 5;

/** Keeps a headline within two lines, although it also names the exit status. */
const MAX_LAST_LINE_WORDS = 9;

/** How far back to search the logs for a stack trace. */
const CRASH_OUTPUT_NS: Nanoseconds = 1e9;

/** Matches how Maelstrom libraries and most hand-written dispatchers reject a message. */
const NO_HANDLER = /\bno handler\b|\b(unknown|unexpected|unhandled) (message|request)( type)?\b/i;

/** A node's exit, plus the error and the fatal message inferred from the node's last output. */
interface ExitEvidence {
  readonly exit: Exit;
  readonly error: LoggedError | null;
  readonly errorAt: Nanoseconds;
  readonly fatal: FatalMessage | null;
  /** Equals `fatal` if the node logged a "no handler" error for that message. Otherwise null. */
  readonly unhandled: FatalMessage | null;
}

function collectExitEvidence(run: Run, node: string, fault: Exit, at: Nanoseconds): ExitEvidence {
  const exit: Exit = { ...fault, stderr: fault.stderr.map(removeColours) };
  const error = findLoggedError(readCrashOutput(run, node, exit, at));
  const crashOutput = {
    ...summarizeCrashOutput(run, node, exit, at, error),
    isInTimer: exit.timer !== undefined,
  };
  const fatal = findFatalMessage(run, node, crashOutput);
  const unhandled = fatal !== null && isRejectedType(fatal) ? fatal : null;
  return { exit, error, errorAt: crashOutput.at, fatal, unhandled };
}

function isRejectedType({ message, quotedIn }: FatalMessage): boolean {
  if (quotedIn === null) return false;
  // Rust's serde prints "unknown variant" for any enum, so check that the variant is the message's type.
  return NO_HANDLER.test(quotedIn) || quotedIn.includes(`unknown variant \`${typeOf(message)}\``);
}

/**
 * Describes why a node exited: either a missing handler, or an error with its location in user code. Returns
 * an empty list if neither is known.
 */
export function describeExitCause(run: Run, node: string): readonly Phrase[] {
  const event = run.nodeFaults.find((each) => each.node === node && each.fault.fault === "exited");
  if (event?.fault.fault !== "exited") return [];
  const evidence = collectExitEvidence(run, node, event.fault, event.at);
  const location = describeFrame(node, evidence.error).facts;
  if (evidence.unhandled === null && location.length === 0) return [];
  return [chooseHeadline(node, evidence), ...location];
}

export function explainExit(run: Run, node: string, fault: Exit, at: Nanoseconds): CaseDraft {
  const evidence = collectExitEvidence(run, node, fault, at);
  const { exit, error, fatal, unhandled } = evidence;
  const call = findFailedCall(run, node, evidence, at);
  const frame = error?.frame ?? null;
  const { facts, lines } = describeFrame(node, error);
  const messages = call === undefined ? listFatalExchange(run, fatal) : [call, ...listReply(run, call, at)];
  const circumstances =
    call === undefined ? describeInput(run, node, evidence) : [describeFailedCall(call, frame)];
  const exitStep = createExitStep(node, at, frame, call);
  return {
    headline: chooseHeadline(node, evidence),
    facts: [...facts, ...circumstances],
    lines: lines.length === 0 && call?.source ? [call.source] : lines,
    advice: adviseOnGoPanic(error) ?? adviseOnChunks(run, node, exit, at) ?? [],
    steps: listWitnessSteps(run, { events: [exitStep], messages, rootCause: call }),
    details: [
      ...quoteOutput("stdout", exit.stdout.slice(-MAX_STDOUT_LINES)),
      ...quoteOutput("stderr", exit.stderr),
    ],
    quotes: quoteEvidence(exit, error, unhandled),
    messages: [call ?? fatal?.message].flatMap((message) => message?.id ?? []),
    signature: error === null ? identifyExit(exit, unhandled) : identifyError(error),
  };
}

/** Marks the exit as the root cause, unless `failedCall` is to blame. */
function createExitStep(
  node: string,
  at: Nanoseconds,
  frame: SourceLocation | null,
  failedCall: SendEvent | undefined,
): Step {
  const step = { role: "killed", phrase: phrase("step-exits", { node }), at, node } as const;
  // `visit` links the step to the last execution of the crashing line. Omit it after a failed RPC, because
  // another handler may have run that line while the RPC was pending.
  if (failedCall !== undefined) return { ...step, isWrong: true };
  if (frame === null) return { ...step, isRootCause: true };
  return { ...step, visit: { file: frame.file, line: frame.line, node, by: at }, isRootCause: true };
}

function findFailedCall(
  run: Run,
  node: string,
  { exit, error, errorAt }: ExitEvidence,
  exitAt: Nanoseconds,
): SendEvent | undefined {
  if (error === null || isProgrammingError(error)) return undefined;
  if (exit.timer !== undefined) return findTimedOutCall(run, node, exit.timer, exitAt);
  return findRefusedCall(run, node, error, errorAt);
}

function listReply(run: Run, call: SendEvent, until: Nanoseconds): readonly SendEvent[] {
  const reply = MessageIndex.of(run).replyTo(call);
  return reply === undefined || reply.at > until ? [] : [reply];
}

function listFatalExchange(run: Run, fatal: FatalMessage | null): readonly SendEvent[] {
  if (fatal === null) return [];
  const request = findAnsweredRequest(run, fatal.message);
  return request === undefined ? [fatal.message] : [request, fatal.message];
}

/**
 * Finds the request that `message` answers. If no `msg_id` matches, uses the last message that the replier
 * received, but only if it came from `message.dest`.
 */
function findAnsweredRequest(run: Run, message: SendEvent): SendEvent | undefined {
  if (isClient(message.src)) return undefined;
  const messageIndex = MessageIndex.of(run);
  const input = findPrecedingInput(run, senderOf(message), messageIndex.sendPosition(message));
  return messageIndex.requestOf(message) ?? (senderOf(input) === message.dest ? input : undefined);
}

function identifyExit(exit: Exit, unhandled: FatalMessage | null): string {
  if (unhandled !== null) return `unhandled ${typeOf(unhandled.message)}`;
  return exit.signal ?? withoutNumbers(findLastLine(exit) ?? "");
}

/**
 * Returns the stderr lines just before the exit. `exit.stderr` contains only the last lines, and a thread
 * dump can push the error out of those, so the full logs are preferred.
 */
function readCrashOutput(run: Run, node: string, exit: Exit, exitAt: Nanoseconds): readonly string[] {
  const logs = readStderr(run, node).filter(({ at }) => at <= exitAt);
  const last = logs.at(-1);
  if (last === undefined || last.line !== exit.stderr.at(-1) || logs.length < exit.stderr.length)
    return exit.stderr;
  // Count back from the last line, because a process may exit long after its error. After a panic, tokio
  // waits for the next message.
  const firstRecent = logs.findIndex(({ at }) => at >= last.at - CRASH_OUTPUT_NS);
  const lines = logs.map(({ line }) => line);
  return sliceAtWholeTrace(lines, Math.min(firstRecent, lines.length - exit.stderr.length));
}

function summarizeCrashOutput(
  run: Run,
  node: string,
  exit: Exit,
  exitAt: Nanoseconds,
  error: LoggedError | null,
): Omit<CrashOutput, "isInTimer"> {
  if (error === null) {
    // Check stdout too, because some programs print their error there. In that case, stderr just ends with an
    // ordinary log line.
    const printed = exit.stdout.slice(-1).filter((line) => NO_HANDLER.test(line) && !line.startsWith("{"));
    return { lines: [...printed, findLastLine(exit) ?? ""], frame: "", at: exitAt };
  }
  const frameLines =
    error.frame === null ? [] : error.excerpt.filter((line) => !line.includes(error.message));
  const logged = readStderr(run, node).findLast(
    ({ at, line }) => at <= exitAt && line.includes(error.message),
  );
  return { lines: [error.message], frame: frameLines.join(" "), at: logged?.at ?? exitAt };
}

/** Returns the last nonblank stderr line, skipping Node.js's version footer. */
function findLastLine({ stderr }: Exit): string | undefined {
  return stderr.findLast((line) => line.trim() !== "" && !line.startsWith("Node.js v"));
}

function describeExit(node: string, exit: Exit, error: LoggedError | null): HeadlinePhrase {
  if (error !== null) return phrase("crashed", { node, text: abbreviateLoggedError(error) });
  if (exit.signal !== null) return phrase("killed-by-signal", { node, signal: exit.signal });
  const status = exit.code ?? 0;
  const lastLine = findLastLine(exit)?.replace(GO_LOG_TIMESTAMP, "");
  if (lastLine === undefined) return phrase("exited-silently", { node, status });
  return phrase("exited-with-message", { node, status, text: quoteExcerpt(lastLine, MAX_LAST_LINE_WORDS) });
}

/** Whether a peer's message has no type, perhaps because encoding dropped it. */
function isFromPeerWithoutType(message: SendEvent): boolean {
  return !isClient(message.src) && typeOf(message) === "";
}

function chooseHeadline(node: string, { exit, error, unhandled }: ExitEvidence): HeadlinePhrase {
  if (unhandled === null) return describeExit(node, exit, error);
  return phrase("exited-without-handler", { node, type: typeOf(unhandled.message) });
}

/**
 * Describes the message that the node received before it exited. The wording does not claim that this message
 * caused the exit.
 */
function describeInput(run: Run, node: string, { fatal, unhandled }: ExitEvidence): readonly Phrase[] {
  if (fatal === null) {
    const hadInput = MessageIndex.of(run)
      .deliveriesTo(node)
      .some(({ message }) => !isUnread(run, message));
    return hadInput ? [] : [phrase("exited-before-any-message", { node })];
  }
  const { message, awaitsReply } = fatal;
  if (unhandled !== null && isFromPeerWithoutType(message))
    return [phrase("sent-without-type", { node: senderOf(message) })];
  const params = { type: typeOf(message), sender: senderOf(message) };
  return [phrase(awaitsReply ? "request-open-at-exit" : "received-before-exit", params)];
}

const GO_CONCURRENT_MAP = /^fatal error: concurrent map/;
const GO_FLOAT_ASSERTED_AS_INT = /interface \{\} is float64, not u?int/;

/** Returns advice for Go panics that almost always come from the same mistake. */
function adviseOnGoPanic(error: LoggedError | null): Phrase | null {
  const text = error?.message ?? "";
  if (GO_CONCURRENT_MAP.test(text)) return phrase("advice-guard-map");
  if (GO_FLOAT_ASSERTED_AS_INT.test(text)) return phrase("advice-json-numbers-are-floats");
  return null;
}

/**
 * Matches the JSON parse errors that JavaScript, Go, Python and Rust report when the input contains a second
 * value.
 */
const TEXT_AFTER_JSON =
  /character after JSON|after top-level value|Extra data: line 2|trailing characters at line 2/;

/** Recognises a node that parses a whole chunk of stdin as one message. */
function adviseOnChunks(run: Run, node: string, exit: Exit, exitAt: Nanoseconds): Phrase | null {
  if (!exit.stderr.some((line) => TEXT_AFTER_JSON.test(line))) return null;
  const messageIndex = MessageIndex.of(run);
  const arrivals = messageIndex
    .deliveriesTo(node)
    .map(({ position }) => messageIndex.timeAt(position))
    .filter((at) => at <= exitAt && at >= exitAt - CRASH_OUTPUT_NS);
  const arrivedTogether = arrivals.slice(1).some((at, index) => at - (arrivals[index] ?? 0) <= REACTION_NS);
  return arrivedTogether ? phrase("advice-read-lines") : null;
}

/**
 * Quotes the best available evidence. In order of preference: the error and its stack frame, the "no handler"
 * line, or the end of stderr.
 */
function quoteEvidence(exit: Exit, error: LoggedError | null, unhandled: FatalMessage | null): Phrase[] {
  if (error !== null) return quoteOutput("stderr", error.excerpt);
  if (unhandled === null || unhandled.quotedIn === null) {
    return quoteOutput("stderr", exit.stderr.slice(-MAX_QUOTED_STDERR_LINES));
  }
  const { message, quotedIn } = unhandled;
  return [
    phrase("detail-fatal-message", {
      id: message.id,
      body: truncateLine(printExactJson(viewReceivedBody(message))),
    }),
    ...quoteOutput(exit.stderr.includes(quotedIn) ? "stderr" : "stdout", [quotedIn]),
  ];
}

function quoteOutput(stream: string, lines: readonly string[]): Phrase[] {
  return lines.map((line) => phrase("detail-output", { stream, line }));
}
