/**
 * The last two stages of the final phase. The earlier stages mostly send reads, so they cannot catch a node
 * whose updates hang or fail.
 *
 * 1. If a node has stopped answering a request type, we send it one more such request. Any reply counts, even
 *    an error.
 * 2. If a node's last reply to a request type was an error, or no request of the type has succeeded, we retry
 *    until that node succeeds. If the workload allows a leader, a success on any node is enough.
 *
 * Each retry is a copy of the request that failed, because a node may fail for only one key. Each workload
 * lists the request types that may be retried. Workload files list none, because their updates may
 * legitimately block, for example on a lock.
 */
import {
  ASK_AGAIN,
  findClient,
  isAskedAgain,
  isServed,
  listFinalCalls,
  readAskedType,
} from "@gossip-glomers/checkers";
import { type Json, message, RpcError } from "@gossip-glomers/protocol";
import {
  askInTurns,
  type Completion,
  type Connection,
  type FailedRequest,
  type FailedRequests,
  type FinalStage,
  type Generator,
  phases,
  RpcTimeout,
  type Turn,
  type Workload,
} from "@gossip-glomers/simulator/workloads";
import {
  type Datum,
  type ExactRecord,
  isExactRecord,
  isVector,
  keyword,
  type Operation,
  wireJson,
} from "@gossip-glomers/trace";
import {
  type Ask,
  computePatience,
  createStage,
  type FinalOptions,
  type FinalPhase,
  findUnusedKey,
  mapNodes,
  reviewStages,
} from "./final-phase.ts";

/** Describes how to retry one type of request in the final phase. */
export interface Renewal {
  /**
   * Returns the fields to change when the failed request is copied for a retry.
   *
   * @param newValue - a value that no other request uses. Clients never send a value twice, and a node may
   * rely on that.
   */
  renew(request: ExactRecord, newValue: number, history: readonly Operation[]): ExactRecord;
  /**
   * Whether to retry a failed request even if the node has since answered other requests of this type. Set this
   * if those answers do not prove that the node has recovered.
   */
  readonly ignoresLaterReplies?: true;
  /**
   * Whether to skip the retry after an error reply. Set this if an earlier stage already checks that this
   * request type succeeds.
   */
  readonly hasSucceededEarlier?: true;
  /**
   * Replaces `renew` after an error reply. Returns a request that the node must accept, or null if there is
   * none. Define this if retrying a copy would prove nothing, because a correct node may reject the copy with
   * any error code.
   */
  renewRefused?(history: readonly Operation[]): ExactRecord | null;
}

/** The request types that may be retried. */
export type Renewals = { readonly [type: string]: Renewal };

type Payload = { readonly [field: string]: Json };

export function addLastStages(finalPhase: FinalPhase, renewals: Renewals): FinalPhase {
  return {
    ...finalPhase,
    listStages: (options) => [
      ...finalPhase.listStages(options),
      askAfterTimeouts(finalPhase, renewals, options),
      askAfterErrors(finalPhase, renewals, options),
    ],
  };
}

function askAfterTimeouts(finalPhase: FinalPhase, renewals: Renewals, options: FinalOptions): FinalStage {
  const { nodes } = options;
  return (history, failedRequests) => {
    const listAsks = (client: number): readonly Ask[] => {
      const asks: Ask[] = [];
      for (const request of failedRequests?.hung ?? []) {
        const { node, body } = request;
        const renewal = renewals[String(body.type)];
        if (node !== nodes[client] || renewal === undefined) continue;
        if (!isStillFailing(request, renewals)) continue;
        const firstNewValue = findUnusedValue(history) + client;
        asks.push((attempts) => {
          const newValue = firstNewValue + attempts.length * nodes.length;
          return { f: ASK_AGAIN, value: { ...body, ...renewal.renew(body, newValue, history) } };
        });
      }
      return asks;
    };
    return createStage(finalPhase, options, () => mapNodes(options, listAsks))(history);
  };
}

function askAfterErrors(finalPhase: FinalPhase, renewals: Renewals, options: FinalOptions): FinalStage {
  const patience = computePatience(options.recoverySeconds);
  const hasLeader = finalPhase.allowsSingleLeader === true;
  return (history, failedRequests = { hung: [], refused: [] }) => {
    const refused = failedRequests.refused.filter((request) => isStillFailing(request, renewals));
    const unserved = listUnserved(finalPhase, options, { ...failedRequests, refused }, history);
    if (unserved.length === 0 || hasAlreadyFailed(finalPhase, options, history)) return phases();
    const firstNewValue = findValueAfterCopies(history);
    const stages: Generator[] = [];
    for (const [type, requests] of Map.groupBy(unserved, ({ body }) => String(body.type))) {
      const renewal = renewals[type];
      const [first] = requests;
      if (first === undefined || renewal === undefined || renewal.hasSucceededEarlier === true) continue;
      const acceptable = renewal.renewRefused?.(history);
      if (acceptable === null) continue;
      const toTurn = ({ thread, body }: UnservedRequest): Turn => ({
        thread,
        createOp(attempts) {
          const changes = acceptable ?? renewal.renew(body, firstNewValue + attempts.length, history);
          return { f: ASK_AGAIN, value: { ...body, ...changes }, final: true };
        },
        isSettledBy: (attempt) => isServed(attempt, finalPhase),
      });
      // Once one node has accepted `acceptable`, the others need not accept it again.
      const refusers = acceptable === undefined ? requests : [first];
      const asked = hasLeader ? mapNodes(options, (thread) => ({ ...first, thread })) : refusers;
      stages.push(askInTurns(asked.map(toTurn), hasLeader ? "any" : "all", patience));
    }
    return phases(...stages);
  };
}

