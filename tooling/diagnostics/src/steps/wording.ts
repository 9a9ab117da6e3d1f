/** Wording that all workloads share: steps, requests and replies. */
import { type DropReason, type Nanoseconds, readExactJson } from "@gossip-glomers/history";
import type { ErrorReply } from "../exceptions/client-failure.ts";
import { firstWords } from "../wording/excerpts.ts";
import type { BodyValue, HistoryValue, Operand, Phrase, Renderer } from "../wording/phrase.ts";
import { formatTime } from "../wording/time.ts";
import { formatBodyValue, formatOperand, MAX_STEP_VALUE_CHARS } from "../wording/values.ts";
import type { RequestedMicroOp } from "./describe-operation.ts";

/** A request to a key-value service. `name` is the service's key, and `key` the clients' key, if there is one. */
interface ServiceAccess {
  readonly node: string;
  readonly service: string;
  readonly name: BodyValue;
  readonly key: string | null;
}

interface ServiceValue extends ServiceAccess {
  readonly value: BodyValue;
}

interface ServiceChange extends ServiceAccess {
  /** Null unless a cas expected an existing value. */
  readonly from: BodyValue | null;
  readonly to: BodyValue;
}

function printKey({ name }: ServiceAccess): string {
  return typeof readExactJson(name.json) === "number" ? `key ${name.json}` : formatBodyValue(name);
}

function printChange(change: ServiceChange): string {
  const { from, to, key } = change;
  const old = from === null ? "" : `from ${formatBodyValue(from, to, key)} `;
  return `${printKey(change)} ${old}to ${formatBodyValue(to, from ?? undefined, key)}`;
}

interface CutLinks {
  readonly receiver: string;
  readonly senders: readonly string[];
}

const MAX_NAMED_LINKS = 3;

const FATES: { readonly [reason in DropReason]: (receiver: string) => string } = {
  partition: () => "but the network is cut between them",
  "one-way": () => "but the network is cut in that direction",
  loss: () => "but the message is lost",
  down: (receiver) => `but ${receiver} is down`,
};

type Wish<Name extends string> = { readonly [Each in Name]: Operand } & { readonly isThirdPerson: boolean };

/** `read` or `reads`. In an operation's name such as `commit-offsets`, the first word is the verb. */
function verb(name: string, { isThirdPerson }: Wish<never>): string {
  return isThirdPerson ? name.replace(/^\w+/, "$&s") : name;
}

function printValue(value: Operand, renderer: Renderer): string {
  return formatOperand(value, renderer, MAX_STEP_VALUE_CHARS);
}

interface StepButLostParams {
  readonly step: Phrase;
}

interface StepButLateParams {
  readonly step: Phrase;
}

interface StepArrivingAtParams {
  readonly step: Phrase;
  readonly at: Nanoseconds;
}

interface StepOvertakenParams {
  readonly step: Phrase;
}

interface StepInvokesParams {
  readonly client: string;
  readonly wish: Phrase;
}

interface StepAsksParams {
  readonly client: string;
  readonly node: string;
  readonly wish: Phrase;
}

interface StepAnswersErrorParams {
  readonly node: string;
  readonly reply: Phrase;
}

interface StepAnswersParams {
  readonly node: string;
  readonly reply: Phrase;
}

interface StepUndeliveredParams {
  readonly step: Phrase;
  readonly to: string;
  readonly reason: DropReason | null;
}

interface RefusalErrorParams {
  readonly reply: Phrase;
}

