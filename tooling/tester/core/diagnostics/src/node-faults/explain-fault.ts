/**
 * Explains one fault of a node: what it did, how Maelstrom reacts, and what to do instead.
 *
 * A fault is a protocol violation, such as printing plain text to stdout. The host has already detected the
 * fault. This file only has to guess why the node printed a bad line.
 */

import { findInterleavedLine, readQuotedMessage } from "@gossip-glomers/checkers";
import { checkEnvelope } from "@gossip-glomers/protocol/internal";
import {
  bodyField,
  isClient,
  isDefaultNodeName,
  isExactRecord,
  MessageIndex,
  type NodeFaultEvent,
  printExactJson,
  type Run,
  schemaView,
  typeOf,
  type UnquotedLine,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { explainExit } from "../crashes/crash.ts";
import { findPrecedingInput } from "../evidence/request-trail.ts";
import type { EventStep } from "../finding/story.ts";
import { findLoggedError } from "../logs/stack-trace.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { explainExcessiveOutput } from "../triage/excessive-output.ts";
import { capitalize } from "../wording/english.ts";
import { firstWords, quoteStart, removeColours } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { formatViolation, parseJsonPointer, rewordViolation } from "../wording/violations.ts";
import { explainBrokenInvariant } from "./broken-invariant.ts";
import { explainLateReply } from "./late-reply.ts";
import { findPrintedInput, type PrintedInput } from "./printed-input.ts";
import { explainUnterminatedReply } from "./unterminated-reply.ts";

const MUTED = phrase("advice-maelstrom-mutes-node");

const ENVELOPE_KEYS: readonly string[] = ["id", "src", "dest", "body"];

// Quoted text is truncated to keep sentences readable. The finding's details show the whole line.
const MAX_LINE_WORDS = 8;
const MAX_ADDRESS_WORDS = 3;
const MAX_JSON_ERROR_WORDS = 24;
const MAX_ENVELOPE_ERROR_WORDS = 12;

/** Explains one node fault, and quotes the node's output in `details`. */
export function explainFault(run: Run, event: NodeFaultEvent): CaseDraft {
  const { node, at, fault } = event;
  const printed = findPrintedInput(run, event);
  if (printed !== undefined) return explainPrintedInput(run, event, printed);
  switch (fault.fault) {
    case "not-json":
      return explainNonJsonLine(run, event, fault.line, fault.reason);
    case "malformed-message": {
      if ("unquoted" in fault) return explainUnquotedLine(run, event, fault.unquoted);
      if (isJsonLog(fault.line)) return explainLogLine(run, event, fault.line);
      return explainInvalidEnvelope(run, event, fault.line, fault.reason);
    }
    case "unknown-address":
      return explainUnknownAddress(run, event, fault.address, fault.line);
    case "late-reply":
      return explainLateReply(run, event, fault);
    case "broken-invariant":
      return explainBrokenInvariant(run, fault);
    case "exited":
      return explainExit(run, node, fault, at);
    case "trailing-text": {
      const evidence = showLine(run, event, fault.line);
      return {
        ...evidence,
        headline: phrase("messages-share-line", { node }),
        advice: phrase("advice-end-with-newline"),
        details: [...evidence.details, phrase("detail-lost-text", { text: fault.text })],
      };
    }
    case "unterminated-reply":
      return explainUnterminatedReply(run, event, fault);
    case "flood":
      return explainExcessiveOutput(run, node, fault, at);
    case "unsupported":
      return {
        headline: phrase("call-unsupported", { node, action: fault.action }),
        advice: phrase("advice-bin-if-call-is-needed"),
        steps: [],
      };
    case "data-race":
    case "deadlock":
    case "blocked-handler":
      throw new Error(`explainFault: ${fault.fault} of ${node} is explained in src/concurrency`);
    case "repeated":
      throw new Error(
        `explainFault: the count of ${node}'s ${fault.of} faults has no explanation of its own`,
      );
  }
}

function explainUnknownAddress(run: Run, event: NodeFaultEvent, address: string, line: string): CaseDraft {
  const { node } = event;
  const isSender = isSource(address, line);
  const id = isSender ? "source-unknown" : "destination-unknown";
  const remedy = isSender ? phrase("advice-own-address") : adviseOnDestination(address, line);
  return {
    ...showLine(run, event, line),
    headline: phrase(id, { node, address: quoteStart(address, MAX_ADDRESS_WORDS) }),
    facts: precedesInitReply(run, event) ? [phrase("sent-before-init", { node })] : [],
    advice: [remedy, MUTED],
  };
}

function explainPrintedInput(run: Run, event: NodeFaultEvent, { line, input }: PrintedInput): CaseDraft {
  const { node, at } = event;
  const messages = input === undefined ? [] : [input];
  const step = drawPrint(run, event, line);
  // Link the step to the source line that printed the input, because that line is the bug.
  const visit = step.source && { ...step.source, node, by: at };
  return {
    headline: phrase("input-printed", { node }),
    advice: phrase("advice-log-to-stderr"),
    steps: listWitnessSteps(run, { messages, symptom: { ...step, ...(visit && { visit }) } }),
    details: [phrase("detail-output", { stream: "stdout", line })],
    messages: messages.map(({ id }) => id),
  };
}

/**
 * Tells apart four reasons for a line that is not JSON:
 *
 *     an empty line after `{…}{…}`     two threads each printed a message, and then a newline
 *     another empty line               a newline too many
 *     `got a broadcast`                a log line on the wrong stream
 *     `{'src': 'n0', …}`               a message that was not printed as JSON
 */
function explainNonJsonLine(run: Run, event: NodeFaultEvent, line: string, reason: string): CaseDraft {
  const { node } = event;
  const previous = findInterleavedLine(run, event)?.fault;
  if (previous?.fault === "trailing-text") {
    // The current line is only a stray newline. Show the previous line, because it contains both messages.
    const headline = phrase("newlines-interleaved", { node });
    return { ...showLine(run, event, previous.line), headline, advice: phrase("advice-print-in-one-call") };
  }

  const evidence = showLine(run, event, line);
  if (line.trim() === "") {
    // A logger may print an empty line before its text. Report the text, which helps the user find the
    // logger.
    const next = run.nodeFaults.slice(run.nodeFaults.indexOf(event) + 1).find((later) => later.node === node);
    if (next?.fault.fault === "not-json" && next.fault.line.trim() !== "")
      return explainNonJsonLine(run, next, next.fault.line, next.fault.reason);
    const advice = [MUTED, phrase("advice-print-only-messages")];
    return { ...evidence, headline: phrase("stdout-has-empty-line", { node }), advice };
  }
  if (!startsLikeMessage(line)) return explainLogLine(run, event, line);
  return {
    ...evidence,
    headline: phrase("message-not-json", { node }),
    facts: [phrase("parse-error", { node, reason: capitalize(firstWords(reason, MAX_JSON_ERROR_WORDS)) })],
    advice: MUTED,
  };
}

function explainInvalidEnvelope(run: Run, event: NodeFaultEvent, line: string, reason: string): CaseDraft {
  const { node } = event;
  const envelope = readQuotedMessage(line);
  const [field = ""] = parseJsonPointer(checkEnvelope(schemaView(envelope))?.path ?? "");
  const found = isExactRecord(envelope) && ENVELOPE_KEYS.includes(field) ? envelope[field] : undefined;
  const problem = capitalize(firstWords(rewordViolation(reason), MAX_ENVELOPE_ERROR_WORDS));
  const evidence = { ...showLine(run, event, line), headline: phrase("envelope-invalid", { node }) };
  if (found === undefined) {
    const advice = [phrase("advice-envelope-fields"), MUTED];
    return { ...evidence, facts: [phrase("parse-error", { node, reason: problem })], advice };
  }
  const excerpt = firstWords(printExactJson(found), MAX_ADDRESS_WORDS);
  return {
    ...evidence,
    facts: [phrase("envelope-field-has-wrong-type", { problem, excerpt })],
    advice: field === "src" ? [phrase("advice-own-address"), MUTED] : MUTED,
  };
}

/** Explains a bad line that Maelstrom's log does not quote, stating only what the log proves. */
function explainUnquotedLine(run: Run, { node, at }: NodeFaultEvent, unquoted: UnquotedLine): CaseDraft {
  const note = phrase("line-unquoted", { unquoted });
  if (unquoted === "unknown") {
    const since = MessageIndex.of(run).sentBy(node).at(-1)?.at ?? at;
    return { headline: phrase("fell-silent", { node, since }), facts: [note], steps: [] };
  }
  if (unquoted === "envelope") {
    const advice = [phrase("advice-envelope-fields"), MUTED];
    return { headline: phrase("envelope-invalid", { node }), facts: [note], advice, steps: [] };
  }
  if (unquoted !== "body") {
    const advice = [phrase("advice-log-to-stderr")];
    return { headline: phrase("stdout-has-text", { node }), facts: [note], advice, steps: [] };
  }
  // Validate a dummy envelope to get the reason, which is the same for any non-object body.
  const { path = "", message = "" } = checkEnvelope({ src: node, dest: node, body: "" }) ?? {};
  return {
    headline: phrase("envelope-invalid", { node }),
    facts: [phrase("parse-error", { node, reason: formatViolation({ path, message }) }), note],
    advice: MUTED,
    steps: [],
  };
}

function explainLogLine(run: Run, event: NodeFaultEvent, line: string): CaseDraft {
  const { node } = event;
  const evidence = showLine(run, event, line);
  const excerpt = quoteStart(line, MAX_LINE_WORDS);
  return {
    ...evidence,
    headline: phrase("stdout-has-text", { node }),
    facts: [phrase("first-text-line", { node, excerpt })],
    advice: [MUTED, phrase("advice-log-to-stderr")],
    quotes: quotePrintedError(run, node) ?? (excerpt.includes(line) ? [] : evidence.details),
  };
}

/** Quotes an exception that the node printed to stdout, as Elixir's Logger does by default. */
function quotePrintedError(run: Run, node: string): readonly Phrase[] | undefined {
  const faults = run.nodeFaults.filter((event) => event.node === node);
  const lines = faults.flatMap(({ fault }) => (fault.fault === "not-json" ? removeColours(fault.line) : []));
  return findLoggedError(lines)?.excerpt.map((line) => phrase("detail-output", { stream: "stdout", line }));
}

/**
 * Whether a JSON line has no message fields. A line with `in_reply_to` is a reply without its envelope, not a
 * log.
 */
function isJsonLog(line: string): boolean {
  return !/"(src|dest|body|in_reply_to)"\s*:/i.test(line);
}

/** A message is an object, possibly after a byte order mark. A line such as "[n0] ready" is a log. */
function startsLikeMessage(line: string): boolean {
  return /^\s*[{\ufeff]/.test(line);
}

/** Whether the unknown address is the line's `src`, and not its `dest`. */
function isSource(address: string, line: string): boolean {
  const message = readQuotedMessage(line);
  return isExactRecord(message) && message.src === address && message.dest !== address;
}

function adviseOnDestination(address: string, line: string): Phrase {
  const message = readQuotedMessage(line);
  const body = isExactRecord(message) ? message.body : undefined;
  const isReply = isExactRecord(body) && body.in_reply_to !== undefined;
  if (isReply) return phrase("advice-reply-to-src");
  if (/^\d+$/.test(address)) return phrase("advice-name-not-index");
  return phrase(isDefaultNodeName(address) ? "advice-known-peers" : "advice-known-addresses");
}

function precedesInitReply(run: Run, event: NodeFaultEvent): boolean {
  const messageIndex = MessageIndex.of(run);
  const reply = messageIndex.sentBy(event.node).find((message) => typeOf(message) === "init_ok");
  return reply !== undefined && run.events.indexOf(event) < messageIndex.sendPosition(reply);
}

type LineEvidence = Required<Pick<CaseDraft, "steps" | "details" | "messages">>;

/**
 * Builds the evidence for a line of stdout. If the node received a message just before printing, shows that
 * message first.
 */
function showLine(run: Run, event: NodeFaultEvent, line: string): LineEvidence {
  const { node } = event;
  const input = findPrecedingInput(run, node, run.events.indexOf(event));
  return {
    steps: listWitnessSteps(run, {
      messages: input === undefined ? [] : [input],
      symptom: drawPrint(run, event, line),
    }),
    details: [phrase("detail-output", { stream: "stdout", line })],
    messages: findIntendedRequests(run, node, line),
  };
}

function drawPrint(run: Run, event: NodeFaultEvent, line: string): EventStep {
  const { node, at, fault } = event;
  const prints = phrase("step-prints", { node, excerpt: quoteStart(line, MAX_LINE_WORDS) });
  const source = fault.fault === "unknown-address" ? fault.source : undefined;
  // Order by position, because all setup events are at time 0.
  const position = run.events.indexOf(event);
  return { role: "answer", phrase: prints, at, node, position, ...(source && { source }) };
}

/**
 * Guesses which requests a malformed line was meant to answer, and returns their ids. Matches on the client
 * names and `in_reply_to` values in the line. Triage then attributes the timeouts of those requests to this
 * fault.
 */
function findIntendedRequests(run: Run, node: string, line: string): readonly number[] {
  const msgIds = [...line.matchAll(/in_reply_to\W+(\d+)/g)].map(([, digits]) => Number(digits));
  const ids: number[] = [];
  for (const message of run.messages.values()) {
    if (message.dest !== node || !isClient(message.src)) continue;
    if (!msgIds.some((msgId) => msgId === bodyField(message, "msg_id"))) continue;
    if (new RegExp(`\\b${message.src}\\b`).test(line)) ids.push(message.id);
  }
  return ids;
}
