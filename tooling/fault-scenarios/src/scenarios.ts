/**
 * Shared helpers for the packages' `model.test.ts`: JSON values, faults, and a faulty network.
 *
 * Each test generates a scenario, runs it in virtual time, and checks every reply against a model of the
 * package's guarantees. Set `FC_SEED` for different scenarios, or `FAULT_RUNS` to change their number.
 */
import * as fc from "fast-check";

/** A copy of `Json` from `protocol`, which depends on this package. */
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
  /** Seeds the random loss and latency of messages. */
  readonly seed: number;
  readonly lossRate: number;
  /** The share of messages that are slow, so that whole operations overtake them. */
  readonly slowRate: number;
  readonly maxFastLatencyMs: number;
  readonly maxSlowLatencyMs: number;
  readonly steps: readonly Step<Event>[];
}

interface Step<Event> {
  readonly event: Event | Fault;
  readonly pauseMs: number;
}

interface Shape<Event> {
  readonly nodeIds: readonly string[];
  readonly event: fc.Arbitrary<Event | Fault>;
  readonly maxSteps: number;
  /**
   * The pause between two events. After a short pause, the second event races with the first event's
   * messages. After a long pause, it races with the first event's timeouts.
   */
  readonly pauseMs: fc.Arbitrary<number>;
  readonly maxSlowLatencyMs: fc.Arbitrary<number>;
}

/** A calm period must include a heartbeat, because heartbeats tell a node that a partition has healed. */
export const CALM_MS = 15_000;

/** Without latency, whole operations start and end at one instant, so code cannot order them by time. */
const anyMaxFastLatencyMs = fc.constantFrom(0, 5, 5);

/**
 * Limits shrinking, which would take minutes, because removing a step changes how all later messages are
 * delivered.
 */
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

/** Seeds as users choose them: a small number, a value of `Date.now()`, or any safe integer. */
export const anySeed: fc.Arbitrary<number> = fc.oneof(
  fc.nat(1_000),
  fc.integer({ min: Date.UTC(2020, 0), max: Date.UTC(2040, 0) }),
  fc.maxSafeInteger(),
);

export function listNodeIds(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `n${index}`);
}

/**
 * Generates a fault that cuts nothing, all links to one address, all links from one address, or a random set
 * of links.
 */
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
    seed: anySeed,
    lossRate: fc.constantFrom(0, 0, 0.05, 0.2, 0.3),
    slowRate: fc.constantFrom(0, 0, 0.1, 0.3, 0.6, 1),
    maxFastLatencyMs: anyMaxFastLatencyMs,
    maxSlowLatencyMs,
    steps: fc.array(fc.record({ event, pauseMs }), { maxLength: maxSteps, size: "max" }),
  });
}

interface LastCopyShape<Event> {
  readonly nodeIds: readonly string[];
  /** How many nodes restart at a time. It must be less than the number of nodes. */
  readonly victimCount: number;
  readonly drawWrite: (nodeId: string) => fc.Arbitrary<Event>;
}

/**
 * Generates worst-case crash scenarios, which random events seldom produce. In each episode, a write reaches
 * several nodes, and all but one of them restart. The survivor is then unreachable while the other nodes
 * write again.
 */
export function drawLastCopyScenario<Event>(shape: LastCopyShape<Event>): fc.Arbitrary<Scenario<Event>> {
  const { nodeIds } = shape;
  const shuffledIds = fc.shuffledSubarray([...nodeIds], { minLength: nodeIds.length });
  const episode = shuffledIds.chain((roles) => drawLastCopyEpisode({ ...shape, nodeIds: roles }));
  return fc.record({
    nodeIds: fc.constant(nodeIds),
    seed: anySeed,
    lossRate: fc.constantFrom(0, 0, 0, 0.1),
    slowRate: fc.constantFrom(0, 0, 0.2),
    maxFastLatencyMs: anyMaxFastLatencyMs,
    maxSlowLatencyMs: fc.constant(600),
    steps: fc.array(episode, { minLength: 1, maxLength: 2 }).map((episodes) => episodes.flat()),
  });
}

