/** Who had a key when it was read: the node that answered, one that it asked, or a service. */

import { elementsOf, type MissedWrite, type Run } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import type { Handling } from "../evidence/handling.ts";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { dataCalls, elementsFor, type Version, versionsAtNode, versionsAtServices } from "./versions.ts";

/** Who had the key, and when he was asked for it. */
export interface Holder {
  readonly node: string;
  readonly asked: TracePosition;
  /** A client, or a node that needed it to answer one. */
  readonly asker: string;
  /** What was put there, in order. */
  readonly versions: readonly Version[];
  /** The read of a service. */
  readonly call?: ServiceCall;
}

/** What the node that dealt with a request asked of services meanwhile. */
export function callsFor(
  run: Run,
  { node, request, handlerReplyPosition: done }: Handling,
): readonly ServiceCall[] {
  const journal = Journal.of(run);
  return dataCalls(run).filter((call) => {
    const at = call.node === node ? journal.sendPosition(call.request) : -1;
    return at > journal.arrivalPosition(request) && at < done;
  });
}

/** What it read there before it answered. */
export const readsFor = (run: Run, handling: Handling): readonly ServiceCall[] =>
  callsFor(run, handling).filter(
    ({ type, reply: answer }) =>
      type === "read" && Journal.of(run).arrivalPosition(answer) < handling.handlerReplyPosition,
  );

/** A request to another node, with its reply if that came in time. */
type Question = readonly [request: SendEvent, reply: SendEvent | undefined];

/** What it asked other nodes meanwhile. */
export function questionsFor(
  run: Run,
  { node, request, handlerReplyPosition: done }: Handling,
): readonly Question[] {
  const journal = Journal.of(run);
  const inTime = (reply?: SendEvent) => (reply && journal.arrivalPosition(reply) <= done ? reply : undefined);
  const sent = journal.sentBetween(node, journal.arrivalPosition(request), done).filter(isBetweenNodes);
  return sent.filter((one) => !journal.requestOf(one)).map((one) => [one, inTime(journal.replyTo(one))]);
}

/** The locks that nodes took at services, each by a cas to a word or a boolean. */
export const locksIn = (run: Run): readonly ServiceCall[] =>
  dataCalls(run).filter((one) => one.type === "cas" && one.isOk && /string|boolean/.test(typeof one.value));

export function holderOf(run: Run, handling: Handling, { fromStep, toStep }: MissedWrite): Holder {
  const { key, value: got } = fromStep;
  const { node, request } = handling;
  const knowledge = ValueFlow.of(run);
  const { journal } = knowledge;
  // Keys may be spread over several values.
  const calls = readsFor(run, handling).filter((call) =>
    versionsAtServices(run, key, call).some(({ elements }) => elements.length > 0),
  );
  const call = calls.findLast((one) => `${elementsFor(one, key)}` === `${elementsOf(got)}`) ?? calls.at(-1);
  if (call !== undefined)
    return {
      ...{ node: call.service, asked: journal.sendPosition(call.reply), asker: node, call },
      versions: versionsAtServices(run, key, call),
    };
  // The node itself, unless it asked another one, whose answer lacked the value, too.
  const has = (reply: SendEvent | undefined, value: unknown) =>
    reply && knowledge.carriedBy(reply).some((fact) => fact.key === String(key) && fact.value === value);
  const replies = questionsFor(run, handling).map(([, reply]) => reply);
  const told = replies.findLast((reply) => has(reply, elementsOf(got).at(-1)) && !has(reply, toStep.value));
  return told === undefined
    ? {
        node,
        asked: journal.arrivalPosition(request),
        asker: request.src,
        versions: versionsAtNode(run, key, node),
      }
    : {
        ...{ node: told.src, asked: journal.sendPosition(told), asker: node },
        versions: versionsAtNode(run, key, told.src),
      };
}
