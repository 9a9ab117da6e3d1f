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
  type AssignedQuestion,
  askInTurns,
  type Completion,
  type Connection,
  type FailedRequest,
  type FailedRequests,
  type FinalStage,
  type Generator,
  phases,
  RpcTimeout,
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
  computePatience,
  createStage,
  type FinalOptions,
  type FinalPhase,
  type FinalRequest,
  findUnusedKey,
  mapNodes,
  reviewStages,
} from "./final-phase.ts";

/** Describes how to retry one type of request in the final phase. */
export interface RetryRule {
  /**
   * Returns the fields to change when the failed request is copied for a retry.
   *
   * @param newValue - a value that no other request uses. Clients never send a value twice, and a node may
   * rely on that.
   */
  changeFields(request: ExactRecord, newValue: number, history: readonly Operation[]): ExactRecord;
  /**
   * Whether to retry a failed request even if the node has since answered other requests of this type. Set
   * this if those answers do not prove that the node has recovered.
   */
  readonly ignoresLaterReplies?: true;
  /**
   * Whether to skip the retry after an error reply. Set this if an earlier stage already checks that this
   * request type succeeds.
   */
  readonly isCheckedByEarlierStage?: true;
  /**
   * Replaces `changeFields` after an error reply. Returns a request that the node must accept, or null if
   * there is none. Define this if retrying a copy would prove nothing, because a correct node may reject the
   * copy with any error code.
   */
  createAcceptableRequest?(history: readonly Operation[]): ExactRecord | null;
}

/** The request types that may be retried. */
export type RetryRules = { readonly [type: string]: RetryRule };

type Payload = { readonly [field: string]: Json };

/** Appends the two retry stages to a workload's final phase. */
export function addRetryStages(finalPhase: FinalPhase, retryRules: RetryRules): FinalPhase {
  return {
    ...finalPhase,
    listStages: (options) => [
      ...finalPhase.listStages(options),
      retryAfterTimeouts(finalPhase, retryRules, options),
      retryAfterErrors(finalPhase, retryRules, options),
    ],
  };
}

function retryAfterTimeouts(
  finalPhase: FinalPhase,
  retryRules: RetryRules,
  options: FinalOptions,
): FinalStage {
  const { nodes } = options;
  return (history, failedRequests) => {
    const listRequests = (client: number): readonly FinalRequest[] => {
      const requests: FinalRequest[] = [];
      for (const request of failedRequests?.hung ?? []) {
        const { node, body } = request;
        const rule = retryRules[String(body.type)];
        if (node !== nodes[client] || rule === undefined) continue;
        if (!isStillFailing(request, retryRules)) continue;
        const firstNewValue = findUnusedValue(history) + client;
        requests.push((attempts) => {
          const newValue = firstNewValue + attempts.length * nodes.length;
          return { f: ASK_AGAIN, value: { ...body, ...rule.changeFields(body, newValue, history) } };
        });
      }
      return requests;
    };
    return createStage(finalPhase, options, () => mapNodes(options, listRequests))(history);
  };
}

function retryAfterErrors(finalPhase: FinalPhase, retryRules: RetryRules, options: FinalOptions): FinalStage {
  return (history, failedRequests = { hung: [], refused: [] }) => {
    const refused = failedRequests.refused.filter((request) => isStillFailing(request, retryRules));
    const requests = listRequestsToRetry(finalPhase, options, { ...failedRequests, refused }, history);
    if (requests.length === 0 || hasAlreadyFailed(finalPhase, options, history)) return phases();
    const generators: Generator[] = [];
    for (const [type, requestsOfType] of Map.groupBy(requests, ({ body }) => String(body.type))) {
      const rule = retryRules[type];
      if (rule === undefined || rule.isCheckedByEarlierStage === true) continue;
      const generator = retryUntilServed(requestsOfType, rule, finalPhase, options, history);
      if (generator !== null) generators.push(generator);
    }
    return phases(...generators);
  };
}

/**
 * Retries the failed requests of one type. Returns null if a correct node may reject every possible retry.
 */
function retryUntilServed(
  requests: readonly RequestToRetry[],
  rule: RetryRule,
  finalPhase: FinalPhase,
  options: FinalOptions,
  history: readonly Operation[],
): Generator | null {
  const [first] = requests;
  const acceptable = rule.createAcceptableRequest?.(history);
  if (first === undefined || acceptable === null) return null;
  const firstNewValue = findValueAfterRetries(history);
  const toTurn = ({ thread, body }: RequestToRetry): AssignedQuestion => ({
    thread,
    createOp(attempts) {
      const changes = acceptable ?? rule.changeFields(body, firstNewValue + attempts.length, history);
      return { f: ASK_AGAIN, value: { ...body, ...changes }, final: true };
    },
    isSettledBy: (attempt) => isServed(attempt, finalPhase),
  });
  const patience = computePatience(options.recoverySeconds);
  if (finalPhase.allowsSingleLeader === true) {
    // Any node may be the leader, so try all nodes until one succeeds.
    const turns = mapNodes(options, (thread) => toTurn({ ...first, thread }));
    return askInTurns(turns, "any", patience);
  }
  // Send `acceptable` to one node only. Once that node has accepted it, the others may reject it.
  const retried = acceptable === undefined ? requests : [first];
  return askInTurns(retried.map(toTurn), "all", patience);
}

function isStillFailing({ body, isTypeAnsweredSince }: FailedRequest, retryRules: RetryRules): boolean {
  return !isTypeAnsweredSince || retryRules[String(body.type)]?.ignoresLaterReplies === true;
}

interface RequestToRetry {
  /** The first client of the request's node. */
  readonly thread: number;
  readonly body: ExactRecord;
}

/**
 * Returns at most one request per node and type. A request needs a retry if it got an unexpected error, or if
 * no request of its type has ever succeeded. Omits the requests that the previous stage has already settled.
 */
function listRequestsToRetry(
  finalPhase: FinalPhase,
  { nodes, concurrency }: FinalOptions,
  { hung, refused }: FailedRequests,
  history: readonly Operation[],
): readonly RequestToRetry[] {
  const withUnexpectedError = refused.filter(({ body, reply }) => {
    const expectedErrors = finalPhase.expectedErrors?.[String(body.type)] ?? [];
    return !expectedErrors.includes(RpcError.fromBody(reply).codeName);
  });
  const neverSuccessful = [...hung, ...refused].filter(({ body }) => {
    const operations = history.filter(({ f }) => f === body.type);
    return operations.length > 0 && operations.every(({ type }) => type !== "ok");
  });
  const earlierRetries = listFinalCalls(history.filter(isAskedAgain));
  const requests = new Map<string, RequestToRetry>();
  for (const request of [...neverSuccessful, ...withUnexpectedError]) {
    const { node, body } = request;
    const thread = nodes.indexOf(node);
    // An expected error is not enough for a type that has never succeeded.
    const needsSuccess = neverSuccessful.includes(request);
    const isSettled = earlierRetries.some((retry) => {
      if (readAskedType(retry.invocation) !== body.type) return false;
      const isOnSameNode = findClient(retry.invocation, concurrency) === thread;
      if (!isOnSameNode && finalPhase.allowsSingleLeader !== true) return false;
      return needsSuccess ? retry.completion.type === "ok" : isServed(retry, finalPhase);
    });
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
function findValueAfterRetries(history: readonly Operation[]): number {
  const retries = history.filter(isAskedAgain).map(({ value }) => wireJson(value));
  const fields = retries.filter(isExactRecord).flatMap((body) => Object.values(body));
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
