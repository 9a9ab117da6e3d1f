/**
 * Finds the kind of message after which nodes fall silent.
 *
 *     seq-kv → n2   error 22     (n2 sends nothing after this)
 *     seq-kv → n1   error 22     (nor does n1; n0 never gets one, and keeps working)
 *
 * All nodes run the same program. If none of them outlived its first message of some kind, then the code that
 * parses or handles that kind is the place to look. For example, the thread that reads stdin ends at a
 * message that it cannot parse.
 */
import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { findSilences, type Silence } from "./unanswered-requests.ts";

/** The handlers of earlier messages may still send for this long. The claim's wording states this time. */
const MAX_AFTERMATH_NS: Nanoseconds = 1e8;

/** A node that still sends this long after the unanswered request has ignored it for another reason. */
const MAX_WORK_ON_REQUEST_NS: Nanoseconds = 5e8;

/** Returns null unless every node that received some kind of message fell silent at its first one. */
export function findSilencingMessage(run: Run, silence: Silence): Cause | null {
  // Another node may show more clearly which message it was.
  const others = findSilences(run).filter(({ node }) => node !== silence.node);
  for (const suspect of [silence, ...others].flatMap((each) => listSuspects(run, each))) {
    const type = typeOf(suspect);
    const firstReceipts = listFirstReceipts(run, suspect);
    const message = firstReceipts.find(({ dest }) => dest === silence.node);
    if (type === "" || message === undefined || !firstReceipts.includes(suspect)) continue;
    if (!firstReceipts.every((receipt) => precedesSilence(run, receipt))) continue;
    return cause(
      {
        kind: "silent-since-first",
        type,
        code: readErrorCode(message),
        nodeCount: firstReceipts.length,
        messages: [message.id],
      },
      type === "error" ? phrase("advice-parse-errors") : undefined,
    );
  }
  return null;
}

/**
 * Lists the messages that reached a node as it fell silent, the most suspicious first: those after its last
 * message, and then the unanswered request if the node had begun to work on it.
 */
function listSuspects(run: Run, { node, first }: Silence): readonly SendEvent[] {
  const journal = Journal.of(run);
  const lastSent = journal.sentBy(node).at(-1);
  if (lastSent === undefined || lastSent.at > first.at + MAX_WORK_ON_REQUEST_NS) return [];
  const unheeded = journal
    .deliveriesBetween(node, journal.sendPosition(lastSent), Number.POSITIVE_INFINITY)
    // The node has outlived the original of a message that the network duplicated.
    .filter(({ message, position }) => position === journal.arrivalPosition(message))
    .map(({ message }) => message);
  // By the time of any later request, the node was silent already.
  const laterRequest = unheeded.findIndex((message) => isClient(message.src) && message !== first.request);
  const early = laterRequest < 0 ? unheeded : unheeded.slice(0, laterRequest);
  if (early.includes(first.request)) return early.slice(0, early.indexOf(first.request) + 1);
  const hasStoppedSoon = lastSent.at <= first.at + MAX_AFTERMATH_NS;
  return hasStoppedSoon ? [...early, first.request] : early;
}

/** Returns each node's first message of the same kind as `sample`. */
function listFirstReceipts(run: Run, sample: SendEvent): readonly SendEvent[] {
  const isSameKind = (message: SendEvent) =>
    typeOf(message) === typeOf(sample) && readErrorCode(message) === readErrorCode(sample);
  const receivers = new Set([...run.messages.values()].filter(isSameKind).map(({ dest }) => dest));
  const journal = Journal.of(run);
  return [...receivers]
    .filter((receiver) => !isClient(receiver))
    .flatMap((node) => journal.deliveriesTo(node).find(({ message }) => isSameKind(message))?.message ?? []);
}

function precedesSilence(run: Run, message: SendEvent): boolean {
  const silence = findSilences(run).find(({ node }) => node === message.dest);
  if (silence === undefined) return false;
  if (listSuspects(run, silence).includes(message)) return true;
  // The node may have gone on with requests that it had read before.
  const journal = Journal.of(run);
  const lastSentAt = journal.sentBy(silence.node).at(-1)?.at ?? 0;
  if (lastSentAt > silence.first.at + MAX_WORK_ON_REQUEST_NS) return false;
  const aftermath = lastSentAt - journal.timeAt(journal.arrivalPosition(message));
  const wasAnswered = journal.replyTo(message) !== undefined;
  return !wasAnswered && aftermath >= 0 && aftermath <= MAX_AFTERMATH_NS;
}

function readErrorCode(message: SendEvent): number | null {
  const code = bodyField(message, "code");
  return typeOf(message) === "error" && typeof code === "number" ? code : null;
}
