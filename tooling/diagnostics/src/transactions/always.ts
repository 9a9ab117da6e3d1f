/** What is so of all reads of a run, and so names a mistake inside the nodes. */

import { elementsOf, hasValue, isWrite, lastWrite, type MicroOperation } from "@gossip-glomers/checkers";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { Scene } from "./scene.ts";

/** So often it is no accident. */
const OFTEN = 10;

/** All reads that were answered, with the last write of the same transaction to the key before, and after. */
const readsWithOwn = ({ transactions }: Scene) =>
  transactions.flatMap(({ status, steps }) =>
    steps.flatMap((read, place) =>
      status === "ok" && !isWrite(read)
        ? { read, own: lastWrite(steps.slice(0, place), read), later: lastWrite(steps.slice(place), read) }
        : [],
    ),
  );

/** No read finds what another transaction wrote. */
export function whyNeverFound(scene: Scene, { key }: MicroOperation): Cause | undefined {
  const all = readsWithOwn(scene).filter(({ own }) => own === undefined);
  return all.length < OFTEN || all.some(({ read }) => elementsOf(read.value).length > 0)
    ? undefined
    : cause(
        { kind: "never-found", count: all.length },
        phrase("advice-key-is-string-in-json", { key: String(key) }),
      );
}

/** No read has what its own transaction had written to the key. */
export function whyNeverOwn(scene: Scene): Cause | undefined {
  const { length } = showsOwn(scene);
  return length < OFTEN || showsOwn(scene).includes(true)
    ? undefined
    : cause({ kind: "never-its-own", count: length }, phrase("advice-read-own-writes"));
}

/** For each read whose transaction had written the key, whether it shows that. */
export const showsOwn = (scene: Scene): readonly boolean[] =>
  readsWithOwn(scene).flatMap(({ read, own }) => (own ? hasValue(read, own.value) : []));

/** Fewer may have another reason. */
const ENOUGH = 3;

/** Most reads of lists show already what their transaction appends to them later. */
export function whyGrown(scene: Scene): Cause | undefined {
  const reads = readsWithOwn(scene).filter(({ later }) => later !== undefined);
  const size = reads.length;
  const count = reads.filter(({ read, later }) => later && hasValue(read, later.value)).length;
  // What is carried out twice may be there before, too.
  const isTwice = reads.some(
    ({ read }) => new Set(elementsOf(read.value)).size < elementsOf(read.value).length,
  );
  if (!scene.isList || count < ENOUGH || count < size / 2 || isTwice) return undefined;
  // If writes were done first, all reads would show them.
  return cause(
    { kind: "grown", count, size },
    phrase("advice-answer-with-copy", { mayWriteFirst: count === size }),
  );
}