export const STEP_WORDING = {
  "case-unexplained": "This case could not be explained.",
  /** The message of an exception, in glomers or in a client, as it is. */
  "detail-error-message": (p: { text: string }): string => p.text,
  "more-findings": ({ count }: { count: number }): string =>
    `There ${count === 1 ? "is 1 more finding" : `are ${count} more findings`}.`,
  "advice-maelstrom-does-not-notice": "Maelstrom does not notice.",
  "detail-other-requests": (p: { node: string }): string =>
    `${p.node} was also handling other requests, so some of these messages may belong to them.`,
  "step-sends-body": (p: { from: string; to: string; text: string }): string =>
    `${p.from} sends ${p.to} ${p.text}`,
  "step-but-lost": (p: StepButLostParams, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but the message is lost`,
  "step-but-late": (p: StepButLateParams, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but the message is late`,
  "step-service-read": (p: ServiceAccess): string => `${p.node} asks ${p.service} for ${printKey(p)}`,
  "step-service-write": (p: ServiceValue): string =>
    `${p.node} writes ${formatBodyValue(p.value, undefined, p.key)} to ${printKey(p)}`,
  "step-service-cas": (p: ServiceChange): string => `${p.node} asks ${p.service} to set ${printChange(p)}`,
  "step-service-key-missing": (p: ServiceAccess & { readonly isCas: boolean }): string =>
    `${p.service} ${p.isCas ? `refuses ${p.node}'s cas:` : `tells ${p.node} that`} ${printKey(p)} does not exist`,
  "step-service-rejects": (p: ServiceChange): string =>
    `${p.service} refuses to set ${printChange(p)} for ${p.node}`,
  "step-service-sets": (p: ServiceChange): string => `${p.service} sets ${printChange(p)} for ${p.node}`,
  "step-service-returns": (p: ServiceValue): string =>
    `${p.service} tells ${p.node} that ${printKey(p)} is ${formatBodyValue(p.value, undefined, p.key)}`,
  "step-exits": (p: { node: string }): string => `${p.node} exits`,
  "step-killed": (p: { node: string }): string => `${p.node} is killed`,
  "step-restarted": (p: { node: string }): string => `${p.node} starts again with an empty memory`,
  "step-paused": (p: { node: string }): string => `${p.node} is paused`,
  "step-resumed": (p: { node: string }): string => `${p.node} runs again`,
  "step-healed": "the network is whole again",
  "step-partition": ({ sides }: { readonly sides: readonly (readonly string[])[] }): string =>
    `the network is cut: ${sides.map((side) => side.join(" ")).join(" | ")}`,
  "step-links-cut": ({ links }: { readonly links: readonly CutLinks[] }): string =>
    links.length > MAX_NAMED_LINKS
      ? "some links of the network are cut"
      : links.map(({ receiver, senders }) => `${receiver} no longer hears ${senders.join(" ")}`).join(", "),
  "detail-stderr": (p: { node: string; at: Nanoseconds; line: string }): string =>
    `stderr of ${p.node} at ${formatTime(p.at)}: ${p.line}`,
  "step-arriving-at": (p: StepArrivingAtParams, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, arriving at ${formatTime(p.at)}`,
  "step-overtaken": (p: StepOvertakenParams, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, but it is overtaken`,
  "step-invokes": (p: StepInvokesParams, renderer: Renderer): string =>
    `${p.client} ${renderer.phrase(p.wish)}`,
  "step-requests": (p: StepAsksParams, renderer: Renderer): string =>
    `${p.client} asks ${p.node} to ${renderer.phrase(p.wish)}`,
  "step-no-reply": (p: { node: string }): string => `${p.node} gives no answer`,
  "step-malformed-reply": (p: { node: string }): string => `${p.node} gives a malformed answer`,
  "step-unusable-reply": (p: { node: string }): string => `${p.node} gives no answer that the client can use`,
  "step-replies-error": (p: StepAnswersErrorParams, renderer: Renderer): string =>
    `${p.node} answers with ${renderer.phrase(p.reply)}`,
  "step-rejects": (p: { node: string; reason: Operand | null }, renderer: Renderer): string =>
    p.reason === null ? `${p.node} refuses` : `${p.node} refuses: ${printValue(p.reason, renderer)}`,
  "step-confirms": (p: { node: string }): string => `${p.node} confirms it`,
  "step-replies": (p: StepAnswersParams, renderer: Renderer): string =>
    `${p.node} answers ${renderer.phrase(p.reply)}`,
  "step-sends": (p: { from: string; to: string; type: string | null }): string =>
    `${p.from} sends ${p.to} ${p.type === null ? "a message" : `"${p.type}"`}`,
  "step-undelivered": (p: StepUndeliveredParams, renderer: Renderer): string =>
    `${renderer.phrase(p.step)}, ${p.reason === null ? "but the run ends before it arrives" : FATES[p.reason](p.to)}`,
  "step-client-message": (p: { from: string; to: string; text: string }): string =>
    `${p.from} sends ${p.to} ${p.text}`,
  "step-message-to-client": (p: { from: string; to: string; text: string }): string =>
    `${p.from} answers ${p.to} ${p.text}`,
  "step-forwards": (p: { from: string; to: string }): string => `${p.from} passes it on to ${p.to}`,

  "request-read": (p: Wish<"key">, renderer: Renderer): string =>
    `${verb("read", p)} key ${printValue(p.key, renderer)}`,
  "request-write": (p: Wish<"key" | "value">, renderer: Renderer): string =>
    `${verb("write", p)} ${printValue(p.value, renderer)} to key ${printValue(p.key, renderer)}`,
  "request-cas": (p: Wish<"key" | "from" | "to">, renderer: Renderer): string =>
    `${verb("change", p)} key ${printValue(p.key, renderer)} from ${printValue(p.from, renderer)} to ${printValue(p.to, renderer)}`,
  "request-send": (p: Wish<"key" | "value">, renderer: Renderer): string =>
    `${verb("send", p)} ${printValue(p.value, renderer)} to key ${printValue(p.key, renderer)}`,
  "request-generate": (p: Wish<never>): string => `${verb("generate", p)} an id`,
  "request-transaction": (
    p: Wish<never> & { readonly steps: readonly RequestedMicroOp[] },
    renderer: Renderer,
  ): string => {
    const steps = p.steps.map(({ f, key, value }, index) => {
      const action = index === 0 ? verb(f, p) : f;
      const target = printValue(key, renderer);
      return f === "read" ? `${action} ${target}` : `${action} ${printValue(value, renderer)} to ${target}`;
    });
    return steps.join(", ");
  },
  "request-other": (
    p: Wish<never> & { readonly f: string; readonly value: HistoryValue | null },
    renderer: Renderer,
  ): string => (p.value === null ? verb(p.f, p) : `${verb(p.f, p)} ${printValue(p.value, renderer)}`),

  "reply-value": (p: { readonly value: Operand }, renderer: Renderer): string =>
    printValue(p.value, renderer),
  "reply-offset": (p: { readonly offset: Operand }, renderer: Renderer): string =>
    `offset ${printValue(p.offset, renderer)}`,
  "error-reply": ({ code, name, text }: ErrorReply): string =>
    `error ${code}${name === null ? "" : `, ${name}`}${text === null ? "" : `: ${text}`}`,
  "outcome-malformed-reply": "gave a malformed answer",
  "outcome-unusable-reply": "gave no answer that the client could use",
  "outcome-error-reply": (p: RefusalErrorParams, renderer: Renderer): string =>
    `answered with ${renderer.phrase(p.reply)}`,
  "outcome-error-text": (p: { text: string }): string => `answered ${p.text}`,
  "outcome-error-name": (p: { readonly error: Operand }, renderer: Renderer): string =>
    `answered with the error ${firstWords(printValue(p.error, renderer), 1)}`,
  "advice-lww-kv-never-creates": "lww-kv ignores create_if_not_exists: write the key first, or use lin-kv.",
  "advice-write-key-first":
    "Write the key first: lww-kv ignores create_if_not_exists, and the others need it.",
  "advice-read-before-each-try": "Read the value again before each try.",
  "advice-cas-needs-newest-value": (p: { service: string }): string =>
    `A cas needs the newest value, and ${p.service} may answer reads with an old one. lin-kv never does.`,
} as const;
