/** Two lists that nodes stored at a service under one name. */

import { elementsOf, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type Datum, isExactList, type Nanoseconds } from "@gossip-glomers/history";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { elementsIn, namesIn, namesOf } from "./versions.ts";

/**
 * Nodes may put each new list under a new name, and keep in another value which name belongs to which key. Then no list may ever be
 * replaced: other keys, or others' transactions, still mean the old one.
 *
 * @param until when somebody was answered wrongly
 * @param got what that answer had, which may have grown from the list that came last
 */
export function whyNameTaken(run: Run, until: Nanoseconds, ...got: readonly Datum[]): Cause | undefined {
  const updates = listServiceCalls(run).filter(({ type, isOk: isDone }) => type !== "read" && isDone);
  const names = new Set(updates.flatMap(namesIn));
  // Nobody needs the list of a try that was refused, so the next try may replace it.
  const refused = listServiceCalls(run).filter(({ type, isOk: isDone }) => type === "cas" && !isDone);
  const isGivenUp = ({ node, key, request }: ServiceCall, next: ServiceCall) =>
    refused.some(
      (call) =>
        call.node === node &&
        call.request.id > request.id &&
        call.request.id < next.request.id &&
        namesOf(key).some((name) => namesIn(call).includes(name)),
    );
  const again = updates.filter((call) => {
    const { type, key, value, previousUpdate: previous, request } = call;
    return (
      type === "write" &&
      namesOf(key).some((name) => names.has(name)) &&
      request.at < until &&
      isExactList(value) &&
      previous !== undefined &&
      !isSameDatum(previous.value, value) &&
      !isGivenUp(previous, call)
    );
  });
  const sizeOf = ({ value }: ServiceCall) => elementsIn(value).length;
  const [last = again[0]] = again
    .filter(({ value }) => got.some((list) => `${elementsOf(list)},`.startsWith(`${elementsIn(value)},`)))
    .sort((one, other) => sizeOf(other) - sizeOf(one));
  if (last?.previousUpdate === undefined) return undefined;
  const { node, service, key: name, previousUpdate: previous, request } = last;
  const messages = [previous.request.id, request.id];
  return cause(
    { kind: "name-taken", node, service, name, by: previous.node, messages },
    phrase("advice-unique-list-names"),
  );
}
