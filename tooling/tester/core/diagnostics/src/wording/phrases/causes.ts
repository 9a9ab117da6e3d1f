/** The wording of the causes that several workloads share. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/trace";
import { formatLost } from "../drops.ts";
import { endSentence, listNodes, pluralize } from "../english.ts";
import { firstWords } from "../excerpts.ts";
import type { BodyValue } from "../params.ts";
import { formatTime, formatTimeBefore } from "../time.ts";
import { formatBodyValue } from "../values.ts";

export interface WriteName {
  readonly value: string;
  /** The headline names the key, so the sentences leave it out. */
  readonly key?: string;
  /** Whether the value is added to a counter. */
  readonly isDelta?: boolean;
}

interface Route extends WriteName {
  /** The node that executed the write. */
  readonly origin: string;
  /** The node whose read missed the write. */
  readonly to: string;
}

interface Message {
  readonly from: string;
  readonly type: string;
}

interface Loss {
  /** Null if the messages were dropped for different reasons. */
  readonly reason: DropReason | null;
}

interface LostAttempts extends WriteName, Loss {
  readonly from: string;
  readonly to: string;
  readonly attemptCount: number;
  /** Whether the sentence also says that no node resent the value to the reader. */
  readonly isFinal: boolean;
}

interface Update {
  readonly node: string;
  readonly service: string;
  /** The value that the node asked the service to store. */
  readonly value: BodyValue;
}

interface Overwrite {
  readonly node: string;
  readonly value: BodyValue;
  /** The value that was overwritten. */
  readonly lost: BodyValue;
  /** The node that had stored `lost`. */
  readonly by: string;
}

interface StaleRead {
  readonly node: string;
  readonly service: string;
  /** The value that the service returned. */
  readonly value: BodyValue;
  /** The newer value that the read missed. */
  readonly lost: BodyValue;
  /** The node that had stored `lost`. */
  readonly by: string;
  /** The time between the write of `lost` and the stale read. */
  readonly time: Nanoseconds;
  /** The client key involved in the failure. If a value is a long object, only this key's field is shown. */
  readonly key?: string;
}

