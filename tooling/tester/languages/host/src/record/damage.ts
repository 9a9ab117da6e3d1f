/**
 * Finds the write that lost data, when a message lacks a value or reports too low a total. There are three
 * cases:
 *
 * - `erases`: a read lacks a value, and an assignment dropped it from the state that the read returned.
 * - `removes`: another message, such as gossip, lacks the value, because a write removed it from a queue.
 * - `lowers`: a read's total is wrong, and a merge decreased a count.
 */
import { isClient, isNode, typeOf } from "@gossip-glomers/trace";
import { isWrite, observes } from "./accesses.ts";
import type { Access, Draft, DraftLine, RunRecords } from "./drafts.ts";
import { hasInPayload } from "./interference/relevance.ts";
import { type Origins, selectState } from "./origins.ts";
import { countCopies, findEffect, findTextAfter, isTruncated } from "./printed-values.ts";

/** Matches an entry of a printed map, in any of the languages: `"n1":2`, `n1: 2` or `"n1" => 2`. */
const NUMBER_ENTRY = /([\w-]+)["']?(?::| =>) ?(-?\d+)(?![\w.])/g;

/**
 * Labels at most one write, and returns it.
 *
 * @param readers - the lines that ran up to `sender`, which sent the wrong reply or the marked message
 */
export function labelDamage(
  sender: DraftLine,
  readers: readonly DraftLine[],
  origins: Origins,
  run: RunRecords,
): DraftLine[] {
  const request = run.messages.get(sender.draft.message ?? -1);
  const isRead = request !== undefined && typeOf(request) === "read";
  if (run.isValueMissing !== true) return [];
  if (run.value === undefined) return isRead ? label(findDecrease(sender, readers, run), "lowers") : [];
  if (isRead) return label(findErasure(readers, origins, run), "erases");
  if (sender.messages.some((id) => hasInPayload(run.messages.get(id), run.value))) return [];
  return label(findRemoval(run.value, sender, readers), "removes");
}

function label(write: DraftLine | undefined, damage: NonNullable<DraftLine["damage"]>): DraftLine[] {
  if (write === undefined) return [];
  write.damage = damage;
  return [write];
}

/**
 * Finds the last write that removed a value from the entry that the sender read, such as one peer's queue.
 * Matches state by object and key, because a queue is often changed through a loop variable or a parameter.
 */
function findRemoval(value: string, sender: DraftLine, readers: readonly DraftLine[]): DraftLine | undefined {
  const reads = readers.flatMap(({ accesses = [] }) => accesses);
  const isObserved = (write: Access): boolean =>
    isWrite(write) && reads.some((read) => write.order < read.order && observes(read, write));
  const removals = sender.draft.siblings.flatMap(({ lines }) => lines.filter((line) => removes(line, value)));
  return removals.sort(byOrder).findLast(({ accesses = [] }) => accesses.some(isObserved));
}

function removes(line: DraftLine, value: string): boolean {
  const { before } = line;
  const after = findTextAfter(line);
  if (before === undefined || after === undefined || isTruncated(after)) return false;
  return countCopies(after, value) < countCopies(before.text, value);
}

/** Finds the last write that erased the missing value, unless a later write restored it. */
function findErasure(
  readers: readonly DraftLine[],
  origins: Origins,
  run: RunRecords,
): DraftLine | undefined {
  const stores = readers.flatMap((reader) => origins.listEarlierStores(reader)).sort(byOrder);
  const erasure = stores.findLast((store) => findEffect(store, run) === "erases");
  const restoresValue = (store: DraftLine): boolean =>
    store.order > (erasure?.order ?? 0) && findEffect(store, run) === "keeps";
  return stores.some(restoresValue) ? undefined : erasure;
}

/**
 * Finds the last merge that lowered a count. Searches all nodes, because a node passes its lowered count on, and
 * the others then merge it faithfully.
 */
function findDecrease(
  sender: DraftLine,
  readers: readonly DraftLine[],
  run: RunRecords,
): DraftLine | undefined {
  const state = new Set(readers.flatMap(({ statement, draft }) => selectState(statement.reads, draft)));
  const getSender = ({ message }: Draft): string => run.messages.get(message ?? -1)?.src ?? "";
  // Skip timers and the lines that apply a client's delta, which may flush a total or subtract from it.
  const forClients = run.drafts.filter((draft) => isClient(getSender(draft)));
  const clientStatements = new Set(forClients.flatMap(({ counts }) => [...counts.keys()]));
  const isDecrease = (line: DraftLine): boolean =>
    line.order < sender.order &&
    !clientStatements.has(line.statement) &&
    lowersNumber(line) &&
    selectState(line.statement.writes, line.draft).some((name) => state.has(name));
  const forPeers = run.drafts.filter((draft) => draft.message !== null && isNode(getSender(draft)));
  return forPeers
    .flatMap(({ lines }) => lines.filter(isDecrease))
    .sort(byOrder)
    .at(-1);
}

/** Whether a write decreased a number, or any number in a map. Compares the printed values. */
function lowersNumber(line: DraftLine): boolean {
  const { before } = line;
  const after = findTextAfter(line);
  if (before === undefined || after === undefined || after === before.text) return false;
  const numbers = parseNumbers(after);
  // An entry that is gone counts as zero, unless it may be in the hidden part of a long map.
  const absentNumber = isTruncated(after) ? Number.POSITIVE_INFINITY : 0;
  return [...parseNumbers(before.text)].some(([key, number]) => (numbers.get(key) ?? absentNumber) < number);
}

/** Returns the numbers of a printed map by their keys. A plain number has the empty key. */
function parseNumbers(text: string): ReadonlyMap<string, number> {
  if (/^-?\d+$/.test(text)) return new Map([["", Number(text)]]);
  return new Map([...text.matchAll(NUMBER_ENTRY)].map(([, key = "", number]) => [key, Number(number)]));
}

function byOrder(a: DraftLine, b: DraftLine): number {
  return a.order - b.order;
}
