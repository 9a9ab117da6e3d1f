/**
 * Checks for bugs that a node survives, and that Maelstrom therefore overlooks: a reply that no client can
 * use, a failed assertion, and a data race that Go's detector has logged.
 */
import {
  bodyField,
  findLastExchange,
  findUnmatchedReplies,
  isValidErrorCode,
  keyword,
  type LogEvent,
  type Nanoseconds,
  type Operation,
  type Run,
  readFailedAssertion,
  type SendEvent,
  typeOf,
  type UnmatchedReply,
} from "@gossip-glomers/trace";
import { selectVerdict, type Verdict } from "../verdict.ts";

/**
 * An `unheard-answer` is a reply that its client could not match with the request, so the request timed out.
 */
type Mistake =
  "malformed-reply" | "unreadable-error" | "unheard-answer" | "failed-assertion" | "logged-data-race";

export interface MistakesAnalysis {
  readonly kind: "mistakes";
  /** When each kind of mistake first occurred. */
  readonly mistakes: ReadonlyMap<Mistake, Nanoseconds>;
}

interface MistakeOptions {
  readonly maelstromCompat: boolean;
  /** Whether the workload declares the error that an operation ended in. */
  readonly isAnswer?: (completion: Operation) => boolean;
}

export const RACE_REPORT_START = "WARNING: DATA RACE";

/** Matches the header of the second access in a report of Go's race detector. */
const EARLIER_ACCESS = /^Previous (?:atomic )?(?:read|write) at 0x[\da-f]+ by /;

/** Returns null if the run has none of these mistakes. */
export function checkMistakes(run: Run, options: MistakeOptions): Verdict<MistakesAnalysis> | null {
  const mistakes = findMistakes(run, options);
  if (mistakes.size === 0) return null;
  const analysis = { kind: "mistakes", mistakes } as const;
  const result = { kinds: [...mistakes.keys()].map((mistake) => keyword(mistake)) };
  const definition = { valid: false, result, analysis };
  return selectVerdict({ definition, maelstrom: { ...definition, valid: true } }, options.maelstromCompat);
}

function findMistakes(run: Run, { isAnswer }: MistakeOptions): MistakesAnalysis["mistakes"] {
  const failed = run.history.filter((op) => op.error !== undefined && isAnswer?.(op) !== true);
  const replies = failed.map((op) => findLastExchange(run, op).reply);
  const unmatched = replies.includes(undefined) ? findUnmatchedReplies(run) : [];
  const logs = [...run.logs.values()];
  const mistakes = new Map<Mistake, Nanoseconds>();
  function add(mistake: Mistake, at: Nanoseconds | undefined): void {
    if (at !== undefined) mistakes.set(mistake, Math.min(at, mistakes.get(mistake) ?? at));
  }
  add("malformed-reply", failed.find(hasMalformedReply)?.time);
  add("unreadable-error", replies.find(hasIllegalCode)?.at);
  add("unheard-answer", unmatched.find(isCertainlyWrong)?.reply.at);
  for (const log of logs)
    add("failed-assertion", log.find((event) => readFailedAssertion(event) !== null)?.at);
  for (const log of logs) add("logged-data-race", findRaceReport(log)?.at);
  return mistakes;
}

/** Both Maelstrom's clients and ours record a malformed reply in this way (MAELSTROM.md 7.2). */
export function hasMalformedReply({ exception }: Operation): boolean {
  return exception?.message.startsWith("Malformed RPC response") === true;
}

/** Accepts an error without a code, because Maelstrom's Go library omits the code 0 (timeout). */
function hasIllegalCode(reply: SendEvent | undefined): boolean {
  if (reply === undefined || typeOf(reply) !== "error") return false;
  const code = bodyField(reply, "code");
  return code !== undefined && !isValidErrorCode(code);
}

/**
 * Whether an unmatched reply was certainly meant for `request`, and so is malformed. While a request times
 * out, a correct node may still send a second reply to an earlier request, or reply to a peer that should
 * relay the reply.
 */
function isCertainlyWrong({ request, reply, msgId }: UnmatchedReply): boolean {
  const inReplyTo = bodyField(reply, "in_reply_to");
  // The node sent the request's envelope back without swapping `src` and `dest`.
  if (reply.src === request.src) return inReplyTo === msgId;
  const isForEarlierRequest = typeof inReplyTo === "number" && inReplyTo > 0 && inReplyTo < msgId;
  return reply.dest === request.src && !isForEarlierRequest;
}

function findRaceReport(log: readonly LogEvent[]): LogEvent | undefined {
  const start = log.findIndex(({ line }) => line === RACE_REPORT_START);
  return start === -1 ? undefined : log.slice(start).find(({ line }) => EARLIER_ACCESS.test(line));
}
