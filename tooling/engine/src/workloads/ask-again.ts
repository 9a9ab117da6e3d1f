/**
 * The last stage of the final phase. The earlier stages mostly read, so a node whose updates hang would pass them.
 * Here each node gets one more request of each type that it has stopped answering. Any reply will do, even an error.
 *
 * The request is a copy of the one that timed out, because a node may hang for only one key. Each workload lists the
 * types that may be copied. A workload file has none, because its updates may rightly wait, as for a lock.
 */
import { ASK_AGAIN, isAskedAgain } from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactRecord,
  isExactRecord,
  isVector,
  keyword,
  type Operation,
  wireJson,
} from "@gossip-glomers/history";
import { type Json, message } from "@gossip-glomers/protocol";
import {
  type Completion,
  type Connection,
  type FinalStage,
  RpcTimeout,
  type Workload,
} from "@gossip-glomers/simulator/workloads";
import {
  type Ask,
  createStage,
  type FinalOptions,
  type FinalPhase,
  findUnusedKey,
  mapNodes,
} from "./final-phase.ts";

/** The way in which a request of one type is asked again. */
export interface Renewal {
  /**
   * Returns the fields in which the copy differs from the request that timed out.
   *
   * @param newValue - no other request has this value. A node may rely on that, as clients never send one twice.
   */
  renew(request: ExactRecord, newValue: number, history: readonly Operation[]): ExactRecord;
  /** Set if later replies of this type do not show that the node has recovered. */
  readonly ignoresLaterReplies?: true;
}

/** The types of request that a node may be asked again. */
export type Renewals = { readonly [type: string]: Renewal };

type Payload = { readonly [field: string]: Json };

export function addLastStage(finalPhase: FinalPhase, renewals: Renewals): FinalPhase {
  return {
    ...finalPhase,
    listStages: (options) => [
      ...finalPhase.listStages(options),
      createLastStage(finalPhase, renewals, options),
    ],
  };
}

function createLastStage(finalPhase: FinalPhase, renewals: Renewals, options: FinalOptions): FinalStage {
  const { nodes } = options;
  return (history, hungRequests = []) => {
    const listAsks = (client: number): readonly Ask[] => {
      const asks: Ask[] = [];
      for (const { node, body, isTypeAnsweredSince } of hungRequests) {
        const renewal = renewals[String(body.type)];
        if (node !== nodes[client] || renewal === undefined) continue;
        if (isTypeAnsweredSince && renewal.ignoresLaterReplies !== true) continue;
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

/** Returns an integer above all numbers in the clients' operations. */
function findUnusedValue(history: readonly Operation[]): number {
  const invocations = history.filter(({ type }) => type === "invoke");
  return findUnusedKey(invocations.flatMap(({ value }) => listLeaves(value)));
}

function listLeaves(value: Datum): readonly Datum[] {
  return isVector(value) ? value.flatMap(listLeaves) : [value];
}

/** Lets the clients of a workload perform the operations of the last stage. */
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
    // Some workloads record a timeout as an exception, which the history could not tell from an error reply.
    if (error instanceof RpcTimeout) return { type: "info", error: keyword("net-timeout") };
    throw error;
  }
}
