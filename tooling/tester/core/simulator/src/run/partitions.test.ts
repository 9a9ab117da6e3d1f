import { type Datum, Keyword, keyword, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { NetworkClient } from "../client/network-client.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { SimulatedNetwork } from "../network/simulated-network.ts";
import { Random } from "../random/random.ts";
import { Cluster } from "./cluster.ts";
import { PARTITION_KINDS } from "./fault-targets.ts";
import { Nemesis } from "./nemesis.ts";
import { NodeRecorder } from "./node-recorder.ts";
import { createEchoWorkload, echoNode, FakeHost } from "./scenario.fixture.ts";

const NODES = ["n0", "n1", "n2", "n3", "n4"];

function setUp() {
  const clock = new VirtualClock();
  const events: TraceEvent[] = [];
  const trace = { write: (event: TraceEvent) => events.push(event) };
  const random = Random.fromSeed(4);
  const latency = { distribution: "constant", mean: 0 } as const;
  const network = new SimulatedNetwork({ clock, latency, random, trace });
  for (const node of NODES) network.attach(node, () => {});
  const connect = () => new NetworkClient("c0", network, clock);
  const context = { clock, workload: createEchoWorkload(0), nodes: NODES, network, connect };
  const cluster = new Cluster(context, new FakeHost(clock, echoNode), new NodeRecorder(clock, trace));
  const nemesis = new Nemesis({ network, nodes: NODES, random }, cluster);
  const perform = async (f: string, value: Datum) => (await nemesis.perform({ f, value })).outcome.value;

  /** Sends a message on every link, and returns the links that dropped theirs, as `receiver<source`. */
  const findBlockedLinks = async (): Promise<string[]> => {
    const links = new Map<number, string>();
    for (const src of NODES) {
      for (const dest of NODES) links.set(network.send({ src, dest, body: {} }), `${dest}<${src}`);
    }
    await clock.run(new Promise<void>((resolve) => clock.schedule(clock.now() + 1, resolve)));
    return events.flatMap((event) => (event.kind === "drop" ? (links.get(event.id) ?? []) : [])).sort();
  };
  return { perform, findBlockedLinks };
}

function listIsolatedLinks(value: Datum = null): string[] {
  const [head, grudge] = Array.isArray(value) ? value : [];
  expect(head).toEqual(new Keyword("isolated"));
  if (!(grudge instanceof Map)) return [];
  return [...grudge]
    .flatMap(([receiver, sources]) => [...sources].map((context) => `${receiver}<${context}`))
    .sort();
}

test.each(PARTITION_KINDS)(
  "%s blocks exactly the links in its completion, until it is stopped",
  async (kind) => {
    const { perform, findBlockedLinks } = setUp();
    const value = await perform("start-partition", keyword(kind));
    const reported = listIsolatedLinks(value);
    expect(reported.length).toBeGreaterThan(0);
    expect(await findBlockedLinks()).toEqual(reported);
    expect(await perform("stop-partition", null)).toEqual(keyword("network-healed"));
    expect(await findBlockedLinks()).toEqual([]);
  },
);
