/** Shows why a broadcast run missed a limit, by picking one value and a few messages that carried it. */
import { type Arrival, pickSampleValues, traceValueRoutes } from "@gossip-glomers/diagnostics";
import type { Run, SendEvent } from "@gossip-glomers/trace";
import type { Grade } from "./grade.ts";

/**
 * The maximum number of messages to show. Space is tight, because explaining the limits already fills a third
 * of the terminal.
 */
const MAX_CARRIERS = 7;

/** Returns the ids of the messages to show. The list is empty if we cannot trace any value to all nodes. */
export function listLimitWitness(run: Run, nodeCount: number, missed: Grade["missed"]): readonly number[] {
  const measures = new Set(missed.map(({ measure }) => measure));
  const routes = traceValueRoutes(run);
  const samples = pickSampleValues(routes, nodeCount);
  const isOnlySlowest = measures.has("max latency") && !measures.has("median latency");
  const sample = samples.find(({ name }) => name === (isOnlySlowest ? "slowest" : "typical"));
  if (sample === undefined) return [];

  const arrivals = routes.arrivalsOf(sample.value);
  const isSlow = measures.has("max latency") || measures.has("median latency");
  if (isSlow) return listPathToLast(arrivals).map(({ id }) => id);
  const request = arrivals.slice(0, 1).map(({ message }) => message);
  return [...request, ...listBusiestNodesCarriers(routes.carriersOf(sample.value))].map(({ id }) => id);
}

/** Returns the chain of messages that carried the value from the client to the last node reached. */
function listPathToLast(arrivals: readonly Arrival[]): readonly SendEvent[] {
  const path: SendEvent[] = [];
  let message = arrivals.at(-1)?.message;
  while (message !== undefined && !path.includes(message)) {
    path.unshift(message);
    const sender = message.src;
    message = arrivals.find(({ node }) => node === sender)?.message;
  }
  return path;
}

/**
 * Finds the node that received the value most often, and returns the first few `carriers` to or from that
 * node.
 */
function listBusiestNodesCarriers(carriers: readonly SendEvent[]): readonly SendEvent[] {
  const byReceiver = [...Map.groupBy(carriers, ({ dest }) => dest)];
  const [busiest] = byReceiver.sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  return carriers.filter(({ src, dest }) => src === busiest || dest === busiest).slice(0, MAX_CARRIERS);
}
