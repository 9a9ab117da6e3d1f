/**
 * Builds the phrase params that identify who ran an operation. A history without a trace names only the
 * client, and sometimes the server in a `:node` field.
 */
import { type Operation, pairCalls, perRun, type Run } from "@gossip-glomers/trace";
import { nameHandler } from "../evidence/handling.ts";
import { findAskedNode } from "../evidence/operations.ts";
import type { HistoryParams } from "../wording/params.ts";

/**
 * Maps each history index to its server. Jepsen's clients may set `:node` on the invocation or on the
 * completion, so both get an entry.
 */
const indexServers = perRun(({ history }) => {
  const servers = new Map<number, string>();
  for (const { invocation, completion } of pairCalls(history)) {
    const server = completion?.server ?? invocation.server;
    if (server === undefined) continue;
    servers.set(invocation.index, server);
    if (completion !== null) servers.set(completion.index, server);
  }
  return servers;
});

/** Returns the params that name the node that handled `operation`, or else its client. */
export function describeNodeOrClient(
  run: Run,
  operation: Operation,
): HistoryParams & { readonly node: string } {
  return { node: nameHandler(run, operation), ...findHistoryParams(run, operation) };
}

/** Returns params for a phrase about `operation`. They are empty if the trace names its node. */
export function findHistoryParams(run: Run, operation: Operation): HistoryParams {
  if (findAskedNode(run, operation) !== undefined) return {};
  const server = indexServers(run).get(operation.index);
  return {
    isClient: true,
    ...(server !== undefined && { server }),
    ...(run.hasImplicitKey && { isKeyless: true }),
  };
}
