/**
 * Recognises mistakes that affect every send or poll of a run. Maelstrom reports one such mistake as dozens
 * of unrelated anomalies. Suppose that clients send the values 15 and 16 to an empty log. A correct poll
 * returns `[[0,15],[1,16]]`:
 *
 *     mistake                            the sends return    the poll returns
 *     the offset never grows             0 and 0             anything
 *     polls do not find the log          0 and 1             []
 *     offset and value are swapped       0 and 1             [[15,0],[16,1]]
 *     polls count from another start     0 and 1             [[1,15],[2,16]]
 *
 * A pattern must hold without exception, because it replaces all other findings. To add one, write a function
 * that returns its case, and call it in `findPollPattern`.
 */

import { bodyField, isExactList, type Run, senderOf } from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import {
  type AcknowledgedExchange,
  type Exchange,
  groupExchangesByKey,
  isAcknowledged,
  isDueAtSameNode,
  listAcknowledged,
  listPolls,
} from "../evidence/log-exchanges.ts";
import { focusStep } from "../steps/focus.ts";
import { messageStep } from "../steps/steps.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";

/** A pattern needs at least this many records or polls. Fewer could match by chance. */
const MIN_EXAMPLES = 3;

/**
 * One entry of a poll's reply, read as `[offset, value]`, although a faulty node may have swapped the two.
 */
interface PolledPair {
  readonly poll: AcknowledgedExchange;
  readonly offset: number;
  readonly value: number;
}

/** A poll that contradicts a send. */
interface Example {
  readonly send: AcknowledgedExchange;
  readonly poll: AcknowledgedExchange;
}

interface PairExample extends Example, PolledPair {}

/** Looks up the request with which a client sent a value to a key. */
type FindSend = (key: string, value: number) => Exchange | undefined;

export function findPollPattern(run: Run): FindingCase | undefined {
  const constantOffset = explainConstantOffset(run);
  if (constantOffset !== undefined) return constantOffset;
  const pairs = listPolledPairs(run);
  if (pairs === undefined) return undefined;
  if (pairs.length === 0) return explainEmptyPolls(run);
  const findSend = indexSends(run);
  return explainSwappedPairs(run, pairs, findSend) ?? explainShiftedOffsets(run, pairs, findSend);
}

/** Detects that every send returned the same offset, even for the same node and key. */
function explainConstantOffset(run: Run): FindingCase | undefined {
  const sends = [...groupExchangesByKey(run).keys()].flatMap((key) => listAcknowledged(run, "send", key));
  const offset = sends[0]?.offset ?? null;
  if (offset === null || sends.some((send) => send.offset !== offset)) return undefined;
  const logs = [...Map.groupBy(sends, ({ node, key }) => `${node} ${key}`).values()];
  const [first, ...later] = logs.find((log) => log.length >= MIN_EXAMPLES) ?? [];
  if (first === undefined) return undefined;
  // Require sends that do not overlap. Concurrent sends may share an offset through a race, which is a
  // different bug.
  const second = later.find(({ request }) => request.id > first.reply.id);
  if (second === undefined) return undefined;

  return buildCase({
    headline: phrase("all-sends-got-one-offset", { count: sends.length, offset }),
    advice: phrase("advice-log-must-grow"),
    signature: "all-sends-got-one-offset",
    steps: [
      messageStep(run, first.request),
      messageStep(run, first.reply),
      messageStep(run, second.request),
      messageStep(run, second.reply, { isWrong: true }),
    ],
    at: second.reply.at,
  });
}

/**
 * Detects that every poll was empty, even when the polled node had itself acknowledged the requested record.
 */
function explainEmptyPolls(run: Run): FindingCase | undefined {
  const examples: Example[] = [];
  let recordCount = 0;
  for (const key of groupExchangesByKey(run).keys()) {
    const sends = listAcknowledged(run, "send", key);
    recordCount += sends.length;
    for (const poll of listAcknowledged(run, "poll", key)) {
      const send = sends.find((candidate) => isDueAtSameNode(candidate, poll));
      if (send !== undefined) examples.push({ send, poll });
    }
  }
  // The last poll is the best example, because the node has had the most time.
  const last = examples.sort((a, b) => a.poll.request.id - b.poll.request.id).at(-1);
  const pollCount = new Set(examples.map(({ poll }) => poll.request)).size;
  // Require several records as well as several polls. A single missing record is not a pattern, even if the
  // final phase polls for it a hundred times.
  if (last === undefined || Math.min(pollCount, recordCount) < MIN_EXAMPLES) return undefined;

  return buildPatternCase(run, last, 0, {
    headline: phrase("all-polls-empty"),
    facts: [phrase("polls-asked-for-acknowledged-records", { pollCount })],
  });
}

