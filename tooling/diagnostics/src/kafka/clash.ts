/** Why two messages got the same offset: the second time somebody did not know that it was taken. */

import { isSameDatum } from "@gossip-glomers/checkers";
import { isExactList } from "@gossip-glomers/history";
import { describeOverwrite } from "../causes/service-updates.ts";
import { listHandlerCalls, listRoundTripPeers } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { isBetweenNodes, type TracePosition } from "../evidence/journal.ts";
import { namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { abbreviateJson } from "../wording/values.ts";
import { storedLater } from "./absent.ts";
import { type Entry, type Logs, named, UNKNOWN } from "./logs.ts";
import { shown } from "./shown.ts";

const ONE_SOURCE = phrase("advice-one-source-of-offsets");

interface Taker extends Entry, Handling {
  readonly began: TracePosition;
}

export function whyTwice(logs: Logs, entries: readonly Entry[]): Cause {
  const { journal, run, analysis } = logs;
  const takers = entries
    .flatMap((entry): readonly Taker[] => {
      const handling = logs.handling(entry.send, entry);
      return handling === null
        ? []
        : [{ ...entry, ...handling, began: journal.arrivalPosition(handling.request) }];
    })
    .sort((one, other) => one.began - other.began);
  const [first, second] = takers;
  if (first === undefined || second === undefined) return UNKNOWN;
  // Who takes offsets from a service need not know of other nodes' messages.
  const calls = [second, first].flatMap((taker) => listHandlerCalls(run, taker));
  const stored = whyAtService(first, calls);
  if (stored !== UNKNOWN) return stored;
  if (calls.length > 0) return storedLater(logs, first) ?? storedLater(logs, second) ?? UNKNOWN;
  if (first.node === second.node)
    return second.began < first.handlerReplyPosition
      ? {
          claims: [{ kind: "was-at-work", node: first.node, ...named(first), other: shown(second.value) }],
          advice: phrase("advice-offset-and-store-atomically"),
        }
      : UNKNOWN;
  const [nodes, key] = [[...new Set(takers.map(({ node }) => node))].sort(), shown(first.key)];
  const hasOwners = analysis.completed.some(
    ({ operation }) => operation.f === "send" && findHandling(run, operation)?.forwards.length,
  );
  const forwards = [first, second].flatMap(({ request }) => (isBetweenNodes(request) ? request.id : []));
  if (hasOwners)
    return {
      claims: [{ kind: "both-own", nodes, key, messages: forwards }],
      advice: phrase("advice-same-owner-everywhere"),
      isInternal: true,
    };
  const isAlone = takers.every(
    ({ node, began, handlerReplyPosition: done }) => listRoundTripPeers(run, node, began, done).length === 0,
  );
  return {
    claims: isAlone ? [{ kind: "each-count", nodes, key }] : [],
    advice: isAlone ? ONE_SOURCE : [phrase("advice-each-node-numbers"), ONE_SOURCE],
  };
}

/** An offset that was read from a service and counted up there, though somebody else had done the same since. */
export function whyAtService({ key, offset, value: own }: Entry, calls: readonly ServiceCall[]): Cause {
  const over = calls.find(
    ({ type, key: name, isOk: isDone, previousUpdate: previous, lastRead: seen }) =>
      type === "write" &&
      namesKey(`${key}`, name) &&
      isDone &&
      previous !== undefined &&
      seen !== undefined &&
      previous.reply.id > seen.reply.id &&
      !isSameDatum(previous.value, seen.value),
  );
  const claim = over && describeOverwrite(over);
  if (claim !== undefined) return cause(claim, phrase("advice-cas-would-notice"));
  // The service holds the next offset, or the whole log.
  const isFor = ({ from, value }: ServiceCall) =>
    [from, value].includes(offset) ||
    (isExactList(value) && value.length === offset + 1 && value.at(-1) === own);
  const refused = calls.find(
    (call) => call.type === "cas" && !call.isOk && namesKey(`${key}`, call.key) && isFor(call),
  );
  if (refused === undefined) return UNKNOWN;
  const { node, service, from, value, reply: answer } = refused;
  return cause(
    {
      kind: "offset-refused",
      node,
      service,
      before: abbreviateJson(from),
      text: abbreviateJson(value),
      messages: [answer.id],
    },
    phrase("advice-offset-from-successful-cas"),
  );
}
