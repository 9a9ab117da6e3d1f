/**
 * Warns when one request type (nearly) always fails with the same error, in the whole cluster or on one node,
 * while other types succeed.
 *
 *     c8 → n0   list_committed_offsets
 *     n0 → c8   error 20                   (as for every other list_committed_offsets)
 *
 * Maelstrom can miss this bug. Failed operations never violate consistency, and Maelstrom only requires each
 * kind of *operation* to succeed once. Some Kafka operations even succeed without sending a request.
 */
import {
  bodyField,
  clientRequests,
  findOutcome,
  hasFaults,
  isExactRecord,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { groupExchangesByKey } from "../evidence/log-exchanges.ts";
import { KEY_DOES_NOT_EXIST } from "../evidence/service-calls.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { quoteExcerpt } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import { hasRejectionCode, hasResultCode } from "./expected-failures.ts";

/**
 * We report a request type only if one error reaches both this count and this share. Fewer errors could be a
 * coincidence.
 */
const MIN_ERRORS = 3;
const MIN_ERROR_SHARE = 0.9;

/** The start of an error's text is enough to find it in the code. */
const MAX_ERROR_WORDS = 7;

/** Under contention, a correct database may abort almost every transaction. */
const TXN_CONFLICT = 30;

/** The check for a single node skips these types, because a correct follower may refuse all of them. */
const LEADER_TYPES: ReadonlySet<string> = new Set(["write", "cas", "txn"]);

/**
 * Kafka request types that take several keys. If a key has no data, the node should omit that key rather than
 * return an error.
 */
const MULTI_KEY_TYPES: ReadonlySet<string> = new Set(["poll", "list_committed_offsets"]);

/** Setup requests are ignored, because they succeed even on a node that can serve nothing. */
const SETUP_TYPES: ReadonlySet<string> = new Set(["init", "topology"]);

interface Exchange {
  readonly request: SendEvent;
  readonly reply: SendEvent | undefined;
}

export function explainRejectedTypes(run: Run): readonly Finding[] {
  // Skip custom workloads, in which any error may be a regular result.
  const isCustomWorkload = run.replies !== undefined;
  if (isCustomWorkload || run.history.every(({ error }) => error === undefined)) return [];
  const exchanges = clientRequests(run)
    .filter(({ request }) => !SETUP_TYPES.has(typeOf(request)))
    .map(({ request }): Exchange => ({ request, reply: findOutcome(run, request).reply }));
  const findings = explainExchanges(run, exchanges, null);
  if (findings.length > 0) return findings;
  const nonLeaderExchanges = exchanges.filter(({ request }) => !LEADER_TYPES.has(typeOf(request)));
  const byNode = [...Map.groupBy(nonLeaderExchanges, ({ request }) => request.dest)];
  return byNode.flatMap(([node, nodeExchanges]) => explainExchanges(run, nodeExchanges, node));
}

function listKeys(request: SendEvent): readonly string[] {
  const offsets = bodyField(request, "offsets");
  return isExactRecord(offsets) ? Object.keys(offsets) : [];
}

/** @param node - the node that received all the requests, or null for the whole cluster */
function explainExchanges(run: Run, exchanges: readonly Exchange[], node: string | null): readonly Finding[] {
  const byType = [...Map.groupBy(exchanges, ({ request }) => typeOf(request))];
  // If every request type fails, no single handler is to blame. findings.ts reports that case.
  if (!byType.some(([, sameType]) => mostlySucceed(sameType))) return [];
  return byType.flatMap(([type, sameType]) => explainType(run, type, sameType, node));
}

function mostlySucceed(exchanges: readonly Exchange[]): boolean {
  const successes = exchanges.filter(({ reply }) => reply !== undefined && typeOf(reply) !== "error");
  return successes.length > exchanges.length / 2;
}

function explainType(
  run: Run,
  type: string,
  exchanges: readonly Exchange[],
  node: string | null,
): readonly Finding[] {
  const byCode = [...Map.groupBy(exchanges, readErrorCode)].filter(([code]) => code !== null);
  // Ignore polls without keys. A new client sends those, and they succeed even on a node that cannot read its
  // logs.
  const informative = exchanges.filter(({ request }) => type !== "poll" || listKeys(request).length > 0);
  const isDominant = ({ length }: readonly Exchange[]) =>
    length >= MIN_ERRORS && length >= informative.length * MIN_ERROR_SHARE;
  const [code = null, rejected = []] = byCode.find(([, group]) => isDominant(group)) ?? [];
  const [first] = rejected;
  const last = rejected.at(-1);
  if (code === null || first === undefined || last?.reply === undefined) return [];
  // These two errors are mistakes even if `mayBeCorrect` accepts their code.
  const isMissingKey = code === KEY_DOES_NOT_EXIST && MULTI_KEY_TYPES.has(type);
  const refusesFirstCommit = !hasFaults(run) && rejected.some(({ request }) => isFirstCommit(run, request));
  if (!isMissingKey && !refusesFirstCommit && mayBeCorrect(run, last.reply)) return [];

  return buildFindings(run, "rejected-type", "warning", [
    buildCase({
      headline: phrase("type-rejected", {
        type,
        code,
        count: rejected.length,
        total: exchanges.length,
        ...(node !== null && { node }),
      }),
      facts: [phrase("last-rejection", { text: quoteError(last.reply) })],
      steps: listWitnessSteps(run, { messages: [last.request], symptom: last.reply }),
      at: first.request.at,
      node,
      // Include the first failure. Other findings cite it too, which lets triage detect duplicates.
      messages: [first.request.id, last.request.id, last.reply.id],
    }),
  ]);
}

/** Whether a correct node may give this error to almost every request of a type. */
function mayBeCorrect(run: Run, reply: SendEvent): boolean {
  if (hasResultCode(reply) || bodyField(reply, "code") === TXN_CONFLICT) return true;
  // During a fault, a node may serve reads and refuse writes.
  return hasFaults(run) && !hasRejectionCode(reply);
}

/**
 * Whether the request is the first commit for each of its keys, with a nonzero offset. A correct node may
 * refuse a commit that does not advance the offset, but such a first commit always advances it.
 */
function isFirstCommit(run: Run, request: SendEvent): boolean {
  if (typeOf(request) !== "commit_offsets") return false;
  return listKeys(request).every((key) => {
    const first = groupExchangesByKey(run)
      .get(key)
      ?.find(({ type }) => type === "commit_offsets");
    return first?.request === request && first.offset !== 0;
  });
}

function readErrorCode({ reply }: Exchange): number | null {
  if (reply === undefined || typeOf(reply) !== "error") return null;
  const code = bodyField(reply, "code");
  return typeof code === "number" ? code : null;
}

function quoteError(reply: SendEvent): string {
  const text = bodyField(reply, "text");
  const hasText = typeof text === "string" && text.trim() !== "";
  return hasText ? quoteExcerpt(text, MAX_ERROR_WORDS) : `error ${bodyField(reply, "code")}`;
}
