/**
 * The common parts of the packages' `model.test.ts`: JSON values, faults, and a network that suffers them.
 *
 * Each of those tests draws a scenario, plays it in virtual time, and checks every reply against a model of its
 * package's guarantees. `FC_SEED` draws other scenarios.
 */
import fc from "fast-check";

/** The `Json` of `protocol`, which is built on this package. */
type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

interface Route {
  readonly src: string;
  readonly dest: string;
}

export type Fault =
  | { readonly kind: "restart"; readonly nodeId: string }
  /** Cuts the one-way links such as `n0->n1`, and heals all others. */
  | { readonly kind: "cut"; readonly links: readonly string[] }
  /** A time without faults, which is long enough for every write to spread and every node to catch up. */
  | { readonly kind: "calm" };

export interface Scenario<Event> {
  readonly nodeIds: readonly string[];
  /** Decides the fate of each message. */
  readonly seed: number;
  readonly lossRate: number;
  /** The share of messages that are slow, so that whole operations overtake them. */
  readonly slowRate: number;
  readonly maxSlowLatencyMs: number;
  readonly steps: readonly { readonly event: Event | Fault; readonly pauseMs: number }[];
}

interface Shape<Event> {
  readonly nodeIds: readonly string[];
  readonly event: fc.Arbitrary<Event | Fault>;
  readonly maxSteps: number;
  /** Short pauses let an event meet the messages of the one before, and long ones its timeouts. */
  readonly pauseMs: fc.Arbitrary<number>;
  readonly maxSlowLatencyMs: fc.Arbitrary<number>;
}

/** Long enough for the heartbeat by which a node notices that a partition is over. */
export const CALM_MS = 15_000;

const MAX_FAST_LATENCY_MS = 5;

/** Removing a step changes the fate of all later messages, so shrinking to the end takes minutes. */
const MAX_SHRINKS = 100;

/** Values that code tends to confuse with each other, or with a missing value. */
const trickyJson = fc.constantFrom<Json>(
  null,
  "null",
  0,
  false,
  "",
  1,
  "1",
  [],
  [1],
  {},
  "__proto__",
  // In an object literal, this key would set the prototype.
  JSON.parse('{"__proto__": {"nested": null}}'),
);

export const anyJson: fc.Arbitrary<Json> = fc.oneof(
  trickyJson,
  // The round trip through text turns -0 into 0, as the network does.
  fc.jsonValue({ maxDepth: 2 }).map((value): Json => JSON.parse(JSON.stringify(value))),
);

export function listNodeIds(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `n${index}`);
}

/** Draws no link, all links to one address, all links from one, or any links. */
export function drawCut(addresses: readonly string[]): fc.Arbitrary<Fault> {
  const address = fc.constantFrom(...addresses);
  const listLinksTo = (dest: string): string[] => addresses.map((src) => `${src}->${dest}`);
  const listLinksFrom = (src: string): string[] => addresses.map((dest) => `${src}->${dest}`);
  const links = fc.oneof(
    fc.constant([]),
    address.map(listLinksTo),
    address.map(listLinksFrom),
    fc.subarray(addresses.flatMap(listLinksTo)),
  );
  return fc.record({ kind: fc.constant("cut"), links });
}

export function drawScenario<Event>(shape: Shape<Event>): fc.Arbitrary<Scenario<Event>> {
  const { nodeIds, event, maxSteps, pauseMs, maxSlowLatencyMs } = shape;
  return fc.record({
    nodeIds: fc.constant(nodeIds),
    seed: fc.nat(1_000),
    lossRate: fc.constantFrom(0, 0, 0.05, 0.2, 0.3),
    slowRate: fc.constantFrom(0, 0.1, 0.3, 0.6),
    maxSlowLatencyMs,
    steps: fc.array(fc.record({ event, pauseMs }), { maxLength: maxSteps, size: "max" }),
  });
}

/** Fails with the first scenario for which `check` throws. */
export async function checkScenarios<Drawn>(
  scenarios: fc.Arbitrary<Drawn>,
  numRuns: number,
  check: (scenario: Drawn) => Promise<void>,
): Promise<void> {
  const property = fc.asyncProperty(fc.limitShrink(scenarios, MAX_SHRINKS), check);
  // By default the first runs draw small scenarios, and there are too few runs to spare them.
  await fc.assert(property, { numRuns, unbiased: true });
}

/** Decides the fate of each message. Its methods suit the options of a cluster of `protocol/testing`. */
export class FaultyNetwork {
  cutLinks: readonly string[] = [];
  /** Suspends all faults, including the cuts. */
  isCalm = false;
  readonly #scenario: Scenario<unknown>;
  readonly #dice: { random(): number };

  constructor(scenario: Scenario<unknown>, dice: { random(): number }) {
    this.#scenario = scenario;
    this.#dice = dice;
  }

  readonly loses = (route: Route): boolean => {
    if (this.#isSpared(route)) return false;
    return (
      this.cutLinks.includes(`${route.src}->${route.dest}`) || this.#dice.random() < this.#scenario.lossRate
    );
  };

  readonly latencyMs = (): number => {
    const { slowRate, maxSlowLatencyMs } = this.#scenario;
    const isSlow = !this.isCalm && this.#dice.random() < slowRate;
    return this.#dice.random() * (isSlow ? maxSlowLatencyMs : MAX_FAST_LATENCY_MS);
  };

  duplicates(route: Route, duplicateRate: number): boolean {
    return !this.#isSpared(route) && this.#dice.random() < duplicateRate;
  }

  /** As on Maelstrom, no fault affects a client. */
  #isSpared({ src, dest }: Route): boolean {
    return this.isCalm || src.startsWith("c") || dest.startsWith("c");
  }
}
