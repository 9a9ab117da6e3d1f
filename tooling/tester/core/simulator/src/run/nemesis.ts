/**
 * The nemesis injects and heals faults. Each completed operation records its effect in its value, using
 * Maelstrom's format if there is one. For the operations' names and parser, see `model/nemesis.ts` in the
 * `trace` package.
 */
import {
  type ClockSkew,
  type Crash,
  classifyNemesisOperation,
  type Datum,
  type Grudge,
  type InjectedKind,
  isLinkFaultList,
  isRecord,
  isVector,
  Keyword,
  keyword,
  type LinkFault,
  readClockSkew,
} from "@gossip-glomers/trace";
import type { Invocation } from "../generator/generator.ts";
import type { Random } from "../random/random.ts";
import type { Cluster } from "./cluster.ts";
import type { SimulationConfig } from "./config.ts";
import {
  drawClockSkew,
  drawGrudge,
  drawOneWayGrudge,
  drawTargets,
  NODE_SPECS,
  ONE_WAY_KINDS,
  PARTITION_KINDS,
} from "./fault-targets.ts";
import type { OperationResult } from "./history-recorder.ts";

/** Performs one kind of operation, and returns the value of its completion. */
type Handler = (value: Datum) => Datum | Promise<Datum>;

type NemesisConfig = Pick<SimulationConfig, "network" | "nodes" | "random" | "impairment">;

/** The operations that start and stop one kind of fault. */
interface FaultHandlers {
  readonly start: Handler;
  readonly stop: Handler;
}

export class Nemesis {
  readonly #handlers: { readonly [kind in InjectedKind]: FaultHandlers };
  #isPartitioned = false;

  constructor(config: NemesisConfig, cluster: Cluster) {
    this.#handlers = {
      partition: this.#createPartitionHandlers(config),
      "one-way": createOneWayHandlers(config),
      ...createProcessHandlers(config, cluster),
      clock: createClockHandlers(config, cluster),
      straggle: createStraggleHandlers(config),
      links: createLinkHandlers(config),
      impairment: createImpairmentHandlers(config),
    };
  }

  get isPartitioned(): boolean {
    return this.#isPartitioned;
  }

  async perform({ f, value }: Pick<Invocation, "f" | "value">): Promise<OperationResult> {
    const known = classifyNemesisOperation(f);
    if (known === undefined) throw new Error(`Nemesis: does not know how to ${f}`);
    const handler = this.#handlers[known.kind][known.phase];
    return { outcome: { type: "info", value: await handler(value) }, rpc: null };
  }

  #createPartitionHandlers({ network, nodes, random }: NemesisConfig): FaultHandlers {
    const stream = random.split("partitions");
    return {
      start: (value) => {
        this.#isPartitioned = true;
        const grudge = isGrudge(value)
          ? value
          : drawGrudge(parseKeyword(PARTITION_KINDS, value), nodes, stream);
        return applyGrudge(network, grudge, "partition");
      },
      stop: () => {
        this.#isPartitioned = false;
        network.heal("partition");
        return keyword("network-healed");
      },
    };
  }
}

function createOneWayHandlers({ network, nodes, random }: NemesisConfig): FaultHandlers {
  const stream = random.split("one-way cuts");
  return {
    start: (value) => {
      const grudge = isGrudge(value)
        ? value
        : drawOneWayGrudge(parseKeyword(ONE_WAY_KINDS, value), nodes, stream);
      return applyGrudge(network, grudge, "one-way");
    },
    stop: () => {
      network.heal("one-way");
      return keyword("links-healed");
    },
  };
}

function createProcessHandlers(
  { nodes, random }: NemesisConfig,
  cluster: Cluster,
): Record<"pause" | "kill" | "power-loss", FaultHandlers> {
  const pauseStream = random.split("pauses");
  const killStream = random.split("kills");
  const powerStream = random.split("power losses");
  const restart: Handler = async (value) =>
    toStatusMap(await cluster.restart(selectListedOrAll(value, nodes)), "started");
  return {
    pause: {
      start: async (value) =>
        toStatusMap(await cluster.pause(pickNodes(value, nodes, pauseStream)), "paused"),
      stop: async (value) => toStatusMap(await cluster.resume(selectListedOrAll(value, nodes)), "resumed"),
    },
    kill: {
      start: async (value) => toCrashMap(await cluster.crash(pickNodes(value, nodes, killStream), false)),
      stop: restart,
    },
    "power-loss": {
      start: async (value) => toCrashMap(await cluster.crash(pickNodes(value, nodes, powerStream), true)),
      stop: restart,
    },
  };
}

