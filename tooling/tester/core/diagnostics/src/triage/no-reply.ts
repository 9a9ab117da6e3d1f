/**
 * Explains why a running node failed to reply. In Maelstrom's results, that looks the same as slowness.
 *
 * `findMissingReplies` finds the missing replies that must be the receiving node's fault. There are two
 * patterns:
 *
 *     a silence (`unresponsive`)      the node replies to nothing from some point on
 *     a skip (`unanswered`)           it leaves out a request, and replies to later ones
 *
 * The headline names the pattern. If one request type is never answered, the headline names that type instead
 * (unanswered-types.ts). The story shows any logged error (no-reply-evidence.ts), and then marks the last
 * related message that the node handled (replies/silence.ts). If the node keeps logging the same error from
 * then on, that error becomes the headline (repeated-error.ts).
 */

import { findMissingReplies, type Silence } from "@gossip-glomers/checkers";
import {
  type ClientRequest,
  clientRequests,
  MessageIndex,
  type Nanoseconds,
  type Run,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindings, buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import type { Step } from "../finding/story.ts";
import { NODE_MISTAKE } from "../finding/traits.ts";
import { wasQuietWhileOpen } from "../logs/entries.ts";
import { quoteLastStderrLines, readStderr } from "../logs/stderr.ts";
import { explainStop, explainUnanswered } from "../replies/silence.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";
import { findError, findWorkUntilEnd, type NoReplyFacts } from "./no-reply-evidence.ts";
import { findErrorRepeatedSince } from "./repeated-error.ts";
import { describeUnansweredType } from "./unanswered-types.ts";

/** A silent node may leave thousands of requests unanswered. The finding links to the first few. */
const MAX_LISTED_REQUESTS = 5;

/**
 * We link an error to a skipped request only if the error first appears within this time. A later error may
 * be unrelated.
 */
const MAX_ERROR_DELAY_NS: Nanoseconds = 1e9;

/**
 * @param lateness the longest delay of the tester's own timers
 * @param waiting the ids of the requests that the workload's model allows to block
 */
export function explainMissingReplies(
  run: Run,
  lateness: Nanoseconds = 0,
  waiting: ReadonlySet<number> = new Set(),
): readonly Finding[] {
  const end = run.events.at(-1)?.at ?? 0;
  const { silences, skipped } = findMissingReplies(run, lateness, waiting);
  const getNode = ({ node }: ClientRequest) => node;
  return [
    ...silences.flatMap((silence) =>
      buildFindings(run, "unresponsive", "warning", [explainSilence(run, silence, end)]),
    ),
    ...buildFindingsByNode(run, "unanswered", "warning", skipped, getNode, (request) =>
      explainSkip(run, request),
    ),
  ];
}

function explainSilence(run: Run, silence: Silence, end: Nanoseconds): FindingCase {
  const { node, lastReply, first, requests } = silence;
  const lastReplyAt = lastReply === null ? 0 : MessageIndex.of(run).timeAt(lastReply);
  const typeHeadline = describeUnansweredType(run, first);
  const evidence =
    findErrorRepeatedSince(run, node, lastReplyAt, Math.min(first.until, end)) ??
    findError(run, first, lastReplyAt) ??
    (typeHeadline === null ? findWorkUntilEnd(run, first) : null);
  const messageIndex = MessageIndex.of(run);
  const sentCount = messageIndex.sentBetween(
    node,
    messageIndex.arrivalPosition(first.request),
    run.events.length,
  ).length;

  let cause = explainUnanswered(run, first.request);
  if (evidence?.fatalMessage) {
    cause = { ...cause, cited: [evidence.fatalMessage], endsInSilence: true };
  } else if (evidence === null && cause.cited === undefined) {
    // Neither the log nor the request's own calls explain the silence. Look for an earlier handler that is
    // stuck, or else just count what the node still sent.
    const stuckHandler = typeHeadline === null ? explainStop(run, first.request) : undefined;
    const activity = phrase("sent-after-request", { node, type: typeOf(first.request), count: sentCount });
    cause = stuckHandler ?? { facts: [activity] };
  }

  // Rule out slowness if the node sends nothing but still logs after the client's timeout.
  const onlyLogs =
    evidence === null && sentCount === 0 && readStderr(run, node).some((log) => log.at > first.until);
  return buildCase({
    ...draftCase(run, first, {
      headline: typeHeadline ?? describeSilence(silence),
      evidence,
      cause,
      lastStep: { phrase: phrase("step-still-silent", { node }), at: end },
    }),
    traits: typeHeadline !== null || onlyLogs ? NODE_MISTAKE : evidence?.traits,
    details: evidence?.quotes ?? quoteLastStderrLines(run, node, end),
    messages: requests.slice(0, MAX_LISTED_REQUESTS).map(({ request: { id } }) => id),
  });
}

function describeSilence({ node, lastReply, first, requests }: Silence): HeadlinePhrase {
  // One unanswered request does not show that the node stopped replying altogether.
  if (requests.length === 1) {
    const { src: client } = first.request;
    return phrase("request-unanswered", { node, type: typeOf(first.request), client });
  }
  if (lastReply === null) return phrase("never-replied", { node });
  return phrase("stopped-replying", { node, count: requests.length });
}

/** Explains a request that timed out. Also works if the receiving node is not solely to blame. */
export function explainSkip(run: Run, skipped: ClientRequest): FindingCase {
  const { node, request, at, until } = skipped;
  const client = request.src;
  const typeHeadline = describeUnansweredType(run, skipped);
  const cause = explainUnanswered(run, request);
  const isQuiet = cause.cited === undefined && wasQuietWhileOpen(run, skipped);
  const evidence: NoReplyFacts | null =
    findErrorRepeatedSince(run, node, at, at + MAX_ERROR_DELAY_NS) ??
    findError(run, skipped) ??
    (typeHeadline === null ? findWorkUntilEnd(run, skipped) : null) ??
    (isQuiet ? { facts: [phrase("logged-nothing-then", { node })] } : null);
  return buildCase({
    ...draftCase(run, skipped, {
      headline: typeHeadline ?? describeSkip(run, skipped),
      evidence,
      cause,
      lastStep: { phrase: phrase("step-gives-up", { client }), at: until },
    }),
    traits: typeHeadline === null ? evidence?.traits : NODE_MISTAKE,
    details: evidence?.quotes ?? [],
    label: phrase("label-request", { client, at: request.at }),
    messages: [request.id],
  });
}

function describeSkip(run: Run, { node, request, at }: ClientRequest): HeadlinePhrase {
  const type = typeOf(request);
  const isTypeServedLater = clientRequests(run).some(
    (other) =>
      other.node === node && other.at > at && other.reply !== undefined && typeOf(other.request) === type,
  );
  return phrase("request-skipped", { node, type, client: request.src, isTypeServedLater });
}

interface MissingReply {
  /** States that the reply is missing. If `evidence` has a headline, this one becomes a fact instead. */
  readonly headline: HeadlinePhrase;
  readonly evidence: NoReplyFacts | null;
  readonly cause: Cause;
  /** The story's last step, in which the client times out or the run ends. */
  readonly lastStep: Pick<Step, "phrase" | "at">;
}

function draftCase(run: Run, { node, request, at }: ClientRequest, missing: MissingReply): CaseDraft {
  const { evidence, cause, lastStep } = missing;
  const facts = [...(evidence?.facts ?? [])];
  if (evidence?.headline !== undefined) facts.push(missing.headline);
  facts.push(...cause.facts);
  const symptom: Step = { role: "silence", ...lastStep, node };
  return {
    headline: evidence?.headline ?? evidence?.replacesPattern ?? missing.headline,
    facts,
    steps: listWitnessSteps(run, { messages: [request], cause, symptom }),
    signature: evidence?.signature,
    lines: evidence?.lines,
    at,
    node,
    operations: [],
  };
}
