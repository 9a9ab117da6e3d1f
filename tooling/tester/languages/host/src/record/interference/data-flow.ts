/**
 * Infers what an access did, and where its result went. The recording does not track data flow, so these
 * functions are heuristics that compare printed values, call stacks and message bodies.
 */
import { isNode } from "@gossip-glomers/trace";
import { contains, isWrite } from "../accesses.ts";
import { type Access, type DraftLine, listCallers, type RunRecords } from "../drafts.ts";
import { isNoOpWrite, isTruncated } from "../printed-values.ts";
import { listWaitingLines, type Overlap } from "./overlaps.ts";
import { hasInPayload } from "./relevance.ts";

/** Whether a write builds on the state's current value, as `+=` and `push` do. */
export function isRelative(write: Access): boolean {
  if (write.kind !== "assign") return write.kind === "change";
  return (write.line.accesses ?? []).some(
    (read) => !isWrite(read) && read.segment === write.segment && contains(write, read),
  );
}

/** Whether a write certainly changed nothing. Equal texts prove nothing about a truncated collection. */
export function isUnchanged(line: DraftLine): boolean {
  return isNoOpWrite(line) && !isTruncated(line.before?.text ?? "");
}

export function isCondition({ statement: { action } }: DraftLine): boolean {
  return action === "guard" || action === "branch" || action === "check";
}

/** Whether a condition skipped code: either a branch was not taken, or a guard returned early. */
export function skipsCode({ statement: { action }, isFalse }: DraftLine): boolean {
  return isFalse ? action === "branch" : action === "guard";
}

/** Returns the access's line, and the lines that its execution ran from there until its next wait. */
export function listLinesUntilWait({ line, order, segment }: Access): DraftLine[] {
  return [line, ...line.draft.lines.filter((each) => each.segment === segment && each.order > order)];
}

/**
 * Returns the messages that the resumed execution exchanged with the nodes that it waited for. If it did not
 * wait for a node, returns all its messages.
 */
export function listExchanged(overlap: Overlap, { messages }: RunRecords): number[] {
  const { node, lines } = overlap.later.line.draft;
  const findPeer = (id: number): string => {
    const message = messages.get(id);
    return (message?.src === node ? message.dest : message?.src) ?? "";
  };
  const awaited = listWaitingLines(overlap).flatMap((line) => line.messages);
  // The wait may have been a preemption, or for a lock, just before or after the request.
  const nearby = lines.filter(
    ({ order }) => (overlap.earlier?.order ?? 0) < order && order < overlap.later.order,
  );
  const requests = awaited.length > 0 ? awaited : nearby.flatMap((line) => line.messages);
  const peers = requests.map(findPeer).filter(isNode);
  const all = lines.flatMap((line) => line.messages);
  return peers.length === 0 ? all : all.filter((id) => peers.includes(findPeer(id)));
}

/**
 * Finds the line that stored the result of a read in other state, as in `acked = log.length`. That may be the
 * reading line, its caller, a function that either of them called, or a later line that shows the same value.
 */
export function findStoreOfResult(read: Access): DraftLine | undefined {
  const readers = [read.line, ...listCallers(read.line).slice(0, 1)];
  const results = readers.flatMap(({ values }) => values.map(({ text }) => text));
  return [...readers, ...listLinesUntilWait(read)].find((line) => {
    const writes = (line.accesses ?? []).filter((access) => isWrite(access) && access.order > read.order);
    const writesOtherState = writes.length > 0 && !writes.some((write) => contains(write, read));
    if (!writesOtherState || isUnchanged(line)) return false;
    const isCalled = line.call !== read.line.call && readers.some((reader) => reader === line.call?.caller);
    return readers.includes(line) || isCalled || line.values.some(({ text }) => results.includes(text));
  });
}

/** Whether a line only stored what a reply contained, as a cache does. */
export function copiesReply({ line }: Access, { messages }: RunRecords): boolean {
  const replies = line.draft.lines.flatMap(({ arrivals }) => arrivals ?? []);
  return line.values.some(({ text }) => replies.some(({ id }) => hasInPayload(messages.get(id), text)));
}

/** Whether a read's result went into the reply that its execution sent next. */
export function isInReply({ line, order }: Access, { messages }: RunRecords): boolean {
  const { draft, values, accesses = [] } = line;
  const senders = draft.lines.filter(({ sentAtOrder = 0 }) => sentAtOrder > order);
  const [sender] = senders.sort((a, b) => (a.sentAtOrder ?? 0) - (b.sentAtOrder ?? 0));
  const reply = messages.get(sender?.messages.at(-1) ?? -1);
  if (sender === undefined || reply?.dest !== messages.get(draft.message ?? -1)?.src) return false;
  if (sender === line) return true;
  // Such a read was for an update or a decision, and not for the reply.
  if (accesses.some(isWrite) || listCallers(line).some(isCondition)) return false;
  // JavaScript records no value for a `return`, so there it is enough that the sender called this line.
  return values.length === 0
    ? listCallers(line).includes(sender)
    : values.some(({ text }) => hasInPayload(reply, text));
}

/**
 * If `line` is the first real statement of a function, such as a getter, returns the nearest caller that is
 * not. A getter only reads the state, and its caller decides when.
 */
export function skipAccessors(line: DraftLine): DraftLine {
  const startsCall = ({ draft, call, order }: DraftLine): boolean =>
    !draft.lines.some(
      (other) =>
        other.call === call &&
        other.order < order &&
        other.statement.action !== "lock" &&
        other.statement.role !== "minor",
    );
  return [line, ...listCallers(line)].find((each) => !startsCall(each)) ?? line;
}