function createClockHandlers({ nodes, random }: NemesisConfig, cluster: Cluster): FaultHandlers {
  const stream = random.split("clocks");
  return {
    start: (value) => {
      // In a scripted operation, the value is a record of the form `{ nodes, skew }`.
      const scripted = isRecord(value) ? value : { nodes: value };
      const skews = new Map<string, ClockSkew>();
      for (const node of pickNodes(scripted.nodes ?? null, nodes, stream)) {
        const skew = readClockSkew(scripted.skew) ?? drawClockSkew(stream);
        cluster.skewClock(node, skew);
        skews.set(node, skew);
      }
      return skews;
    },
    stop: (value) => {
      const targets = selectListedOrAll(value, nodes);
      for (const node of targets) cluster.skewClock(node, null);
      return toStatusMap(targets, "reset");
    },
  };
}

/** Each start adds stalled links, and a stop releases them all. */
function createStraggleHandlers({ network }: NemesisConfig): FaultHandlers {
  let stalledLinks: readonly LinkFault[] = [];
  return {
    start: (value) => {
      if (isLinkFaultList(value)) stalledLinks = [...stalledLinks, ...value];
      network.setLinkFaults(stalledLinks, "straggle");
      return value;
    },
    stop: () => {
      stalledLinks = [];
      network.setLinkFaults(stalledLinks, "straggle");
      return keyword("links-released");
    },
  };
}

/** Handles a script's link faults. Each start replaces the previous faults. */
function createLinkHandlers({ network }: NemesisConfig): FaultHandlers {
  return {
    start: (value) => {
      network.setLinkFaults(isLinkFaultList(value) ? value : []);
      return value;
    },
    stop: () => {
      network.setLinkFaults([]);
      return keyword("links-restored");
    },
  };
}

function createImpairmentHandlers({ network, nodes, impairment }: NemesisConfig): FaultHandlers {
  const allNodes = new Set(nodes);
  return {
    start: (value) => {
      network.impair(impairment ?? null, allNodes);
      return value;
    },
    stop: () => {
      network.impair(null, allNodes);
      return keyword("network-repaired");
    },
  };
}

/**
 * Blocks a grudge's links. A grudge is Jepsen's term for a map from each receiver to the senders that it
 * ignores.
 */
function applyGrudge(
  network: NemesisConfig["network"],
  grudge: Grudge,
  cause: "partition" | "one-way",
): Datum {
  for (const [receiver, sources] of grudge) network.block(receiver, sources, cause);
  return [keyword("isolated"), grudge];
}

/** Returns the nodes that a scripted operation lists, or draws them for a node spec such as `:minority`. */
function pickNodes(value: Datum, nodes: readonly string[], stream: Random): readonly string[] {
  return isNodeList(value) ? value : drawTargets(parseKeyword(NODE_SPECS, value), nodes, stream);
}

function selectListedOrAll(value: Datum, nodes: readonly string[]): readonly string[] {
  return isNodeList(value) ? value : nodes;
}

function parseKeyword<const Name extends string>(names: readonly Name[], value: Datum): Name {
  const name = names.find((known) => value instanceof Keyword && value.name === known);
  if (name === undefined) throw new Error(`Nemesis: expected one of the keywords ${names.join(", ")}`);
  return name;
}

function isNodeList(value: Datum): value is readonly string[] {
  return isVector(value) && value.every((node) => typeof node === "string");
}

function isGrudge(value: Datum): value is Grudge {
  return value instanceof Map;
}

/**
 * Records a plain kill as `:killed`, like Jepsen. Records the full `Crash` for a power loss or a kill at a
 * crash point.
 */
function toCrashMap(crashes: ReadonlyMap<string, Crash>): Datum {
  const statuses = new Map<string, Datum>();
  for (const [node, crash] of crashes) {
    const isPlain = crash.point === null && crash.lost === null;
    statuses.set(node, isPlain ? keyword("killed") : crash);
  }
  return statuses;
}

/** Builds a status map in Jepsen's format: `{"n1" :paused, "n3" :paused}`. */
function toStatusMap(nodes: readonly string[], status: string): Datum {
  return new Map(nodes.map((node) => [node, keyword(status)]));
}
