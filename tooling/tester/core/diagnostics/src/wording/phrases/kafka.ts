/** The wording of findings about Kafka-style logs. */
import type { Nanoseconds, OperationType } from "@gossip-glomers/trace";
import { endSentence, formatTimes, joinWithAnd, listNodes, pluralize } from "../english.ts";
import { quoteExcerpt } from "../excerpts.ts";
import type { BodyValue, NestedPhrase, Operand, Renderer } from "../params.ts";
import { formatRoughDuration } from "../time.ts";
import { formatBodyValue, formatOperand, MAX_STEP_VALUE_CHARS } from "../values.ts";

export interface RecordParams {
  readonly key: string;
  readonly value: Operand;
}

/** Consecutive offsets, both ends included. */
export interface OffsetRange {
  readonly first: number;
  readonly last: number;
}

export type RequestedLogOp =
  { readonly f: "poll" } | { readonly f: "send"; readonly key: Operand; readonly value: Operand };

interface LogRequest {
  readonly microOps: readonly RequestedLogOp[];
  readonly omittedCount: number;
  readonly isThirdPerson: boolean;
}

export interface SentOffset {
  readonly offset: number;
  /** The sent value. Null if the operation sent only one value. */
  readonly value: Operand | null;
}

/** An operation's result for a single key. Used when the history has no trace. */
interface LogCompletion {
  readonly client: string;
  readonly noun: "send" | "poll" | "transaction";
  readonly type: OperationType;
  readonly key: string;
  readonly sent: readonly SentOffset[];
  /** One of the `polled-` phrases. */
  readonly polled: NestedPhrase | null;
  readonly reason: Operand | null;
}

interface PollReply {
  readonly node: string;
  readonly client: string;
  readonly fromOffset: number | null;
  /** One of the `polled-` phrases. */
  readonly content: NestedPhrase;
}

interface RecordAtNode extends RecordParams {
  readonly node: string;
}

interface RecordAtClient extends RecordParams {
  readonly client: string;
}

/** The node is null in a history without a trace. */
interface PolledRecord extends RecordParams {
  readonly node: string | null;
}

/** A listing omitted a commit, but the run does not show that the commit was lost. */
export interface CommitDelay {
  /** The time from the acknowledgement to the listing. */
  readonly age: Nanoseconds;
  /** Whether an earlier listing had included the commit. */
  readonly wasListed: boolean;
  /** The offset in the next listing that includes the commit, if there is one. */
  readonly laterOffset: number | null;
}

