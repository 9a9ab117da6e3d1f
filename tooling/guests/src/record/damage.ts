/** Finds the write that removed something from the state that a wrong reply to `read` was built from. */
import { typeOf } from "@gossip-glomers/history";
import { type DraftLine, findEffect, isTruncated, type RunRecords } from "./drafts.ts";
import { type Origins, selectState } from "./origins.ts";

/** Matches an entry of a printed map, in any of the languages: `"n1":2`, `n1: 2` or `"n1" => 2`. */
const NUMBER_ENTRY = /([\w-]+)["']?(?::| =>) ?(-?\d+)(?![\w.])/g;

/**
 * Labels at most one write, and returns it.
 *
 * @param readers - the lines that ran up to `sender`, which sent the reply
 */
export function labelDamage(
  sender: DraftLine,
  readers: readonly DraftLine[],
  origins: Origins,
  run: RunRecords,
): DraftLine[] {
  const request = run.messages.get(sender.draft.message ?? -1);
  // Consider only the state used to answer a `read` request. Other state, such as a gossip queue, may drop
  // a value legitimately.
  if (run.isValueMissing !== true || request === undefined || typeOf(request) !== "read") return [];
  const isTotal = run.value === undefined;
  const write = isTotal ? findDecrease(sender, readers, run) : findErasure(readers, origins, run);
  if (write === undefined) return [];
  write.damage = isTotal ? "lowers" : "erases";
  return [write];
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

/** Searches all nodes, because a node passes its lowered count on, and the others then merge it faithfully. */
function findDecrease(
  sender: DraftLine,
  readers: readonly DraftLine[],
  run: RunRecords,
): DraftLine | undefined {
  const state = new Set(readers.flatMap(({ statement, draft }) => selectState(statement.reads, draft)));
  const isDecrease = (line: DraftLine): boolean =>
    line.order < sender.order &&
    lowersNumber(line) &&
    selectState(line.statement.writes, line.draft).some((name) => state.has(name));
  return run.drafts
    .flatMap(({ lines }) => lines.filter(isDecrease))
    .sort(byOrder)
    .at(-1);
}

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
