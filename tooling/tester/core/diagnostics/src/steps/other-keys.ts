/**
 * Finds the messages of a shrunk run that concern only keys unrelated to the failure.
 *
 * An operation that survived shrinking is normally part of the cause, whatever its key. The final phase is
 * the exception: it writes and reads one key per node, and the shrinker cannot remove these operations
 * individually. So we omit the unrelated ones from the story.
 */
import {
  type Datum,
  findDisturbance,
  involvesClient,
  MessageIndex,
  type Run,
  type SendEvent,
} from "@gossip-glomers/trace";
import { mayCarry } from "../evidence/carriers.ts";
import {
  type KeyedDatum,
  listKeys,
  listReadValues,
  listWrittenValues,
} from "../evidence/operation-values.ts";
import type { Story } from "../finding/story.ts";
import { findTopic } from "../finding/topic.ts";

interface Write {
  readonly request: number;
  readonly written: KeyedDatum;
}

/**
 * Returns the message ids of final-phase operations on unrelated keys. Includes replication messages that
 * carry only those operations' writes.
 */
export function findMessagesAboutOtherKeys(run: Run, { phrases, steps }: Story): ReadonlySet<number> {
  const ids = new Set<number>();
  const { key } = findTopic(run, phrases.headline, steps);
  // Keep all messages in the story if a node lost a write. Even a message about another key may have erased
  // that write.
  if (key === undefined || hasNodeLostWrite(run, key)) return ids;
  const cited = steps.flatMap(({ operation }) => run.operationEvents.get(operation ?? -1) ?? []);
  const storyKeys = [key, ...cited.flatMap(({ op }) => listKeys(op))];

  const omittedWrites: Write[] = [];
  const shownWrites: Write[] = [];
  for (const { op, request, reply } of run.operationEvents.values()) {
    if (op.type === "invoke" || request === undefined) continue;
    const keys = listKeys(op);
    const isAboutOtherKeys = keys.length > 0 && !keys.some((other) => storyKeys.includes(other));
    const writes = listWrittenValues(op).map((written) => ({ request, written }));
    if (op.final === true && op.type === "ok" && reply !== undefined && isAboutOtherKeys) {
      ids.add(request).add(reply);
      omittedWrites.push(...writes);
    } else shownWrites.push(...writes);
  }

  const messageIndex = MessageIndex.of(run);
  for (const message of run.messages.values()) {
    if (involvesClient(message) || findDisturbance(run, message) !== undefined) continue;
    if (mayCarryAny(message, shownWrites)) continue;
    const request = messageIndex.requestOf(message);
    const isOmitted = request === undefined ? mayCarryAny(message, omittedWrites) : ids.has(request.id);
    if (isOmitted) ids.add(message.id);
  }
  return ids;
}

/**
 * Whether the key went backwards on some node: the node wrote or returned a value, and later returned an
 * older one.
 */
function hasNodeLostWrite(run: Run, key: string): boolean {
  const selectValues = (data: readonly KeyedDatum[]): readonly Datum[] =>
    data.filter(([, other]) => other === key).map(([value]) => value);
  const versions: Datum[] = [];
  const newestByNode = new Map<string | undefined, number>();
  for (const { op, node } of run.operationEvents.values()) {
    if (op.type !== "ok" || !listKeys(op).includes(key)) continue;
    const written = selectValues(listWrittenValues(op));
    versions.push(...written);
    const seen = [...written, ...selectValues(listReadValues(op, true))];
    const newest = versions.findLastIndex((version) => seen.includes(version));
    if (newest < (newestByNode.get(node) ?? -1)) return true;
    newestByNode.set(node, newest);
  }
  return false;
}

/** Whether the message may carry any of the writes that clients had requested before it was sent. */
function mayCarryAny(message: SendEvent, writes: readonly Write[]): boolean {
  return writes.some(
    ({ request, written: [value, key = null] }) => request < message.id && mayCarry(message, [key, value]),
  );
}