export const KAFKA_WORDING = {
  // Patterns in all polls
  "all-sends-got-one-offset": (p: { count: number; offset: number }): string =>
    `All ${p.count} acknowledged send requests returned offset ${p.offset}.`,
  "all-polls-empty": "No poll ever returned a message for any key.",
  "all-pairs-swapped": "Polls return each message as [value, offset] instead of [offset, value].",
  "all-offsets-shifted": (p: { shift: number }): string =>
    `Each message's offset is ${Math.abs(p.shift)} ${p.shift > 0 ? "higher" : "lower"} in polls than in the reply to its send request.`,

  // Conflicting offsets
  /**
   * `nodes` lists the nodes that acknowledged the records. It is filled only if every acknowledgement had
   * this offset.
   */
  "offset-shared": (p: {
    nodes: readonly string[];
    key: string;
    offset: number;
    recordCount: number;
  }): string => {
    const records = `${p.recordCount === 2 ? "two" : p.recordCount} messages`;
    return p.nodes.length === 0 || p.nodes.length > 2
      ? `Offset ${p.offset} of key ${p.key} was assigned to ${records}.`
      : `${listNodes(p.nodes)} assigned offset ${p.offset} of key ${p.key} to ${records}.`;
  },
  "record-duplicated": (p: RecordParams & { offsetCount: number }, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} appears ${formatTimes(p.offsetCount)}, at different offsets.`,
  "record-moved": (
    p: RecordAtNode & { sentOffset: number; polledOffset: number },
    renderer: Renderer,
  ): string =>
    `Value ${formatRecord(p, renderer)} was assigned offset ${p.sentOffset}, but ${p.node} returned it at offset ${p.polledOffset}.`,

  // Missing records
  "record-skipped": (p: RecordAtClient, renderer: Renderer): string =>
    `A poll by ${p.client} skipped value ${formatRecord(p, renderer)}.`,
  "record-never-polled": (p: RecordParams, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} was acknowledged, but no successful poll returned it.`,
  "record-polled-only-by-failed-polls": (p: RecordParams, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} was polled, but never with a successful commit.`,
  "committed-record-never-polled": (p: RecordParams, renderer: Renderer): string =>
    `No successful poll returned value ${formatRecord(p, renderer)}, although its transaction took effect.`,
  "sibling-record-polled": (p: RecordParams, renderer: Renderer): string =>
    `That transaction also sent value ${formatRecord(p, renderer)}, which was polled.`,
  "final-polls-lack-record": (p: PolledRecord, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} was acknowledged, but is missing from the final polls ${p.node === null ? "of a client" : `on ${p.node}`}.`,
  "final-polls-ran-out": (p: { client: string; count: number }): string =>
    `The final polls ended while they were still receiving new messages: ${p.client}'s last poll returned ${p.count}.`,

  // Order and outcome
  "record-polled-out-of-order": (
    p: RecordAtClient & { previousValue: Operand },
    renderer: Renderer,
  ): string =>
    endSentence(
      `${p.client} polled value ${formatRecord(p, renderer)} after the later value ${formatOperand(p.previousValue, renderer)}`,
    ),
  "record-polled-again": (p: RecordAtClient, renderer: Renderer): string =>
    `${p.client} polled value ${formatRecord(p, renderer)} more than once in a row.`,
  "send-offsets-decreased": (p: { key: string }): string =>
    `A client's later message to key ${p.key} did not get a higher offset.`,
  "failed-send-polled": (p: PolledRecord, renderer: Renderer): string =>
    `Aborted read: ${p.node ?? "a poll"} returned value ${formatRecord(p, renderer)}, although its send request had failed.`,
  "own-record-polled": (p: RecordParams, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} was polled by the transaction that sent it.`,
  "transactions-polled-each-other": "Transactions polled each other's messages.",
  "record-polled-before-send": "Polls returned messages before they could have been sent.",
  "no-sent-record-polled": "No poll ever returned a message that was sent, so nothing could be checked.",

  // Histories that Maelstrom cannot analyse
  "unsent-record-polled": (p: PolledRecord, renderer: Renderer): string =>
    `${p.node ?? "A poll"} returned value ${formatRecord(p, renderer)}, which no client sent.`,
  "record-has-offset": (p: RecordParams & { offset: number }, renderer: Renderer): string =>
    `Value ${formatRecord(p, renderer)} has offset ${p.offset}.`,
  "key-always-polled-empty": (p: { key: string }): string =>
    `Polls always returned an empty list for key ${p.key}.`,
  "no-key-polled": "No successful poll returned a key, so nothing was checked.",

  // Warnings about assumptions and unchecked messages
  "no-poll-succeeded": "No poll succeeded, so the history does not show what the logs hold.",
  "final-polls-unrecorded": (p: { count: number }): string =>
    `The history lacks the results of the final polls, so ${pluralize(p.count, "message")} could not be checked.`,
  "rebalances-assumed": (p: { count: number }): string =>
    `A consumer skipped ahead or rewound between two polls ${formatTimes(p.count)}. Consumers subscribe, so this counts as a rebalance, as in Jepsen.`,
  "advice-add-history-txt": "Maelstrom 0.2.3 writes them to history.txt. Check a folder that has both files.",

  // Committed offsets
  "commit-invented": (p: { node: string; key: string; offset: number }): string =>
    `${p.node} listed offset ${p.offset} of key ${quoteExcerpt(p.key, 1)} as committed, but no client had committed it.`,
  "commit-forgotten": (p: { node: string; key: string; offset: number; delay?: CommitDelay }): string => {
    const commit = `offset ${p.offset} of key ${quoteExcerpt(p.key, 1)}`;
    if (p.delay === undefined) return `${p.node} lost committed ${commit}.`;
    const { age, wasListed, laterOffset } = p.delay;
    const verb = laterOffset === null || wasListed ? "did not list" : "did not yet list";
    const omission = `${p.node} ${verb} ${commit}, ${formatRoughDuration(age)} after it acknowledged the commit.`;
    if (laterOffset === null) return omission;
    return `${omission} It listed ${laterOffset === p.offset ? "it" : `offset ${laterOffset}`} later.`;
  },
  "commit-unshared": (p: { node: string; committer: string; key: string; offset: number }): string =>
    `Offset ${p.offset} of key ${quoteExcerpt(p.key, 1)} was committed on ${p.committer}, but ${p.node} did not list it at the end of the run.`,

  // Evidence for a pattern
  "polls-asked-for-acknowledged-records": (p: { pollCount: number }): string =>
    `${p.pollCount} polls asked a node for messages that it had already acknowledged.`,
  "pair-differs-from-send": (p: {
    node: string;
    key: string;
    pair: BodyValue;
    expected: BodyValue;
  }): string =>
    endSentence(
      `For key ${p.key}, ${p.node} returned ${formatBodyValue(p.pair)} instead of ${formatBodyValue(p.expected)}`,
    ),

  // Advice: patterns in all polls
  "advice-log-must-grow": "Each new message of a key needs a higher offset than the previous one.",
  "advice-offset-comes-first": "Put the offset first.",
  "advice-count-offsets-alike": "Send and poll must count offsets from the same start.",

  // Advice: conflicting offsets
  "advice-one-source-of-offsets": "The nodes must agree on the offsets of a key.",

  // Advice: order and outcome
  "advice-poll-starts-at-offset": "Leave out the messages before the requested offset.",
  "advice-return-more-per-poll": "Their time is limited, so return more messages per poll, or reply sooner.",
  "advice-sort-by-offset": "A poll must list its messages by ascending offset.",
  "advice-failed-send-has-no-effect": "A request that fails with a definite error must have no effect.",
  "advice-hide-uncommitted-records": "No consumer may see a message before its transaction has committed.",
  "advice-operations-form-cycle":
    "Each of these operations should have come before the next, and the last before the first.",
  "advice-maelstrom-calls-invalid": "Maelstrom reports this as invalid.",

  // Advice: histories that Maelstrom cannot analyse
  "advice-maelstrom-analysis-fails": "Maelstrom's analysis fails on this, and its verdict is unknown.",
  "advice-count-from-zero": "Start offsets at 0.",
  "advice-omit-empty-keys": "Omit keys that have no messages from the reply.",
  "advice-avoid-huge-offsets":
    "Maelstrom's analysis makes a list from offset 0 to the highest one, and never finishes with offsets beyond a million. Start offsets at 0.",

  // Advice: committed offsets
  "advice-list-what-was-committed":
    "A consumer resumes from the listed offset. List the offset as it was committed.",
  "advice-share-commits": "A consumer that moves to that node reads messages again.",
  "advice-consumer-rereads": "A consumer that resumes from the listed offset reads messages again.",

  // Labels of further cases
  "label-key": (p: { key: string }): string => `key ${p.key}`,
  "label-offset": (p: { key: string; offset: number }): string => `offset ${p.offset} of key ${p.key}`,
  "label-record": (p: RecordParams, renderer: Renderer): string => `value ${formatRecord(p, renderer)}`,
  "label-record-at-offset": (p: RecordParams & { offset: number }, renderer: Renderer): string =>
    `value ${formatRecord(p, renderer)} at offset ${p.offset}`,

  "step-lists-offset": (p: { node: string; key: string; offset: number | null }): string =>
    `${p.node} lists ${p.offset === null ? "no offset" : `offset ${p.offset}`} for key ${p.key}`,

  "request-log": (p: LogRequest, renderer: Renderer): string => formatLogRequest(p, renderer),
  "step-log-completion": (p: LogCompletion, renderer: Renderer): string => formatLogCompletion(p, renderer),

  // Poll replies and their contents
  "step-poll-reply": (p: PollReply, renderer: Renderer): string => {
    const poll = p.fromOffset === null ? p.client : `${p.client}'s poll from offset ${p.fromOffset}`;
    return `${p.node} replies to ${poll} with ${renderer.phrase(p.content)}`;
  },
  "polled-nothing": (p: { key: string }): string => `no messages for key ${p.key}`,
  "polled-pair": (p: { key: string; pair: BodyValue }): string =>
    `${formatBodyValue(p.pair)} for key ${p.key}`,
  "polled-record": (p: { value: Operand; offsets: readonly number[] }, renderer: Renderer): string =>
    `value ${formatOperand(p.value, renderer)} at offset ${p.offsets.join(" and ")}`,
  "polled-out-of-order": (p: { offset: number; nextOffset: number }): string =>
    `offset ${p.offset} before offset ${p.nextOffset}`,
  "polled-ranges": (p: { ranges: readonly OffsetRange[] }): string => {
    const isPlural = p.ranges.length > 1 || p.ranges.some(({ first, last }) => first !== last);
    return `${isPlural ? "offsets" : "offset"} ${p.ranges.map(formatRange).join(" and ")}`;
  },
  "polled-many": (p: { count: number; missingOffset: number | null }): string =>
    `${p.count} offsets${p.missingOffset === null ? "" : `, but not offset ${p.missingOffset}`}`,
} as const;

