/** Finds the write that erased a value, or lowered a count, in the state behind a message that lacks it. */
import { isClient, isNode, typeOf } from "@gossip-glomers/trace";
import { isWrite, observes } from "./accesses.ts";
import {
  type Access,
  countCopies,
  type Draft,
  type DraftLine,
  findEffect,
  isTruncated,
  type RunRecords,
} from "./drafts.ts";
import { hasInPayload } from "./interference/relevance.ts";
import { type Origins, selectState } from "./origins.ts";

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
 * Finds the last write that removed a value from the very entry that was read, such as one peer's queue. Matches
 * state by object and key, because a queue is often changed through a loop variable or a parameter.
 */
function findRemoval(value: string, sender: DraftLine, readers: readonly DraftLine[]): DraftLine | undefined {
  const reads = readers.flatMap(({ accesses = [] }) => accesses);
  const isObserved = (write: Access): boolean =>
    isWrite(write) && reads.some((read) => write.order < read.order && observes(read, write));
  const removals = sender.draft.siblings.flatMap(({ lines }) => lines.filter((line) => removes(line, value)));
  return removals.sort(byOrder).findLast(({ accesses = [] }) => accesses.some(isObserved));
}

function removes({ before, values }: DraftLine, value: string): boolean {
  const after = values.find(({ name }) => name === before?.name)?.text;
  if (before === undefined || after === undefined || isTruncated(after)) return false;
  return countCopies(after, value) < countCopies(before.text, value);
}

function findErasure(
  readers: readonly DraftLine[],
  origins: Origins,
  run: RunRecords,
): DraftLine | undefined {
  const stores = readers.flatMap((reader) => origins.listEarlierStores(reader)).sort(byOrder);
  const erasure = stores.findLast((store) => findEffect(store, run) === "erases");
  const isBack = (store: DraftLine): boolean =>
    store.order > (erasure?.order ?? 0) && findEffect(store, run) === "keeps";
  return stores.some(isBack) ? undefined : erasure;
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

/** A recording keeps only the printed form of a value, so this compares the numbers in that. */
function lowersNumber({ before, values }: DraftLine): boolean {
  const after = values.find(({ name }) => name === before?.name)?.text;
  if (before === undefined || after === undefined || after === before.text) return false;
  const numbers = parseNumbers(after);
  // An entry that is gone counts as zero, unless it may be in the hidden part of a long map.
  const absent = isTruncated(after) ? Number.POSITIVE_INFINITY : 0;
  return [...parseNumbers(before.text)].some(([key, number]) => (numbers.get(key) ?? absent) < number);
}

/** Returns the numbers of a printed map by their keys. A plain number has the empty key. */
function parseNumbers(text: string): ReadonlyMap<string, number> {
  if (/^-?\d+$/.test(text)) return new Map([["", Number(text)]]);
  return new Map([...text.matchAll(NUMBER_ENTRY)].map(([, key = "", number]) => [key, Number(number)]));
}

function byOrder(a: DraftLine, b: DraftLine): number {
  return a.order - b.order;
}
