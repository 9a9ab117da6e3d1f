/** What is so of all reads of a run, and so names a mistake inside the nodes. */
import { type Cause, cause } from "../causes/cause.ts";
import type { Scene } from "./scene.ts";
import { isWrite, lastWrite, listOf, type MicroOperation, shows } from "./transaction.ts";

/** So often it is no accident. */
const OFTEN = 10;

/** All reads that were answered, with the last write of the same transaction to the key before. */
const readsWithOwn = ({ transactions }: Scene) =>
  transactions.flatMap(({ status, steps }) =>
    steps.flatMap((read, place) =>
      status === "ok" && !isWrite(read) ? { read, own: lastWrite(steps.slice(0, place), read) } : [],
    ),
  );

/** No read finds what another transaction wrote. */
export function whyNeverFound(scene: Scene, { key }: MicroOperation): Cause | undefined {
  const all = readsWithOwn(scene).filter(({ own }) => own === undefined);
  return all.length < OFTEN || all.some(({ read }) => listOf(read.value).length > 0)
    ? undefined
    : cause(
        { kind: "never found", count: all.length },
        `JSON object keys are strings. Do you look for ${key}, or for "${key}"?`,
      );
}

/** No read has what its own transaction had written to the key. */
export function whyNeverOwn(scene: Scene): Cause | undefined {
  const { length } = showsOwn(scene);
  return length < OFTEN || showsOwn(scene).includes(true)
    ? undefined
    : cause(
        { kind: "never its own", count: length },
        "A read must see what its own transaction wrote before it, even if that is not committed yet.",
      );
}

/** For each read whose transaction had written the key, whether it shows that. */
export const showsOwn = (scene: Scene): readonly boolean[] =>
  readsWithOwn(scene).flatMap(({ read, own }) => (own ? shows(read, own.value) : []));

/** Fewer may have another reason. */
const ENOUGH = 3;

/** Most reads of lists show already what their transaction appends to them later. */
export function whyGrown({ transactions, isList }: Scene): Cause | undefined {
  const reads = transactions.flatMap(({ status, steps }) =>
    steps.flatMap((read, place) => {
      const later = status === "ok" && !isWrite(read) ? lastWrite(steps.slice(place), read) : undefined;
      return later === undefined ? [] : { list: listOf(read.value), isShown: shows(read, later.value) };
    }),
  );
  const [size, count] = [reads.length, reads.filter(({ isShown }) => isShown).length];
  // What is carried out twice may be there before, too.
  const isTwice = reads.some(({ list }) => new Set(list).size < list.length);
  if (!isList || count < ENOUGH || count < size / 2 || isTwice) return undefined;
  // If writes were done first, all reads would show them.
  return cause(
    { kind: "grown", count, size },
    `${count < size ? "Does" : "Are writes done first? Or does"} the answer hold the list itself, which then grows? Answer with a copy.`,
  );
}
