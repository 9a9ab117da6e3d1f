/**
 * Explains error replies whose code is missing, is not an integer, or is unknown to Maelstrom.
 *
 * An invalid code makes the operation's outcome indeterminate (MAELSTROM.md 7.3). Suppose a node rejects half
 * of all cas requests with the string code `"22"`. The checker must then accept almost any result, so a pass
 * means little.
 */

import {
  bodyField,
  clientRequests,
  findOutcome,
  isClient,
  isValidErrorCode,
  MessageIndex,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Limits a quoted code, so that it fits into a headline. */
const MAX_QUOTED_WORDS = 3;

/** Returns one warning per node that sent invalid error codes to clients. */
export function explainInvalidErrorCodes(run: Run): readonly Finding[] {
  const replies = [...run.messages.values()].filter(
    (message) => isErrorToClient(message) && !isValidErrorCode(bodyField(message, "code")),
  );
  const getNode = (reply: SendEvent) => senderOf(reply);
  const explain = (reply: SendEvent) => buildInvalidCodeCase(run, reply);
  return buildFindingsByNode(run, "unreadable-error", "warning", replies, getNode, explain);
}

function isErrorToClient(message: SendEvent): boolean {
  return isClient(message.dest) && !isClient(message.src) && typeOf(message) === "error";
}

function buildInvalidCodeCase(run: Run, reply: SendEvent): FindingCase {
  const json = truncateLine(printExactJson(reply.body));
  return buildCase({
    headline: describeCode(reply),
    facts: describeRefusals(run, reply),
    advice: phrase(
      typeof bodyField(reply, "code") === "string" ? "advice-code-is-number" : "advice-use-known-error-code",
    ),
    steps: listWitnessSteps(run, { symptom: reply }),
    at: reply.at,
    node: senderOf(reply),
    operations: [],
    messages: [reply.id],
    details: [phrase("detail-message", { messageId: reply.id, json })],
  });
}

/**
 * Returns a note if the node refused every request of this type. That fact matters more than the invalid
 * code.
 */
function describeRefusals(run: Run, reply: SendEvent): readonly Phrase[] {
  const received = clientRequests(run).filter(({ node }) => node === senderOf(reply));
  const request = MessageIndex.of(run).requestOf(reply);
  const sameType = received.filter(
    (other) => request !== undefined && typeOf(other.request) === typeOf(request),
  );
  const areAllRefused = sameType.every((other) => findOutcome(run, other.request).kind === "refused");
  if (request === undefined || sameType.length < 2 || !areAllRefused) return [];
  return [
    phrase("type-always-refused", { node: senderOf(reply), type: typeOf(request), count: sameType.length }),
  ];
}

function describeCode(reply: SendEvent): HeadlinePhrase {
  const node = senderOf(reply);
  const code = bodyField(reply, "code");
  if (code === undefined) return phrase("error-code-missing", { node });
  const excerpt = firstWords(printExactJson(code), MAX_QUOTED_WORDS);
  return phrase("error-code-unknown", { node, excerpt });
}