export const CAUSE_WORDING = {
  // Causes that involve a service. In these phrases, `formatBodyValue(a, b)` prints `a`. If `a` is long, it
  // prints only the part that differs from `b`.
  "overwrote-value": (p: Update & Overwrite & { isBlind: boolean }): string =>
    p.isBlind
      ? `${p.node} overwrote ${formatOverwrite(p)} in ${p.service}, without reading the key first.`
      : endSentence(`${p.node} overwrote ${formatOverwrite(p)}`),
  "overwrote-newer-value": (p: Update & Overwrite & { read: BodyValue }): string => {
    const read =
      p.read.json === "null"
        ? `found nothing in ${p.service}`
        : `read ${formatBodyValue(p.read, p.lost)} from ${p.service}`;
    const stored = formatBodyValue(p.value, p.read);
    const held = formatBodyValue(p.lost, p.read);
    return `${nameLostUpdate(p)}${p.node} ${read}, and later stored ${stored}. By then, ${p.service} held ${held}, written by ${p.by}.`;
  },
  "writes-reordered": (p: Update & Overwrite): string => {
    const first = `${p.node} asked ${p.service} to store ${formatBodyValue(p.value)}`;
    const second = `${p.by === p.node ? "" : `${p.by} asked it to store `}${formatBodyValue(p.lost)}`;
    return `${first}, and then ${second}. The older request was applied last.`;
  },

  "stale-service-read": (p: StaleRead & { isMissing?: true }): string => {
    const stale = p.isMissing ? '"key does not exist"' : formatBodyValue(p.value, p.lost, p.key);
    const newer = formatBodyValue(p.lost, p.value, p.key);
    return `Stale read: ${p.service} returned ${stale} to ${p.node}, although ${p.by} had stored ${newer} there ${formatTimeBefore(p.time)}.`;
  },
  "changed-no-key-since": (p: { node: string }): string => `${p.node} had changed no key since then.`,
  "no-op-cas-succeeded": (p: Update): string =>
    `${p.node}'s cas from ${formatBodyValue(p.value)} to ${formatBodyValue(p.value)} still succeeded.`,
  "read-without-service-call": (p: { node: string; service: string; at: Nanoseconds }): string =>
    `${p.node} sent no request to ${p.service} while it handled this read. Its last reply from ${p.service} arrived at ${formatTime(p.at)}.`,

  "cas-refused": (p: Update & { from: BodyValue }): string =>
    endSentence(
      `${p.service} rejected ${p.node}'s cas from ${formatBodyValue(p.from, p.value)} to ${formatBodyValue(p.value, p.from)}`,
    ),
  "key-not-found": (p: { node: string; service: string; type: string; key: BodyValue }): string =>
    `${p.node}'s ${p.type}${p.type === "cas" ? ", without create_if_not_exists," : ""} did not find key ${formatBodyValue(p.key)} in ${p.service}.`,

  // Restarts and isolation
  "killed-in-between": (p: { node: string; at: Nanoseconds; others: readonly string[] }): string =>
    `${p.node} went down in between, at ${formatTime(p.at)}${p.others.length === 0 ? "" : `, along with ${listNodes(p.others)}`}.`,
  "killed-repeatedly": (p: { node: string; times: readonly Nanoseconds[] }): string =>
    `${p.node} went down ${p.times.length} times in between, from ${formatTime(p.times[0] ?? 0)} to ${formatTime(p.times.at(-1) ?? 0)}.`,
  "holders-killed": (p: { nodes: readonly string[]; lastAt: Nanoseconds }): string =>
    `${listNodes(p.nodes)} also had the value, and went down ${p.nodes.length === 1 ? "at" : "by"} ${formatTime(p.lastAt)}.`,

  // The fate of a write
  /**
   * `isPassedOn` means that the origin forwarded the write to other nodes. They are all equally at fault, so
   * the sentence blames no single node.
   */
  "write-never-sent": (p: Route & { isPassedOn: boolean }): string =>
    p.isPassedOn
      ? `Several nodes received ${formatWrite(p)}, but none had sent it to ${p.to}.`
      : `${formatOrigin(p)}, but no node had sent it to ${p.to}.`,
  "other-value-sent": (p: { node: string; to: string }): string =>
    `A later message from ${p.node} to ${p.to} contained a different value.`,
  "write-lost": (p: LostAttempts): string => formatLostAttempts(p),
  "write-also-lost": (p: WriteName & { senders: readonly string[]; to: string }): string =>
    `The network also lost the value on its way from ${p.senders.length === 1 ? p.senders[0] : `${p.senders.length} other nodes`}.`,
  /** Used when we are unsure whether the lost message carried the write. The wording leaves that open. */
  "write-possibly-lost": (p: Route & Message & Loss & { isOnlyAttempt?: boolean }): string =>
    `${formatOrigin(p)}, but ${formatMessage(p)} to ${p.to} was ${formatLost(p.reason)}.`,
  "write-late": (p: Route & Message): string =>
    `${formatOrigin(p)}, but ${formatMessage(p)} reached ${p.to} after the client's request did.`,
  /** `from` is null if a client sent the write. */
  "write-ignored": (p: WriteName & { from: string | null; to: string }): string =>
    `${p.from ?? "A client"} sent ${formatWrite(p)} to ${p.to}, but ${p.to} did not return it.`,

  /** The sentence does not mention `node`, because we do not know whether that node has the value. */
  "no-messages-between-nodes": (_: { node: string }): string =>
    "The nodes exchanged no messages, so nothing was replicated.",
  "value-arrived-without-message": (p: { reader: string; key: string | null; value: number }): string =>
    `The nodes exchanged no messages, yet ${p.reader} returned value ${p.value}${p.key === null ? "" : ` of key ${p.key}`}, which was written at another node. ` +
    "So they appear to share data in a way that the test cannot see.",

  // Reading from a service
  "advice-service-may-be-stale": (p: { service: string }): string => `${p.service} may return stale values.`,
  "advice-default-for-missing-key": (p: { service: string }): string =>
    `${p.service} starts empty, so use a default value when a read fails with error 20.`,
  "advice-refresh-seq-kv":
    "To force an up-to-date read, a node must first change a key itself. Writing a key's existing value is not a change.",
  "advice-ask-service-again": "Retry the read, or use lin-kv.",
  "advice-no-op-cas-proves-nothing": "A cas that changes nothing can succeed against stale state.",

  // Updating a service
  "step-overwrites": (p: Overwrite): string => `${p.node} overwrites ${formatOverwrite(p)}`,
  "advice-wait-before-storing-again": "Wait for the reply to one write before you send the next.",
  "advice-read-first-and-cas": "A write replaces whatever is stored.",
  "advice-cas-would-notice": "Compare-and-set (cas) detects this conflict.",
  "payload-unreadable": "The values in these messages could not be decoded.",
  "step-carries-value": (p: { from: string; to: string }): string => `${p.from} sends the value to ${p.to}`,
  "step-carries-value-again": (p: { from: string; to: string }): string =>
    `${p.from} resends the value to ${p.to}`,
} as const;

function formatOrigin(route: Route): string {
  return `${route.origin} had ${formatWrite(route)}`;
}

function formatWrite({ value, isDelta }: WriteName): string {
  return isDelta ? `an add of ${value}` : `value ${value}`;
}

function formatMessage({ origin, from, type }: Route & Message): string {
  const owner = from === origin ? "its" : `${from}'s`;
  return type === "" ? `${owner} message` : `${owner} "${firstWords(type, 2)}" message`;
}

function formatLostAttempts(p: LostAttempts): string {
  const { from, to, attemptCount, reason, isFinal } = p;
  if (attemptCount === 1 && reason !== null && isFinal) {
    return reason === "loss"
      ? `${from} sent ${formatWrite(p)} to ${to} only once, and the network lost that message.`
      : `${from} sent ${formatWrite(p)} to ${to}. The message was ${formatLost(reason)}, and ${from} did not retry.`;
  }
  const isFault = reason !== null && reason !== "loss";
  const subject = attemptCount === 1 ? "it was" : "they were";
  const outcome = isFault ? `${subject} ${formatLost(reason)}` : "no such message arrived";
  const ending = isFinal
    ? ` ${from} did not resend it after that, and no message containing it ever reached ${to}.`
    : "";
  return `${from} sent ${pluralize(attemptCount, "message")} containing ${formatWrite(p)} to ${to}, but ${outcome}.${ending}`;
}

/**
 * Adds the "Lost update" label only for two different nodes. A node may overwrite its own value on purpose.
 */
function nameLostUpdate({ node, by }: Overwrite): string {
  return by === node ? "" : "Lost update: ";
}

/** Returns the text that follows "overwrote", such as `n2's value 6 with 4`. */
function formatOverwrite({ node, by, value, lost }: Overwrite): string {
  const owner = by === node ? "its own" : `${by}'s`;
  return `${owner} value ${formatBodyValue(lost, value)} with ${formatBodyValue(value, lost)}`;
}
