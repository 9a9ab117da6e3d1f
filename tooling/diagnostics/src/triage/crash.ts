/** A first question: did the node crash? Shows the error, where it was raised, and the message in hand. */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import {
  isClient,
  isExactRecord,
  type Nanoseconds,
  type NodeFault,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { fingerprintMessage } from "../evidence/message-body.ts";
import type { ClaimedCase } from "../finding/build-case.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords, quoteExcerpt, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { type FatalMessage, findFatalMessage, type LastWords } from "./fatal-message.ts";
import { findLoggedError, type LoggedError } from "./stack-trace.ts";

type Exit = Extract<NodeFault, { fault: "exited" }>;

/** Stdout holds messages, which seldom say why a node exited. */
const MAX_STDOUT_LINES = 3;
const MAX_QUOTED_STDERR_LINES = 5;
const MAX_ERROR_WORDS = 11;
const MAX_LAST_LINE_WORDS = 9;

/** A runtime prints its stack trace within this time before the process exits. */
const CRASH_OUTPUT_NS: Nanoseconds = 1e9;

/** How libraries for Maelstrom, and most dispatchers that people write, reject a message. */
const NO_HANDLER = /\bno handler\b|\b(unknown|unexpected|unhandled) (message|request)( type)?\b/i;

/** The date and time with which Go's `log` begins each line. */
const LOG_TIMESTAMP = /^\d{4}\/\d\d\/\d\d [\d:.]+ (?=\S)/;

export function explainExit(run: Run, node: string, exit: Exit, at: Nanoseconds): ClaimedCase {
  const error = findLoggedError(readCrashOutput(run, node, exit, at));
  const fatal = findFatalMessage(run, node, collectLastWords(run, node, exit, at, error));
  const isUnhandled = fatal !== null && NO_HANDLER.test(fatal.quotedIn ?? "");
  const reason = (isUnhandled ? explainUnexpectedMessage(run, fatal.message) : null) ?? {
    claims: [describeFatalMessage(run, node, fatal, at)],
    advice: adviseOnError(error, fatal) ?? phrase("advice-exit-means-no-verdict"),
  };
  const citedIds = new Set(reason.claims.flatMap(({ messages = [] }) => messages));
  return {
    headline: isUnhandled ? describeMissingHandler(node, fatal.message) : describeExit(node, exit, error),
    claims: [...describeFrame(node, error), ...reason.claims],
    advice: reason.advice,
    steps: [
      ...[...citedIds].flatMap((id) => run.messages.get(id) ?? []).map((cited) => showMessage(run, cited)),
      { role: "killed", phrase: phrase("step-exits", { node }), at, node, isGuilty: true },
    ],
    details: [
      ...quoteOutput("stdout", exit.stdout.slice(-MAX_STDOUT_LINES)),
      ...quoteOutput("stderr", exit.stderr),
    ],
    quotes: quoteEvidence(exit, error, isUnhandled ? fatal : null),
    messages: fatal === null ? [] : [fatal.message.id],
  };
}

/** The fault keeps only the tail of stderr. A dump of all threads pushes the error itself out of that. */
function readCrashOutput(run: Run, node: string, exit: Exit, exitAt: Nanoseconds): readonly string[] {
  const logs = run.logs.get(node) ?? [];
  const recent = logs.filter(({ at }) => at <= exitAt && at >= exitAt - CRASH_OUTPUT_NS);
  const hasTail = recent.length > exit.stderr.length && recent.at(-1)?.line === exit.stderr.at(-1);
  return hasTail ? recent.map(({ line }) => line) : exit.stderr;
}

function collectLastWords(
  run: Run,
  node: string,
  exit: Exit,
  exitAt: Nanoseconds,
  error: LoggedError | null,
): LastWords {
  if (error === null) {
    // Some programs print their error to stdout. The last line of stderr is then an ordinary log line.
    const printed = exit.stdout.slice(-1).filter((line) => NO_HANDLER.test(line) && !line.startsWith("{"));
    return { lines: [...printed, findLastLine(exit) ?? ""], frame: "", at: exitAt };
  }
  const frameLines =
    error.frame === null ? [] : error.excerpt.filter((line) => !line.includes(error.message));
  const logged = run.logs.get(node)?.findLast(({ at, line }) => at <= exitAt && line.includes(error.message));
  return { lines: [error.message], frame: frameLines.join(" "), at: logged?.at ?? exitAt };
}

/** Node.js ends its output with its version. */
function findLastLine({ stderr }: Exit): string | undefined {
  return stderr.findLast((line) => line.trim() !== "" && !line.startsWith("Node.js v"));
}

function describeExit(node: string, exit: Exit, error: LoggedError | null): Claim {
  if (error !== null) return { kind: "crashed", node, text: abbreviateError(error) };
  if (exit.signal !== null) return { kind: "killed-by-signal", node, signal: exit.signal };
  const status = exit.code ?? 0;
  const lastLine = findLastLine(exit)?.replace(LOG_TIMESTAMP, "");
  if (lastLine === undefined) return { kind: "exited-silently", node, status };
  return { kind: "exited-with-message", node, status, text: quoteExcerpt(lastLine, MAX_LAST_LINE_WORDS) };
}

function describeMissingHandler(node: string, message: SendEvent): Claim {
  return { kind: "exited-without-handler", node, type: typeOf(message), messages: [message.id] };
}

export function abbreviateError({ message }: LoggedError): string {
  return firstWords(message, MAX_ERROR_WORDS);
}

/** Names the author's innermost frame, if the error has one. The quoted lines have the whole path. */
export function describeFrame(node: string, error: LoggedError | null): readonly Claim[] {
  if (error === null || error.frame === null) return [];
  const file = error.frame.file.split(/[\\/]/).at(-1) ?? "";
  return [{ kind: "raised-at", node, file, line: error.frame.line }];
}

function describeFatalMessage(
  run: Run,
  node: string,
  fatal: FatalMessage | null,
  exitAt: Nanoseconds,
): Claim {
  if (fatal === null) return { kind: "exited-before-any-message", node };
  const { message, awaitsReply } = fatal;
  const params = { type: typeOf(message), sender: message.src, messages: [message.id] };
  if (awaitsReply) return { kind: "request-open-at-exit", ...params };
  const journal = Journal.of(run);
  const deliveries = journal.deliveriesTo(node).filter(({ position }) => journal.timeAt(position) <= exitAt);
  const laterCount =
    deliveries.length - 1 - deliveries.findLastIndex((delivery) => delivery.message === message);
  return { kind: "received-before-exit", ...params, laterCount };
}

/** Says why a peer sent a message for which the node has no handler, if the trace shows that. */
function explainUnexpectedMessage(run: Run, message: SendEvent): Cause | null {
  const { id, src: peer, dest: node } = message;
  const type = typeOf(message);
  if (isClient(peer)) return null;
  if (type === "") {
    return cause({ kind: "sent-without-type", node: peer, messages: [id] }, phrase("advice-export-fields"));
  }
  if (!type.endsWith("_ok") && bodyField(message, "in_reply_to") === undefined) return null;

  const journal = Journal.of(run);
  const earlierCopy = journal
    .sentOnLink(peer, node)
    .find(
      (reply) =>
        journal.arrivalPosition(reply) < journal.arrivalPosition(message) &&
        fingerprintMessage(reply) === fingerprintMessage(message),
    );
  if (earlierCopy !== undefined) {
    const messages = [earlierCopy.id, id];
    return cause(
      { kind: "reply-received-twice", peer, messages },
      phrase("advice-ignore-unexpected-replies"),
    );
  }

  const request = journal
    .sentOnLink(node, peer)
    .findLast(
      (sent) =>
        `${typeOf(sent)}_ok` === type && journal.arrivalPosition(sent) < journal.sendPosition(message),
    );
  if (request === undefined || bodyField(request, "msg_id") !== undefined) return null;
  return cause(
    { kind: "reply-to-one-way-message", peer, type: typeOf(request), messages: [request.id, id] },
    phrase("advice-expect-reply-or-send-none", { replyType: type }),
  );
}

/** Go's panics that nearly always have one cause in a node. */
function adviseOnError(error: LoggedError | null, fatal: FatalMessage | null): Phrase | null {
  const text = error?.message ?? "";
  if (text.startsWith("fatal error: concurrent map")) return phrase("advice-guard-map");
  if (/interface \{\} is float64, not u?int/.test(text)) return phrase("advice-json-numbers-are-floats");
  const body = fatal?.message.body;
  const hasNull = isExactRecord(body) && Object.values(body).includes(null);
  if (hasNull && /interface \{\} is nil, not (\[\]|map)/.test(text)) return phrase("advice-nil-becomes-null");
  return null;
}

function showMessage(run: Run, message: SendEvent): Step {
  return typeOf(message) === "" ? messageStep(run, message) : quotedStep(run, message);
}

function quoteEvidence(exit: Exit, error: LoggedError | null, unhandled: FatalMessage | null): Phrase[] {
  if (error !== null) return quoteOutput("stderr", error.excerpt);
  if (unhandled === null || unhandled.quotedIn === null) {
    return quoteOutput("stderr", exit.stderr.slice(-MAX_QUOTED_STDERR_LINES));
  }
  const { message, quotedIn } = unhandled;
  return [
    phrase("detail-fatal-message", { id: message.id, body: truncateLine(printExactJson(message.body)) }),
    ...quoteOutput(exit.stderr.includes(quotedIn) ? "stderr" : "stdout", [quotedIn]),
  ];
}

function quoteOutput(stream: string, lines: readonly string[]): Phrase[] {
  return lines.map((line) => phrase("detail-output", { stream, line }));
}