/** The first `victimCount` nodes of `nodeIds` restart, and the next one is the survivor. */
function drawLastCopyEpisode<Event>(shape: LastCopyShape<Event>): fc.Arbitrary<Step<Event>[]> {
  const { nodeIds, victimCount, drawWrite } = shape;
  const victims = nodeIds.slice(0, victimCount);
  const survivor = nodeIds.slice(victimCount, victimCount + 1);
  const bystanders = nodeIds.slice(victimCount + 1);
  const drawWriteOn = (ids: readonly string[]): fc.Arbitrary<Event> =>
    fc.constantFrom(...ids).chain(drawWrite);

  const steps: fc.Arbitrary<Step<Event>>[] = [];
  function addStep(event: fc.Arbitrary<Event | Fault>, pausesMs: readonly number[] = [0]): void {
    steps.push(fc.record({ event, pauseMs: fc.constantFrom(...pausesMs) }));
  }

  addStep(fc.constant({ kind: "calm" }));
  // The first write has time to reach the survivor, even if that takes a failover. The second may be in flight.
  addStep(fc.constant(separate([[...victims, ...survivor], bystanders])));
  addStep(drawWriteOn(victims), [1_000, 6_000]);
  addStep(drawWriteOn(victims), [0, 1, 5, 20]);
  // This write is lost when the victims restart, so no node may report it as durable.
  addStep(fc.constant(separate([victims, survivor, bystanders])));
  addStep(drawWriteOn(victims), [0, 1, 20, 500]);
  for (const nodeId of victims) addStep(fc.constant({ kind: "restart", nodeId }), [0, 0, 20]);
  // The longest pause exceeds every timeout. This catches a victim that stops waiting for the survivor.
  addStep(fc.constant(separate([[...victims, ...bystanders], survivor])), [100, 2_000, 2_000, 12_000]);
  addStep(drawWriteOn(victims), [0, 500]);
  addStep(drawWriteOn(nodeIds), [0, 500]);
  return fc.tuple(...steps);
}

/** Cuts all links between the groups. */
function separate(groups: readonly (readonly string[])[]): Fault {
  const links: string[] = [];
  for (const group of groups) {
    const outsiders = groups.filter((other) => other !== group).flat();
    for (const src of group) links.push(...outsiders.map((dest) => `${src}->${dest}`));
  }
  return { kind: "cut", links };
}

/** Fails with the first scenario for which `check` throws. */
export async function checkScenarios<Drawn>(
  scenarios: fc.Arbitrary<Drawn>,
  defaultRuns: number,
  check: (scenario: Drawn) => Promise<void>,
): Promise<void> {
  const property = fc.property(fc.limitShrink(scenarios, MAX_SHRINKS), check);
  const numRuns = Number(process.env.FAULT_RUNS ?? defaultRuns);
  // Disable fast-check's bias towards small scenarios in the first runs, because there are too few runs to
  // waste any.
  await fc.assert(property, { numRuns, plugins: [fc.unbiased()] });
}

/**
 * Decides which messages are lost, delayed or duplicated. Pass its methods as cluster options to
 * `protocol/testing`.
 */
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
    const { slowRate, maxFastLatencyMs, maxSlowLatencyMs } = this.#scenario;
    const isSlow = !this.isCalm && this.#dice.random() < slowRate;
    return this.#dice.random() * (isSlow ? maxSlowLatencyMs : maxFastLatencyMs);
  };

  duplicates(route: Route, duplicateRate: number): boolean {
    return !this.#isSpared(route) && this.#dice.random() < duplicateRate;
  }

  /** As on Maelstrom, no fault affects a client. */
  #isSpared({ src, dest }: Route): boolean {
    return this.isCalm || src.startsWith("c") || dest.startsWith("c");
  }
}
