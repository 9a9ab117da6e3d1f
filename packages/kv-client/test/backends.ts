/** The two implementations of the services, this package's and the simulator's, behind one test interface. */
import { type ExactJson, printExactJson, readExactJson } from "@gossip-glomers/history";
import { type Cluster, type ClusterOptions, cluster, type World } from "@gossip-glomers/protocol/testing";
import {
  attachServices as attachSimulatedServices,
  type Envelope,
  type OutgoingMessage,
  Random,
  SimulatedNetwork,
  VirtualClock,
} from "@gossip-glomers/simulator";
import { attachServices, type LostStates } from "../src/testing/index.ts";

/** Attaches all four services to a world. */
export type Backend = (world: World, options: { seed: number; lostStates: LostStates }) => void;

/** The clients' guarantees must hold with both. */
export const BACKENDS: readonly (readonly [name: string, attach: Backend])[] = [
  ["in-memory", attachServices],
  ["simulated", attachSimulated],
];

export function attachSimulated(
  world: World,
  { seed, lostStates }: { seed: number; lostStates: LostStates },
): void {
  const network = new WorldNetwork(world);
  attachSimulatedServices({ network, random: Random.fromSeed(seed), lostStates, warn: () => {} });
}

/** Adapts a test world to the network interface that the simulator's services expect. */
class WorldNetwork extends SimulatedNetwork {
  readonly #world: World;

  constructor(world: World) {
    super({
      clock: new VirtualClock(),
      latency: { distribution: "constant", mean: 0 },
      random: Random.fromSeed(0),
      trace: { write: () => {} },
    });
    this.#world = world;
  }

  override attach(address: string, receive: (message: Envelope) => void): void {
    this.#world.attach(address, ({ src, dest, body }) =>
      receive({ id: 0, src, dest, body: toExactJson(body) }),
    );
  }

  override send({ src, dest, body }: OutgoingMessage): number {
    this.#world.send({ src, dest, body: JSON.parse(printExactJson(body)) });
    return 0;
  }
}

function toExactJson(body: unknown): ExactJson {
  return readExactJson(JSON.stringify(body));
}

export interface TestCluster extends Cluster {
  /** Advances the clock until `promise` settles, for at most a minute. */
  settle<T>(promise: Promise<T>): Promise<T>;
}

export interface TestClusterOptions extends ClusterOptions {
  readonly seed?: number;
  readonly lostStates?: LostStates;
}

/** Starts nodes without handlers, and attaches the services. */
export async function setUp(attach: Backend, options: TestClusterOptions = {}): Promise<TestCluster> {
  const nodes = await cluster(() => {}, options);
  const { seed = 0, lostStates = "wrapping" } = options;
  attach(nodes.world, { seed, lostStates });
  return { ...nodes, settle: (promise) => advanceUntilSettled(nodes.world, promise) };
}

async function advanceUntilSettled<T>(world: World, promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const markSettled = (): void => {
    isSettled = true;
  };
  promise.then(markSettled, markSettled);
  if (await world.advanceUntil(() => isSettled, 60_000)) return promise;
  throw new Error("the promise has not settled within a minute");
}