/** `5 of key 9` */
function formatRecord({ key, value }: RecordParams, renderer: Renderer): string {
  return `${formatOperand(value, renderer)} of key ${key}`;
}

/** `appends value 5 to key 9 and polls` */
function formatLogRequest({ microOps, omittedCount, isThirdPerson }: LogRequest, renderer: Renderer): string {
  const format = (value: Operand) => formatOperand(value, renderer, MAX_STEP_VALUE_CHARS);
  const parts = microOps.map((microOp) => {
    const suffix = isThirdPerson ? "s" : "";
    if (microOp.f === "poll") return `poll${suffix}`;
    return `append${suffix} value ${format(microOp.value)} to key ${format(microOp.key)}`;
  });
  return joinWithAnd(omittedCount === 0 ? parts : [...parts, `${omittedCount} more`]);
}

/** `process 0's transaction gets offset 3 for value 5 and polls offsets 0 to 2 of key 9, but fails` */
function formatLogCompletion(completion: LogCompletion, renderer: Renderer): string {
  const { client, noun, type, key, sent, polled, reason } = completion;
  const results: string[] = [];
  const offsets = sent.map(({ offset, value }) =>
    value === null ? `offset ${offset}` : `offset ${offset} for value ${formatOperand(value, renderer)}`,
  );
  if (offsets.length > 0) results.push(`gets ${joinWithAnd(offsets)}`);
  if (polled !== null) {
    const keySuffix = polled.id === "polled-nothing" ? "" : ` of key ${key}`;
    results.push(`${noun === "poll" ? "returns" : "polls"} ${renderer.phrase(polled)}${keySuffix}`);
  }
  const subject = `${client}'s ${noun}`;
  const result = results.join(" and ");
  if (type === "ok") return `${subject} ${result === "" ? "succeeds" : result}`;
  const outcome = type === "fail" ? "fails" : "has an unknown outcome";
  const ending =
    reason === null ? outcome : `${outcome}: ${formatOperand(reason, renderer, MAX_STEP_VALUE_CHARS)}`;
  return result === "" ? `${subject} ${ending}` : `${subject} ${result}, but ${ending}`;
}

function formatRange({ first, last }: OffsetRange): string {
  return first === last ? `${first}` : `${first} to ${last}`;
}