/** Detects that every pair matches a send when read as `[value, offset]`. */
function explainSwappedPairs(
  run: Run,
  pairs: readonly PolledPair[],
  findSend: FindSend,
): FindingCase | undefined {
  const examples: PairExample[] = [];
  for (const pair of pairs) {
    // If the pair is swapped, its `offset` holds the value that was sent, and its `value` holds the offset.
    const send = findSend(pair.poll.key, pair.offset);
    if (send === undefined) return undefined;
    // A send without a reply has no offset to compare with.
    if (!isAcknowledged(send)) continue;
    if (send.offset !== pair.value) {
      // Ignore the mismatch if a race gave two sends the same offset. No poll could match both sends.
      if (sharesOffset(run, send)) continue;
      return undefined;
    }
    // A pair such as [3,3] matches a send in either order, so it does not prove a swap.
    const alsoMatchesUnswapped = findSend(pair.poll.key, pair.value)?.offset === pair.offset;
    if (!alsoMatchesUnswapped) examples.push({ ...pair, send });
  }
  const [first] = examples;
  if (first === undefined || countRecords(examples) < MIN_EXAMPLES) return undefined;

  return buildPatternCase(run, first, findPairIndex(first), {
    headline: phrase("all-pairs-swapped"),
    facts: [describePair(first)],
    advice: phrase("advice-offset-comes-first"),
  });
}

function sharesOffset(run: Run, send: AcknowledgedExchange): boolean {
  return listAcknowledged(run, "send", send.key).some(
    (other) => other !== send && other.offset === send.offset,
  );
}

/** Detects that every polled offset differs by the same amount from the offset that the send returned. */
function explainShiftedOffsets(
  run: Run,
  pairs: readonly PolledPair[],
  findSend: FindSend,
): FindingCase | undefined {
  const examples: PairExample[] = [];
  const shifts = new Set<number>();
  for (const pair of pairs) {
    const send = findSend(pair.poll.key, pair.value);
    if (send === undefined) return undefined;
    if (!isAcknowledged(send) || send.offset === null) continue;
    shifts.add(pair.offset - send.offset);
    examples.push({ ...pair, send });
  }
  const [first] = examples;
  const [shift] = shifts;
  const isShiftedUniformly = shift !== undefined && shift !== 0 && shifts.size === 1;
  if (first === undefined || !isShiftedUniformly) return undefined;
  if (countRecords(examples) < MIN_EXAMPLES) return undefined;

  return buildPatternCase(run, first, findPairIndex(first), {
    headline: phrase("all-offsets-shifted", { shift }),
    facts: [describePair(first)],
    advice: phrase("advice-count-offsets-alike"),
  });
}

/**
 * Lists the entries of all polls. Returns undefined if an entry is not a pair of numbers, because a pattern
 * must match every entry.
 */
function listPolledPairs(run: Run): readonly PolledPair[] | undefined {
  const pairs: PolledPair[] = [];
  for (const poll of listPolls(run)) {
    for (const pair of poll.pairs) {
      const [offset, value] = isExactList(pair) ? pair : [];
      if (typeof offset !== "number" || typeof value !== "number") return undefined;
      pairs.push({ poll, offset, value });
    }
  }
  return pairs;
}

function indexSends(run: Run): FindSend {
  const sends = new Map<string, Exchange>();
  for (const exchange of [...groupExchangesByKey(run).values()].flat()) {
    if (exchange.type === "send")
      sends.set(`${exchange.key} ${bodyField(exchange.request, "msg")}`, exchange);
  }
  return (key, value) => sends.get(`${key} ${value}`);
}

function countRecords(examples: readonly Example[]): number {
  return new Set(examples.map(({ send }) => send)).size;
}

function describePair({ send, poll, offset, value }: PairExample): Phrase {
  return phrase("pair-differs-from-send", {
    node: senderOf(poll.reply),
    key: poll.key,
    pair: bodyValue([offset, value]),
    expected: bodyValue([send.offset, bodyField(send.request, "msg") ?? null]),
  });
}

function findPairIndex({ poll, offset, value }: PolledPair): number {
  return poll.pairs.findIndex((pair) => isExactList(pair) && pair[0] === offset && pair[1] === value);
}

/** @param index which of `poll.pairs` to show */
function buildPatternCase(
  run: Run,
  { send, poll }: Example,
  index: number,
  pattern: Pick<CaseDraft, "headline" | "facts" | "advice">,
): FindingCase {
  const wrong = messageStep(run, poll.reply, { isWrong: true });
  return buildCase({
    ...pattern,
    steps: [
      messageStep(run, send.request),
      messageStep(run, send.reply),
      focusStep(run, wrong, { on: "polled-pair", key: poll.key, index }),
    ],
    at: poll.reply.at,
  });
}
