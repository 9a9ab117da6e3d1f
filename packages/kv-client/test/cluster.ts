/** A cluster of nodes without handlers, whose clients can reach all four services. */
import { type Cluster, type ClusterOptions, cluster, type World } from "@gossip-glomers/protocol/testing";
import { attachServices, type LostStates } from "../src/testing/index.ts";

export interface TestCluster extends Cluster {
  /** Advances the clock until `promise` settles, for at most a minute. */
  settle<T>(promise: Promise<T>): Promise<T>;
}

export interface TestClusterOptions extends ClusterOptions {
  readonly seed?: number;
  readonly lostStates?: LostStates;
}

export async function setUp(options: TestClusterOptions = {}): Promise<TestCluster> {
  const { seed = 0, lostStates = "wrapping", ...others } = options;
  const nodes = await cluster(() => {}, { ...others, seed });
  attachServices(nodes.world, { seed, lostStates });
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
