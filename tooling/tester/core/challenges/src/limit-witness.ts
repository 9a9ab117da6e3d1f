/** Shows why a broadcast run missed a limit, by picking one value and a few messages that carried it. */
import {
  findLongestWait,
  listPathToLast,
  pickSampleValues,
  traceValueRoutes,
} from "@gossip-glomers/diagnostics";
import type { Run, SendEvent } from "@gossip-glomers/trace";
import type { Grade } from "./grade.ts";

/**
 * The maximum number of messages to show. Space is tight, because explaining the limits already fills a third
 * of the terminal.
 */
const MAX_CARRIERS = 7;

interface LimitWitness {
  /** The ids of the messages to show. Empty if we cannot trace any value to all nodes. */
  readonly messages: readonly number[];
  /** The id of the message whose sender kept the value waiting, if that explains a latency. */
  readonly delayed?: number | undefined;
}

export function findLimitWitness(run: Run, nodeCount: number, missed: Grade["missed"]): LimitWitness {
  const measures = new Set(missed.map(({ measure }) => measure));
  const routes = traceValueRoutes(run);
  const samples = pickSampleValues(routes, nodeCount);
  const isOnlySlowest = measures.has("max latency") && !measures.has("median latency");
  const sample = samples.find(({ name }) => name === (isOnlySlowest ? "slowest" : "typical"));
  if (sample === undefined) return { messages: [] };

  const arrivals = routes.arrivalsOf(sample.value);
  const isSlow = measures.has("max latency") || measures.has("median latency");
  if (isSlow) {
    const messages = listPathToLast(arrivals).map(({ message }) => message.id);
    return { messages, delayed: findLongestWait(arrivals)?.message.id };
  }
  const request = arrivals.slice(0, 1).map(({ message }) => message);
  const carriers = listBusiestNodesCarriers(routes.carriersOf(sample.value));
  return { messages: [...request, ...carriers].map(({ id }) => id) };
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
