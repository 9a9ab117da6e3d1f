/**
 * Why a counter that nodes keep at a key-value service is wrong in the end.
 *
 * What the service holds may be right: then a node believed an old answer, or did not ask. Or it is wrong: then an update was written
 * over, refused and given up, never asked for, or done twice.
 */

import { exchangeOf, isSameDatum } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import {
  explainNoOpCas,
  explainReadWithoutServiceCall,
  explainStaleServiceRead,
} from "../causes/service-reads.ts";
import {
  explainOverwrite,
  explainOverwriteAfterRestart,
  explainUnretriedCas,
} from "../causes/service-updates.ts";
import { isBetweenNodes } from "../evidence/journal.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { sumOfSome, whyKilled } from "./among-nodes.ts";
import { type Sums, sumOf } from "./heard.ts";
import { keyOf, numberIn, whyMisstored } from "./misstored.ts";

const isNumber = ({ value }: ServiceCall): boolean => Number.isInteger(value);

/** Undefined if the nodes keep nothing at a service. */
export function whyAtService(
  sums: Sums,
  isRight: (total: number) => boolean,
): ((read: Operation, node: string, answer: number) => Cause) | undefined {
  const calls = listServiceCalls(sums.run).filter((call) => !call.isOk || isNumber(call));
  // What nobody reads is no part of the sum.
  const known = new Set(calls.flatMap((call) => (call.type === "read" && isNumber(call) ? keyOf(call) : [])));
  const all = calls.filter((call) => known.has(keyOf(call)));
  const arrivedAt = ({ request }: ServiceCall) => sums.journal.arrivalPosition(request);
  const changes = all
    .filter(({ type, isOk: isDone }) => type !== "read" && isDone)
    .toSorted((one, other) => arrivedAt(one) - arrivedAt(other));
  // A cas that changes nothing may have run against an old state, so it says nothing about the newest value.
  const updates = changes.filter(({ type, from, value }) => type !== "cas" || !isSameDatum(from, value));
  const newest = [...new Map(updates.map((call) => [keyOf(call), call])).values()];
  const restart = listServiceCalls(sums.run).flatMap(
    (call) => explainOverwriteAfterRestart(sums.run, call) ?? [],
  )[0];
  if (changes.length === 0 && all.every(({ type }) => type !== "cas")) {
    // Sums that are stored in objects or lists cannot be added up, but how they were read and written still shows.
    if (listServiceCalls(sums.run).length === 0 || [...sums.run.messages.values()].some(isBetweenNodes))
      return undefined;
    const blind = listServiceCalls(sums.run).find(
      ({ type, node, previousUpdate: previous, lastRead: seen }) =>
        type === "write" && previous && previous.node !== node && seen?.previousUpdate !== previous,
    );
    return (read, node, answer) =>
      restart ??
      (blind && explainOverwrite(blind)) ??
      explainUnretriedCas(sums.run, sums.adds.filter(({ done }) => Number.isFinite(done)).length) ??
      whyMisread(sums, read, node) ??
      sumOfSome(sums, node, answer) ?? { claims: [] };
  }
  if (isRight(sumOf(newest.map(numberIn))))
    return (read, node, answer) =>
      whyMisread(sums, read, node) ?? sumOfSome(sums, node, answer) ?? { claims: [] };
  const why = whyMisstored(sums, all) ?? restart ?? whyKilled(sums, [...sums.items.keys()]) ?? { claims: [] };
  return () => why;
}

/** The service holds what it should. */
function whyMisread(sums: Sums, read: Operation, node: string): Cause | undefined {
  const { run, journal } = sums;
  const since = exchangeOf(run, read.index).request;
  const from = since === undefined ? 0 : journal.timeAt(journal.arrivalPosition(since));
  const asked = listServiceCalls(run).filter(
    (call) => call.node === node && call.receivedAt <= read.time && call.request.at >= from,
  );
  return (
    asked.flatMap((call) => explainNoOpCas(call, asked) ?? explainStaleServiceRead(call) ?? [])[0] ??
    explainReadWithoutServiceCall(run, read)
  );
}
