/** One key with two values: a node that has it as the number 1 and as the string "1" shows one to its clients, and one to those of others. */
import { type Cause, cause } from "../causes/cause.ts";
import { identityOf } from "../datum/identity.ts";
import { perRun } from "../run/per-run.ts";
import type { Run } from "../run/run.ts";
import { type Deed, deedsIn } from "./deeds.ts";
import { search } from "./search.ts";

/** Fewer answers may fit together by chance. */
const ENOUGH = 10;

/** The node whose clients see registers of their own, all of them linearizable, as are those of the other clients. */
export const whyApart: (run: Run) => readonly Cause[] = perRun((run) => {
  const done = deedsIn(run).filter(({ outcome }) => outcome !== "fail");
  const areRight = (deeds: readonly Deed[]): boolean =>
    deeds.filter(({ needs }) => needs !== undefined).length >= ENOUGH &&
    [...new Set(deeds.map(({ key }) => identityOf(key)))].every((name) => {
      const ofKey = deeds.filter(({ key }) => identityOf(key) === name);
      return search(ofKey, { configurations: 10_000 }).valid === true;
    });
  const node = [...new Set(done.flatMap(({ request }) => request?.dest ?? []))].find((name) =>
    [true, false].every((isOwn) =>
      areRight(done.filter(({ request }) => (request?.dest === name) === isOwn)),
    ),
  );
  const advice = 'Is each key there twice, as the number 1 and as the string "1"?';
  const count = done.filter(
    ({ request, needs, outcome }) => outcome === "ok" && request?.dest === node && needs !== undefined,
  ).length;
  return node === undefined ? [] : [cause({ kind: "apart", node, count }, advice)];
});
