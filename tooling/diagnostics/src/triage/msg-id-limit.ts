/**
 * Recognises nodes that answer every request up to some msg_id, and none from there on.
 *
 *     c7 → n1   generate   msg_id 255     (answered, as is every lower one)
 *     c7 → n1   generate   msg_id 256     (times out, as it does at n0 and n2)
 *
 * Each client counts its requests from 1. A node that parses msg_id into too small an integer fails at the
 * first one that overflows it.
 */
import { bodyField, type ClientRequest, clientRequests, type Run } from "@gossip-glomers/checkers";
import { Journal } from "../evidence/journal.ts";
import { phrase } from "../wording/phrase.ts";
import { type Evidence, quoteLogsAbout } from "./no-reply-evidence.ts";

/** The width in bits of the integer types, signed and unsigned, by the first number that they cannot hold. */
const BITS_BY_OVERFLOW: ReadonlyMap<number, number> = new Map([
  [2 ** 7, 8],
  [2 ** 8, 8],
  [2 ** 15, 16],
  [2 ** 16, 16],
]);

/** Nodes that all hang at the start of a run do so at the same small msg_id by chance. */
const MIN_TELLING_MSG_ID = 10;

export function findMsgIdLimit(run: Run, unanswered: ClientRequest): Evidence | null {
  const msgId = readMsgId(unanswered);
  if (msgId < MIN_TELLING_MSG_ID) return null;
  const requests = clientRequests(run);
  const isAnswered = ({ request, reply }: ClientRequest) =>
    (reply ?? Journal.of(run).replyTo(request)) !== undefined;
  const isLimit = requests.every((request) => isAnswered(request) === readMsgId(request) < msgId);
  if (!isLimit) return null;

  const count = requests.filter((request) => readMsgId(request) === msgId).length;
  const bits = BITS_BY_OVERFLOW.get(msgId);
  // The last request of a single client has the highest msg_id whatever the bug is.
  if (count === 1 && bits === undefined) return null;
  return {
    claims: [{ kind: "unanswered-from-msg-id", msgId, count }],
    advice: bits === undefined ? undefined : phrase("advice-widen-msg-id", { bits }),
    quotes: quoteLogsAbout(run, unanswered),
  };
}

function readMsgId({ request }: ClientRequest): number {
  const msgId = bodyField(request, "msg_id");
  return typeof msgId === "number" ? msgId : 0;
}
