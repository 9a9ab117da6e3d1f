/**
 * Finds the key, value or request involved in a failure. The report uses this to select steps, log lines and
 * code.
 */
import { type ClientRequest, clientRequests, type Run } from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import type { Absence } from "../wording/phrases/set-full.ts";
import type { StepFields } from "./story.ts";

/**
 * What a failure is about. Empty if the highlighted message itself is the problem, for example because it is
 * malformed.
 */
export interface FailureTopic {
  readonly key?: string | undefined;
  /** The lost value, as it is printed. */
  readonly value?: string | undefined;
  /** The reply to an update, if a later operation contradicts it. */
  readonly contradicted?: StepFields | undefined;
  /** The request whose reply did not come in time. */
  readonly waiting?: ClientRequest | undefined;
  /**
   * Whether the node forgot the value: it returned the value in an earlier read, but not in the failing one.
   */
  readonly wasRead?: boolean;
}

const FORGOTTEN: readonly Absence[] = ["forgotten", "partly-forgotten"];

export function findTopic(run: Run, headline: HeadlinePhrase, steps: readonly StepFields[]): FailureTopic {
  const { params }: { readonly params: unknown } = headline;
  // If the headline covers all keys, use the key of the story's example.
  const key = getText(params, "key") ?? findPolledKey(steps);
  const isLate = headline.id === "reply-late";
  const silentNode = steps.find(({ isWrong, role }) => isWrong && (isLate || role === "silence"))?.node;
  const isWaiting = ({ node, reply, request }: ClientRequest): boolean =>
    node === silentNode && reply === undefined && steps.some(({ message }) => message === request.id);
  return {
    key,
    value: headline.id === "value-missing" ? headline.params.value : undefined,
    contradicted: steps.find(({ isContradicted }) => isContradicted),
    waiting: silentNode === undefined ? undefined : clientRequests(run).find(isWaiting),
    ...(headline.id === "value-missing" && { wasRead: FORGOTTEN.includes(headline.params.absence) }),
  };
}

/** Whether the headline is about a read that saw a write that was reported as failed. */
export function isAbortedRead({ id, params }: HeadlinePhrase): boolean {
  if (id === "register-value-never-written") return params.hasFailedUpdate;
  if (id === "unexpected-value") return params.reason === "failed-but-read";
  return id === "txn-aborted-read" || id === "failed-send-polled";
}

function findPolledKey(steps: readonly StepFields[]): string | undefined {
  const wrong = steps.find(({ isWrong }) => isWrong)?.phrase;
  return wrong?.id === "step-poll-reply" ? getText(wrong.params.content.params, "key") : undefined;
}

function getText(params: unknown, name: string): string | undefined {
  const param: unknown =
    typeof params === "object" && params !== null ? Reflect.get(params, name) : undefined;
  return typeof param === "string" ? param : undefined;
}
