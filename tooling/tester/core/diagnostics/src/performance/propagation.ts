/**
 * Explains the latency of a broadcast: how one value reached all nodes, and what delayed it.
 *
 *     Value 7 took 812 ms to reach all nodes: n24 received it after 8 hops.
 *
 * The reported latency is a quantile over all values, which does not show a cause. So this module follows one
 * value with that latency from node to node. A delay has three possible sources: a long path, lost messages,
 * or a node that waits.
 */

import { maxBy, type Nanoseconds, type Run, type SendEvent, senderOf } from "@gossip-glomers/trace";
import { type Arrival, traceValueRoutes, type ValueRoutes } from "../evidence/value-routes.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { countByLink } from "./links.ts";
import { explainTopology } from "./topology.ts";

/** A value that illustrates the latency of a run. */
export interface SampleValue {
  readonly name: "typical" | "fastest" | "slowest";
  readonly value: number;
}

/** The values in this range of latency quantiles are all close to the median, so any of them is typical. */
const TYPICAL_QUANTILES = { from: 0.45, to: 0.55 };

/**
 * The preferred write time of the typical value, to choose among values with near-median latency. This time
 * is late enough for other traffic to be flowing. It is also early enough for a quick rerun to record source
 * lines.
 */
const TYPICAL_START_NS: Nanoseconds = 1e9;

/** Picks the typical, the fastest and the slowest of the values that reached all nodes. */
export function pickSampleValues(routes: ValueRoutes, nodeCount: number): readonly SampleValue[] {
  const delivered: { value: number; start: Nanoseconds; latency: Nanoseconds }[] = [];
  for (const value of routes.values) {
    const arrivals = routes.arrivalsOf(value);
    if (arrivals.length < nodeCount) continue;
    const start = arrivals[0]?.at ?? 0;
    delivered.push({ value, start, latency: (arrivals.at(-1)?.at ?? 0) - start });
  }
  delivered.sort((a, b) => a.latency - b.latency);

  // Compare latencies instead of ranks, because values with the same latency are equally typical.
  const low = delivered[Math.floor(delivered.length * TYPICAL_QUANTILES.from)]?.latency ?? 0;
  const high = delivered[Math.ceil(delivered.length * TYPICAL_QUANTILES.to) - 1]?.latency ?? 0;
  const nearMedian = delivered.filter(({ latency }) => latency >= low && latency <= high);
  const midpoint = Math.max(...delivered.map(({ start }) => start)) / 2;
  const preferredStart = Math.min(midpoint, TYPICAL_START_NS);
  const typical = maxBy(nearMedian, ({ start }) => -Math.abs(start - preferredStart));
  const fastest = delivered[0];
  const tiedForSlowest = delivered.filter(({ latency }) => latency === delivered.at(-1)?.latency);
  const slowest = tiedForSlowest.find((each) => each !== fastest && each !== typical) ?? delivered.at(-1);
  if (typical === undefined || fastest === undefined || slowest === undefined) return [];
  const samples: readonly SampleValue[] = [
    { name: "typical", value: typical.value },
    { name: "fastest", value: fastest.value },
    { name: "slowest", value: slowest.value },
  ];
  // With fewer than three values, the samples would repeat each other.
  return delivered.length < samples.length ? samples.slice(0, 1) : samples;
}

/** How one value spread through the cluster. */
export interface Propagation {
  readonly value: number;
  /** When the first node received the value. */
  readonly from: Nanoseconds;
  /** When the last node received it. */
  readonly to: Nanoseconds;
  /** The value's first arrival at each node. */
  readonly arrivals: readonly Arrival[];
  /** The dropped messages that carried the value, between the times `from` and `to`. */
  readonly dropped: readonly SendEvent[];
  /** Phrases that explain what delayed the value. */
  readonly delays: readonly Phrase[];
}

/** Only paths with at least this many hops are reported, because even a star topology needs two. */
const MIN_HOPS_TO_REPORT = 3;

/** Waits below this fraction of the value's latency are too small to report. */
const MIN_WAIT_FRACTION = 0.15;

