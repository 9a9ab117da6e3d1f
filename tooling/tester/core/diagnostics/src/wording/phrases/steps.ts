/** The wording of the steps that all workloads share, and of the requests and replies within them. */

import { abbreviate } from "@gossip-glomers/checkers";
import {
  type Disturbance,
  type DropReason,
  type ImpairmentEffect,
  type Nanoseconds,
  readExactJson,
} from "@gossip-glomers/trace";
import { type BodyExcerpt, formatBodyExcerpt } from "../body-excerpt.ts";
import { compareNodeNames, joinWithAnd, pluralize } from "../english.ts";
import type { BodyValue, HistoryParams, HistoryValue, NestedPhrase, Operand, Renderer } from "../params.ts";
import { formatDuration, formatTime } from "../time.ts";
import { formatBodyValue, formatOperand, MAX_STEP_VALUE_CHARS } from "../values.ts";
import { rewordViolation } from "../violations.ts";
import type { ErrorReply } from "./replies.ts";

export interface RequestedMicroOp {
  readonly f: "read" | "append" | "write";
  readonly key: Operand;
  readonly value: Operand;
}

interface Link {
  readonly from: string;
  readonly to: string;
}

/** A step to which a clause is appended. */
interface InnerStep {
  readonly step: NestedPhrase;
}

interface LateArrival extends InnerStep {
  readonly at: Nanoseconds;
  /** The time since the message was sent. */
  readonly age: Nanoseconds;
}

export type StepOutcome = "refused" | "ignored" | "unread" | "stale";

interface RepeatedStep extends InnerStep {
  readonly count: number;
  readonly until: Nanoseconds;
  /** Whether the repeats have the same displayed time as the step. */
  readonly isAtOnce?: boolean;
  readonly hasOtherValues: boolean;
  /** How often each other client repeated the step. `count` includes these repeats. */
  readonly otherClients: readonly ClientCount[];
}

interface ClientCount {
  readonly client: string;
  readonly count: number;
}

interface AnsweredStep extends InnerStep {
  readonly reply: NestedPhrase;
}

interface TouchedMessages {
  readonly kind: Disturbance["kind"];
  readonly groups: readonly TouchedGroup[];
  /** Zero if none of them was received. */
  readonly maxAge: Nanoseconds;
}

type TouchedGroup = { readonly type: string; readonly count: number; readonly links: readonly string[] };

interface ClientRequest {
  readonly client: string;
  readonly request: NestedPhrase;
}

/** The node that replies. If a history does not name it, the client that receives the reply. */
export interface Replier extends Pick<HistoryParams, "isClient"> {
  readonly node: string;
}

interface NodeReply extends Replier {
  readonly reply: NestedPhrase;
}

/** A message without a type is shown as abbreviated JSON. */
type BodySummary = { readonly type: string } | { readonly json: string };

/** The senders that can no longer reach `receiver`. */
interface CutLinks {
  readonly receiver: string;
  readonly senders: readonly string[];
}

interface ServiceAccess {
  readonly node: string;
  readonly service: string;
  readonly serviceKey: BodyValue;
  /** The workload key that the story is about. If a stored object is long, only this key's field is shown. */
  readonly key: string | null;
}

interface ServiceValue extends ServiceAccess {
  readonly value: BodyValue;
}

interface ServiceRead extends ServiceValue {
  /** The values that the story's operations wrote. They stay visible when a long list is abbreviated. */
  readonly written?: readonly BodyValue[];
}

interface ServiceUpdate extends ServiceAccess {
  /** The existing value that a cas expected, if any. */
  readonly from: BodyValue | null;
  readonly to: BodyValue;
}

/** Selects `reads key 0` instead of `read key 0`. */
interface Conjugation {
  readonly isThirdPerson: boolean;
}

/** Cut links are spelled out for at most this many receivers, and otherwise abbreviated to fit on one line. */
const MAX_LISTED_RECEIVERS = 3;
const MAX_LISTED_CUTS = 6;