function isStillFailing({ body, isTypeAnsweredSince }: FailedRequest, renewals: Renewals): boolean {
  return !isTypeAnsweredSince || renewals[String(body.type)]?.ignoresLaterReplies === true;
}

interface UnservedRequest {
  /** The first client of the request's node. */
  readonly thread: number;
  readonly body: ExactRecord;
}

/**
 * Returns each node's last request of a type, if it got an unexpected error, or if it failed in any way and the
 * type has never succeeded. Omits a request if a retry has since succeeded.
 */
function listUnserved(
  finalPhase: FinalPhase,
  { nodes, concurrency }: FinalOptions,
  { hung, refused }: FailedRequests,
  history: readonly Operation[],
): readonly UnservedRequest[] {
  const unexpected = refused.filter(
    ({ body, reply }) =>
      finalPhase.expectedErrors?.[String(body.type)]?.includes(RpcError.fromBody(reply).codeName) !== true,
  );
  const neverSuccessful = [...hung, ...refused].filter(({ body }) => {
    const outcomes = history.filter(({ f }) => f === body.type);
    return outcomes.length > 0 && outcomes.every(({ type }) => type !== "ok");
  });
  const retries = listFinalCalls(history.filter(isAskedAgain));
  const requests = new Map<string, UnservedRequest>();
  for (const request of [...neverSuccessful, ...unexpected]) {
    const { node, body } = request;
    const thread = nodes.indexOf(node);
    const isSettled = retries.some(
      (call) =>
        readAskedType(call.invocation) === body.type &&
        (neverSuccessful.includes(request) ? call.completion.type === "ok" : isServed(call, finalPhase)) &&
        (finalPhase.allowsSingleLeader === true || findClient(call.invocation, concurrency) === thread),
    );
    if (!isSettled) requests.set(`${node} ${String(body.type)}`, { thread, body });
  }
  return [...requests.values()];
}

/** Whether an earlier stage has failed the run, so that further retries cannot affect the verdict. */
function hasAlreadyFailed(
  finalPhase: FinalPhase,
  options: FinalOptions,
  history: readonly Operation[],
): boolean {
  const { hasGivenUp } = reviewStages(finalPhase, options, history);
  const haveGivenUp = mapNodes(options, hasGivenUp);
  return finalPhase.allowsSingleLeader === true ? !haveGivenUp.includes(false) : haveGivenUp.includes(true);
}

/** Like `findUnusedValue`, but also avoids the values that earlier retries used. */
function findValueAfterCopies(history: readonly Operation[]): number {
  const copies = history.filter(isAskedAgain).map(({ value }) => wireJson(value));
  const fields = copies.filter(isExactRecord).flatMap((body) => Object.values(body));
  return Math.max(findUnusedValue(history), findUnusedKey(fields));
}

/** Returns an integer above all numbers in the clients' operations. */
function findUnusedValue(history: readonly Operation[]): number {
  const invocations = history.filter(({ type }) => type === "invoke");
  return findUnusedKey(invocations.flatMap(({ value }) => listLeaves(value)));
}

function listLeaves(value: Datum): readonly Datum[] {
  return isVector(value) ? value.flatMap(listLeaves) : [value];
}

/** Wraps a workload so that its clients can send the retries (`ASK_AGAIN` operations). */
export function withAskingAgain(workload: Workload): Workload {
  return {
    ...workload,
    client(connection) {
      const client = workload.client(connection);
      return {
        ...(client.setup !== undefined && { setup: client.setup.bind(client) }),
        invoke: (op) => (isAskedAgain(op) ? askAgain(connection, op.value) : client.invoke(op)),
      };
    },
  };
}

async function askAgain(connection: Connection, value: Datum): Promise<Completion> {
  const body = wireJson(value);
  if (!isExactRecord(body)) throw new TypeError(`${ASK_AGAIN}: the value is not a request; this is a bug`);
  const { type, ...payload } = body;
  try {
    await connection.call(message<Payload, Payload>(String(type)), payload);
    return { type: "ok" };
  } catch (error) {
    // Record timeouts explicitly. Some workloads record them as exceptions, which look like error replies in
    // the history.
    if (error instanceof RpcTimeout) return { type: "info", error: keyword("net-timeout") };
    throw error;
  }
}