/** Returns null if no node received the value. */
export function tracePropagation(run: Run, routes: ValueRoutes, value: number): Propagation | null {
  const arrivals = routes.arrivalsOf(value);
  const first = arrivals[0];
  const last = arrivals.at(-1);
  if (first === undefined || last === undefined) return null;
  const dropped = routes.carriersOf(value).filter(({ id, at }) => run.drops.has(id) && at <= last.at);

  const delays: Phrase[] = [];
  const hops = countHopsToLast(arrivals);
  if (hops >= MIN_HOPS_TO_REPORT) delays.push(phrase("delay-hops", { node: last.node, count: hops }));
  const wait = explainDrops(dropped) ?? explainLongestWait(arrivals);
  if (wait !== null) delays.push(wait);
  return { value, from: first.at, to: last.at, arrivals, dropped, delays };
}

export function describePropagation({ value, from, to, delays }: Propagation): Phrase {
  return phrase("propagation", { value, duration: to - from, delays });
}

/**
 * Explains why the sample value took so long to reach all nodes. Empty if no delay stands out.
 *
 * @param maxLatency the latency limit for the slowest value. Pass it only if the run exceeded the limit.
 */
export function explainLatency(
  run: Run,
  nodes: readonly string[],
  name: SampleValue["name"],
  maxLatency?: Nanoseconds,
): readonly Phrase[] {
  const routes = traceValueRoutes(run);
  const samples = pickSampleValues(routes, nodes.length);
  const sample = samples.find((candidate) => candidate.name === name) ?? samples[0];
  const propagation = sample === undefined ? null : tracePropagation(run, routes, sample.value);
  if (propagation === null || propagation.delays.length === 0) return [];
  const hasLongPath = countHopsToLast(propagation.arrivals) >= MIN_HOPS_TO_REPORT;
  return [describePropagation(propagation), ...(hasLongPath ? explainTopology(run, maxLatency) : [])];
}

/** Returns the arrivals that led from the client to the last node reached, in time order. */
export function listPathToLast(arrivals: readonly Arrival[]): readonly Arrival[] {
  const path: Arrival[] = [];
  let arrival = arrivals.at(-1);
  while (arrival !== undefined && !path.includes(arrival)) {
    path.unshift(arrival);
    const sender = senderOf(arrival.message);
    arrival = arrivals.find(({ node }) => node === sender);
  }
  return path;
}

function countHopsToLast(arrivals: readonly Arrival[]): number {
  return listPathToLast(arrivals).length - 1;
}

/** Names the link that dropped the value most often. */
function explainDrops(dropped: readonly SendEvent[]): Phrase | null {
  const worstLink = maxBy(countByLink(dropped), ({ count }) => count);
  return worstLink === undefined ? null : phrase("delay-drops", worstLink);
}

/** The time that a value spent inside one node, until the node sent it on in `message`. */
interface Wait {
  readonly message: SendEvent;
  readonly duration: Nanoseconds;
}

/**
 * Finds the longest wait on the path to the last node. Only that path decides the latency: a node may serve its
 * first peer at once, and its last one seconds later.
 */
export function findLongestWait(arrivals: readonly Arrival[]): Wait | undefined {
  const path = listPathToLast(arrivals);
  const waits: Wait[] = [];
  for (const [index, { at }] of path.entries()) {
    const message = path[index + 1]?.message;
    if (message !== undefined) waits.push({ message, duration: message.at - at });
  }
  const latency = (path.at(-1)?.at ?? 0) - (path[0]?.at ?? 0);
  const longest = maxBy(waits, ({ duration }) => duration);
  return longest !== undefined && longest.duration > latency * MIN_WAIT_FRACTION ? longest : undefined;
}

function explainLongestWait(arrivals: readonly Arrival[]): Phrase | null {
  const wait = findLongestWait(arrivals);
  if (wait === undefined) return null;
  const node = senderOf(wait.message);
  const equallyLate = arrivals.filter(
    ({ message }) => senderOf(message) === node && message.at >= wait.message.at,
  );
  const receivers = equallyLate.map((arrival) => arrival.node);
  return phrase("delay-wait", { node, duration: wait.duration, receivers });
}