/** These limits keep the summary of fault-affected messages on one line. */
const MAX_LISTED_TYPES = 3;
const MAX_LISTED_LINKS = 2;

const DISTURBANCE_LABELS: { readonly [kind in Disturbance["kind"]]: string } = {
  lost: "Also lost",
  "held-back": "Also delayed",
  repeated: "Also duplicated",
};

const IMPAIRMENT_VERBS: { readonly [effect in ImpairmentEffect]: string } = {
  loss: "lose",
  duplicate: "duplicate",
  reorder: "reorder",
  slow: "delay",
};

export const STEP_WORDING = {
  // Clients' operations
  "step-invokes": (p: ClientRequest, renderer: Renderer): string =>
    `${p.client} ${renderer.phrase(p.request)}`,
  "step-requests": (p: ClientRequest & { node: string }, renderer: Renderer): string =>
    `${p.client} asks ${p.node} to ${renderer.phrase(p.request)}`,
  "step-confirms": (p: Replier): string => `${startReply(p, "replies")} ok`,
  "step-on-server": (p: InnerStep & { server: string }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)} on ${p.server}`,
  "step-confirms-update": (p: { node: string; client: string }): string =>
    `${p.node} replies ok to ${p.client}`,
  "step-replies": (p: NodeReply, renderer: Renderer): string =>
    `${startReply(p, "returns")} ${renderer.phrase(p.reply)}`,
  "step-replies-error": (p: NodeReply, renderer: Renderer): string =>
    `${startReply(p, "returns")} ${renderer.phrase(p.reply)}`,
  "step-rejects": (p: Replier & { reason: Operand | null }, renderer: Renderer): string =>
    p.reason === null
      ? `${startReply(p, "returns")} an error`
      : `${startReply(p, "returns")} an error: ${rewordViolation(formatValue(p.reason, renderer))}`,
  "step-no-reply-to-follow-up": (p: { node: string; type: string; isLate: boolean }): string =>
    `${p.node} does not reply${p.isLate ? " in time" : ""} to the ${p.type} request that followed`,
  "step-no-reply": (p: Replier & { isLate?: boolean }): string =>
    `${p.node} ${p.isClient ? "receives no" : "does not"} reply${p.isLate ? " in time" : ""}`,
  "step-malformed-reply": (p: Replier): string => `${startReply(p, "sends")} a malformed reply`,
  "step-unusable-reply": (p: Replier): string => `${startReply(p, "sends")} no reply that the client can use`,
  "step-client-message": (p: Link & { body: BodySummary }): string =>
    `${p.from} sends ${formatBodySummary(p.body)} to ${p.to}`,
  "step-message-to-client": (p: Link & { body: BodySummary }): string =>
    `${p.from} replies to ${p.to} with ${formatBodySummary(p.body)}`,

  // Messages between nodes
  "step-sends": (p: Link & { type: string | null }): string =>
    `${p.from} sends ${p.type === null ? "a message" : `"${p.type}"`} to ${p.to}`,
  "step-sends-body": (p: Link & { body: BodyExcerpt }): string =>
    `${p.from} sends ${p.to} ${formatBodyExcerpt(p.body)}`,
  "detail-msg-id-reused": (p: { node: string; msgId: number; count: number; messageId: number }): string =>
    `${p.node} used msg_id ${p.msgId} for ${p.count} different requests, among them message ${p.messageId}.`,
  "step-forwards": (p: Link): string => `${p.from} forwards it to ${p.to}`,
  "step-but-lost": (p: InnerStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but the message is lost`,
  "step-but-never-arrives": (p: InnerStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but the message never arrives`,
  "step-but-late": (p: InnerStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but the run ends before it arrives`,
  "step-with-msg-id": (p: InnerStep & { msgId: number }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, msg_id ${p.msgId}`,
  "step-with-outcome": (p: InnerStep & { to: string; outcome: StepOutcome }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, ${formatOutcome(p.outcome, p.to)}`,
  "step-starting-after": (p: InnerStep & { at: Nanoseconds }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, possibly as early as ${formatTime(p.at)}`,
  "step-lasting-until": (p: InnerStep & { at: Nanoseconds }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, until ${formatTime(p.at)}`,
  "step-arriving-at": (p: InnerStep & { at: Nanoseconds }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, arriving at ${formatTime(p.at)}`,
  "step-delivered-twice": (p: LateArrival & { firstAt: Nanoseconds }, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, and it arrives twice, at ${formatTime(p.firstAt)} and ${formatTime(p.at)}, ` +
    `by then ${formatDuration(p.age)} old`,
  "step-held-back": (p: LateArrival, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, delayed by ${formatDuration(p.age)}, until ${formatTime(p.at)}`,
  "step-overtaken": (p: InnerStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but a later message overtakes it`,
  "step-undelivered": (
    p: InnerStep & { to: string; reason: DropReason | null },
    renderer: Renderer,
  ): string => `${renderer.phrase(p.step)}, but ${formatNonDelivery(p.reason, p.to)}`,

  // A whole run
  "step-and-reply": (p: AnsweredStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}; ${renderer.phrase(p.reply)}`,
  "step-repeated": (p: RepeatedStep, renderer: Renderer): string => {
    const repeats = pluralize(p.count, p.hasOtherValues ? "similar step" : "more time");
    const period = p.isAtOnce ? "" : ` until ${formatTime(p.until)}`;
    return `${renderer.phrase(p.step)}; ${repeats}${period}${formatOtherClients(p.otherClients)}`;
  },

  // Calls to key-value services
  "step-service-read": (p: ServiceAccess): string => `${p.node} asks ${p.service} for ${formatServiceKey(p)}`,
  "step-service-write": (p: ServiceValue): string =>
    `${p.node} writes ${formatBodyValue(p.value, undefined, p.key)} to ${formatServiceKey(p)}`,
  "step-service-cas": (p: ServiceUpdate): string => `${p.node} asks ${p.service} to set ${formatUpdate(p)}`,
  "step-service-returns": (p: ServiceRead): string =>
    `${p.service} replies to ${p.node} that ${formatServiceKey(p)} is ${formatBodyValue(p.value, undefined, p.key, p.written)}`,
  "step-service-sets": (p: ServiceUpdate): string => `${p.service} sets ${formatUpdate(p)} for ${p.node}`,
  "step-but-unchanged": (p: InnerStep, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, which changes nothing`,
  "step-service-rejects": (p: ServiceUpdate): string =>
    `${p.service} rejects ${p.node}'s request to set ${formatUpdate(p)}`,
  "step-service-rejects-missing-key": (p: ServiceUpdate): string =>
    `${p.service} rejects ${p.node}'s cas ${formatChange(p)}: ${formatServiceKey(p)} does not exist`,
  "step-service-key-missing": (p: ServiceAccess): string =>
    `${p.service} replies to ${p.node} that ${formatServiceKey(p)} does not exist`,
  "detail-undrawn-changes": (p: { serviceKey: BodyValue; count: number }): string =>
    `Not shown: ${pluralize(p.count, "change")} to ${formatServiceKey(p)} between these steps.`,

  // Faults
  "step-exits": (p: { node: string }): string => `${p.node} exits`,
  "step-killed": (p: { node: string }): string => `${p.node} is killed`,
  "step-restarted": (p: { node: string }): string => `${p.node} restarts with empty memory`,
  "step-paused": (p: { node: string }): string => `${p.node} is paused`,
  "step-resumed": (p: { node: string }): string => `${p.node} resumes`,
  "step-partition": (p: { sides: readonly (readonly string[])[] }): string =>
    `partition starts: ${p.sides.map((side) => side.join(" ")).join(" | ")}`,
  "step-links-cut": (p: { links: readonly CutLinks[] }): string =>
    p.links.length > MAX_LISTED_RECEIVERS
      ? `partition starts on the links ${formatLinkList(p.links)}`
      : `partition starts: ${p.links.map(formatCutLinks).join("; ")}`,
  "step-healed": "partition heals",
  "step-cut-ends": "this partition heals; others follow",
  "failed-in-restart": (p: { node: string }): string => `${p.node} was restarting.`,
  "fault-before-restart": (p: InnerStep & { at: Nanoseconds }, renderer: Renderer): string =>
    `At ${formatTime(p.at)}, ${renderer.phrase(p.step)}.`,
  "detail-undrawn-faults": (
    p: { named: readonly (InnerStep & { at: Nanoseconds })[]; otherCount: number },
    renderer: Renderer,
  ): string => {
    const named = p.named.map(({ step, at }) => `at ${formatTime(at)}, ${renderer.phrase(step)}`);
    const others = p.otherCount === 0 ? [] : [`and ${pluralize(p.otherCount, "further fault")}`];
    return `Not shown: ${[...named, ...others].join("; ")}.`;
  },
  "detail-touched-messages": ({ kind, groups, maxAge }: TouchedMessages): string => {
    const listed = groups.slice(0, MAX_LISTED_TYPES).map(formatTouchedGroup);
    const otherCount = groups.slice(MAX_LISTED_TYPES).reduce((sum, { count }) => sum + count, 0);
    if (otherCount > 0) listed.push(`${otherCount} of other types`);
    const age = maxAge === 0 ? "" : `, up to ${formatDuration(maxAge)} old`;
    return `${DISTURBANCE_LABELS[kind]}${age}: ${listed.join(", ")}.`;
  },
  "detail-impairment": (p: { effects: readonly ImpairmentEffect[] }): string =>
    `The network was set to ${joinWithAnd(p.effects.map((effect) => IMPAIRMENT_VERBS[effect]))} some messages.`,

  // Requests, as verb phrases
  "request-read": (p: Conjugation & { key: Operand }, renderer: Renderer): string =>
    `${conjugate("read", p)} key ${formatValue(p.key, renderer)}`,
  "request-write": (p: Conjugation & { key: Operand; value: Operand }, renderer: Renderer): string =>
    `${conjugate("set", p)} key ${formatValue(p.key, renderer)} to ${formatValue(p.value, renderer)}`,
  "request-cas": (
    p: Conjugation & { key: Operand; from: Operand; to: Operand },
    renderer: Renderer,
  ): string => {
    const change = `from ${formatValue(p.from, renderer)} to ${formatValue(p.to, renderer)}`;
    return `${conjugate("change", p)} key ${formatValue(p.key, renderer)} ${change}`;
  },
  "request-generate": (p: Conjugation): string => `${conjugate("generate", p)} an ID`,
  "request-transaction": (
    p: Conjugation & { microOps: readonly RequestedMicroOp[] },
    renderer: Renderer,
  ): string => {
    const parts = p.microOps.map(({ f, key, value }) => {
      const target = `key ${formatValue(key, renderer)}`;
      if (f === "read") return `${conjugate("read", p)} ${target}`;
      if (f === "write") return `${conjugate("set", p)} ${target} to ${formatValue(value, renderer)}`;
      return `${conjugate("append", p)} ${formatValue(value, renderer)} to ${target}`;
    });
    return parts.join(", ");
  },
  "request-call": (p: Conjugation & { call: string }): string => `${conjugate("run", p)} ${p.call}`,
  "request-other": (
    p: Conjugation & { f: string; value: HistoryValue | null },
    renderer: Renderer,
  ): string =>
    p.value === null ? conjugate(p.f, p) : `${conjugate(p.f, p)} ${formatValue(p.value, renderer)}`,

  // Replies, as noun phrases
  "reply-value": (p: { value: Operand }, renderer: Renderer): string => formatValue(p.value, renderer),
  "reply-offset": (p: { offset: Operand }, renderer: Renderer): string =>
    `offset ${formatValue(p.offset, renderer)}`,
  "error-reply": ({ code, name, text }: ErrorReply): string =>
    `error ${code}${name === null ? "" : `, ${name}`}${text === null ? "" : `: ${rewordViolation(text)}`}`,
} as const;

function startReply({ node, isClient }: Replier, verb: string): string {
  return `${node} ${isClient ? "receives" : verb}`;
}

/** Conjugates the first word of an operation's name, such as `commit-offsets`. */
function conjugate(name: string, { isThirdPerson }: Conjugation): string {
  if (!isThirdPerson) return name;
  // Write "c1 sends cas" where adding an s would misspell the word, as for `echo`, `push` and `query` too.
  return /^\w*(?:[osxz]|[cs]h|[^\Waeiou]y)\b/.test(name) ? `sends ${name}` : name.replace(/^\w+/, "$&s");
}

function formatValue(value: Operand, renderer: Renderer): string {
  return formatOperand(value, renderer, MAX_STEP_VALUE_CHARS);
}

/** Says how many of a step's repeats came from other clients, such as `, 53 with c5`. */
function formatOtherClients(others: readonly ClientCount[]): string {
  const [first] = others;
  if (first === undefined) return "";
  const total = others.reduce((sum, { count }) => sum + count, 0);
  return `, ${total} with ${others.length === 1 ? first.client : `${others.length} other clients`}`;
}

function formatCutLinks({ receiver, senders }: CutLinks): string {
  return `${joinWithAnd(senders)} cannot reach ${receiver}`;
}

/** `n0–n2 and n1→n3`, where the first link is cut in both directions. */
function formatLinkList(links: readonly CutLinks[]): string {
  const cuts = new Set<string>();
  for (const { receiver, senders } of links) {
    for (const sender of senders) {
      const isMutual = cuts.delete(`${receiver}→${sender}`);
      cuts.add(isMutual ? [sender, receiver].sort(compareNodeNames).join("–") : `${sender}→${receiver}`);
    }
  }
  const listed = [...cuts].sort(new Intl.Collator("en", { numeric: true }).compare).slice(0, MAX_LISTED_CUTS);
  if (cuts.size > listed.length) listed.push(`${cuts.size - listed.length} more`);
  return joinWithAnd(listed);
}

function formatBodySummary(body: BodySummary): string {
  return "type" in body ? `"${body.type}"` : body.json;
}

/** `28 "status" messages (n1→n0)` */
function formatTouchedGroup({ type, count, links }: TouchedGroup): string {
  const where = links.length > MAX_LISTED_LINKS ? `on ${links.length} links` : `(${links.join(" or ")})`;
  const noun = count === 1 ? "message" : "messages";
  return `${count} ${abbreviate(type, MAX_STEP_VALUE_CHARS)} ${noun} ${where}`;
}

function formatOutcome(outcome: StepOutcome, receiver: string): string {
  switch (outcome) {
    case "refused":
      return `but ${receiver} returns an error`;
    case "ignored":
      return `but ${receiver} never replies`;
    case "unread":
      return `but ${receiver} has exited`;
    case "stale":
      return "which is stale";
  }
}

function formatNonDelivery(reason: DropReason | null, receiver: string): string {
  switch (reason) {
    case "partition":
      return "a partition drops it";
    case "one-way":
      return "a one-way partition drops it";
    case "loss":
      return "the message is lost";
    case "down":
      return `${receiver} is down`;
    case null:
      return "the run ends before it arrives";
  }
}

/** Formats a numeric key as `key 3`, because a bare `3` would look like a value. */
function formatServiceKey({ serviceKey }: Pick<ServiceAccess, "serviceKey">): string {
  const isNumber = typeof readExactJson(serviceKey.json) === "number";
  return isNumber ? `key ${serviceKey.json}` : formatBodyValue(serviceKey);
}

/** `"sum" from 3 to 5` */
function formatUpdate(update: ServiceUpdate): string {
  return `${formatServiceKey(update)} ${formatChange(update)}`;
}

function formatChange({ from, to, key }: ServiceUpdate): string {
  const expected = from === null ? "" : `from ${formatBodyValue(from, to, key)} `;
  return `${expected}to ${formatBodyValue(to, from ?? undefined, key)}`;
}
