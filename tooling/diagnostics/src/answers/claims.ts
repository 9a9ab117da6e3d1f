/** What is claimed of how nodes answer their clients, in any workload, and the words for it. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/history";
import type { ErrorReply } from "../exceptions/client-failure.ts";
import { DROP_CLAUSES } from "../wording/drops.ts";
import { capitalize, pluralize, withArticle } from "../wording/english.ts";
import { quoteExcerpt } from "../wording/excerpts.ts";
import type { Phrase, Renderer } from "../wording/phrase.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";

/** Why a call to a peer or a service did not return. */
export type CallOutcome = "no-reply" | "request-lost" | "reply-lost";

interface FailureReply {
  readonly node: string;
  readonly outcome: Phrase;
}

export const ANSWER_CLAIMS = {
  // Operations that failed
  "never-succeeded": ({ name, times }: { name: string; times: number }): string =>
    `No ${name} ever succeeded, of ${pluralize(times, "attempt")}.`,
  "too-few-succeeded": ({ times, of, share }: { times: number; of: number; share: number }): string =>
    `${pluralize(times, "operation")} of ${of} failed, though ${share === 1 ? "every one" : `a share of ${share}`} must succeed.`,
  "first-to-fail": ({ type, node }: { type: string; node?: string }): string =>
    `The first to fail is ${withArticle(type)}${node === undefined ? "" : ` at ${node}`}.`,
  "call-unanswered": (p: {
    node: string;
    callee: string;
    type: string;
    outcome: CallOutcome;
    reason: DropReason | null;
  }): string => {
    const why = p.reason === null || p.reason === "loss" ? "" : DROP_CLAUSES[p.reason];
    const end = {
      "no-reply": ", which did not answer in time",
      "request-lost": `, but the question was lost${why}`,
      "reply-lost": `, but the answer was lost${why}`,
    }[p.outcome];
    return `${p.node} had first sent ${quoteExcerpt(p.type || "a message", 2)} to ${p.callee}${end}.`;
  },
  "was-down": (p: { node: string }): string => `${p.node} was down.`,
  "was-paused": (p: { node: string; at: Nanoseconds }): string =>
    `The test had paused ${p.node} at ${formatTime(p.at)}.`,
  "replied-with-failure": (p: FailureReply, renderer: Renderer): string =>
    `${p.node} ${renderer.phrase(p.outcome)}.`,
  "gave-no-reason": (p: { node: string }): string => `${p.node} refused it, and did not say why.`,
  "gave-no-answer": (p: { node: string }): string => `${p.node} gave no answer.`,

  // Answers that no client took for one
  "has-another-name": (p: { node: string; text: string }): string =>
    `${p.node} answered init under the name ${p.text}.`,
  "did-not-swap": (p: { node: string; type: string }): string =>
    `${p.node} answered ${withArticle(p.type)} request without swapping src and dest.`,
  "sent-it-to-another": (p: { node: string; client: string; to: string }): string =>
    `${p.node} sent ${p.client}'s answer to ${p.to}.`,
  "answered-nothing": (p: { node: string; type: string }): string =>
    `${p.node} answered ${withArticle(p.type)} request without in_reply_to.`,
  "answered-a-text": (p: { node: string; type: string; text: string }): string =>
    `${p.node} answered ${withArticle(p.type)} request with in_reply_to as a string, ${p.text}.`,
  "answered-another": (p: { node: string; type: string; text: string }): string =>
    `${p.node} answered ${withArticle(p.type)} request with the wrong in_reply_to, ${p.text}.`,
  "has-msg-id": (p: { number: number }): string => `It must be ${p.number}, the msg_id of the request.`,
  "has-it-itself": (p: { number: number }): string => `${p.number} is the msg_id of the answer itself.`,

  // Exceptions and errors
  "client-reported": ({ text }: { node: string; text: string }): string => `${text}.`,
  "answered-too-late": (p: { node: string; type: string; time: Nanoseconds }): string =>
    `${p.node} did not answer ${withArticle(p.type)} within ${formatRoughDuration(p.time)}.`,
  "answered-with-an-error": (
    c: { node: string; type: string; error: ErrorReply },
    renderer: Renderer,
  ): string =>
    `${c.node} answered ${withArticle(c.type)} with ${renderer.phrase({ id: "error-reply", params: c.error })}.`,
  "met-an-error": ({ node, type }: { node: string; type: string }): string =>
    `${capitalize(withArticle(type))} at ${node} met an error that this workload does not expect.`,
  "refused-many-cas": (c: { service: string; node: string; count: number; isMissing: boolean }): string =>
    `Meanwhile ${c.service} refused ${c.count} cas of ${c.node}, as ${c.isMissing ? "there was no such key" : "it did not have what they expected"}.`,
  "error-without-a-code": (p: { node: string }): string =>
    `${p.node} answered with an error that has no code.`,
  "code-is-unknown": (p: { node: string; text: string }): string =>
    `${p.node} answered with the error code ${p.text}, which Maelstrom does not know.`,

  // Offsets that consumers had committed
  "listed-stale-commit": (claim: {
    node: string;
    key: string;
    number: number;
    time: Nanoseconds;
    listed: number | null;
  }): string =>
    `${claim.node} listed ${claim.listed === null ? "no offset" : `offset ${claim.listed}`} for key ${claim.key}, though ${claim.number} was committed ${formatRoughDuration(claim.time)} before.`,
  "acknowledged-commit": (p: { node: string }): string => `${p.node} had acknowledged that commit.`,
  "forgot-a-commit": (p: { node: string; number: number; key: string }): string =>
    `${p.node} forgot that offset ${p.number} of key ${p.key} was committed.`,
} as const;
