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

export class Nemesis {
  readonly #handlers: {
    readonly [kind in InjectedKind]: { readonly start: Handler; readonly stop: Handler };
  };
  #isPartitioned = false;

  constructor({ network, nodes, random, impairment }: NemesisConfig, cluster: Cluster) {
    const partitionStream = random.split("partitions");
    const oneWayStream = random.split("one-way cuts");
    const pauseStream = random.split("pauses");
    const killStream = random.split("kills");
    const powerStream = random.split("power losses");
    const clockStream = random.split("clocks");
    const allNodes = new Set(nodes);
    let stalledLinks: readonly LinkFault[] = [];

    // A scripted operation lists its nodes. A random one has a node spec, such as `:minority`.
    const pickNodes = (value: Datum, stream: Random): readonly string[] =>
      isNodeList(value) ? value : drawTargets(parseKeyword(NODE_SPECS, value), nodes, stream);
    const listedOrAll = (value: Datum): readonly string[] => (isNodeList(value) ? value : nodes);
    const applyGrudge = (grudge: Grudge, cause: "partition" | "one-way"): Datum => {
      for (const [receiver, sources] of grudge) network.block(receiver, sources, cause);
      return [keyword("isolated"), grudge];
    };

    const restart: Handler = async (value) =>
      toStatusMap(await cluster.restart(listedOrAll(value)), "started");

    this.#handlers = {
      partition: {
        start: (value) => {
          this.#isPartitioned = true;
          const grudge = isGrudge(value)
            ? value
            : drawGrudge(parseKeyword(PARTITION_KINDS, value), nodes, partitionStream);
          return applyGrudge(grudge, "partition");
        },
        stop: () => {
          this.#isPartitioned = false;
          network.heal("partition");
          return keyword("network-healed");
        },
      },
      "one-way": {
        start: (value) => {
          const grudge = isGrudge(value)
            ? value
            : drawOneWayGrudge(parseKeyword(ONE_WAY_KINDS, value), nodes, oneWayStream);
          return applyGrudge(grudge, "one-way");
        },
        stop: () => {
          network.heal("one-way");
          return keyword("links-healed");
        },
      },
      pause: {
        start: async (value) => toStatusMap(await cluster.pause(pickNodes(value, pauseStream)), "paused"),
        stop: async (value) => toStatusMap(await cluster.resume(listedOrAll(value)), "resumed"),
      },
      kill: {
        start: async (value) => toCrashMap(await cluster.crash(pickNodes(value, killStream), false)),
        stop: restart,
      },
      "power-loss": {
        start: async (value) => toCrashMap(await cluster.crash(pickNodes(value, powerStream), true)),
        stop: restart,
      },
      clock: {
        start: (value) => {
          // In a scripted operation, the value is a record of the form `{ nodes, skew }`.
          const scripted = isRecord(value) ? value : { nodes: value };
          const skews = new Map<string, ClockSkew>();
          for (const node of pickNodes(scripted.nodes ?? null, clockStream)) {
            const skew = readClockSkew(scripted.skew) ?? drawClockSkew(clockStream);
            cluster.skewClock(node, skew);
            skews.set(node, skew);
          }
          return skews;
        },
        stop: (value) => {
          for (const node of listedOrAll(value)) cluster.skewClock(node, null);
          return toStatusMap(listedOrAll(value), "reset");
        },
      },
      straggle: {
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
      },
      links: {
        start: (value) => {
          network.setLinkFaults(isLinkFaultList(value) ? value : []);
          return value;
        },
        stop: () => {
          network.setLinkFaults([]);
          return keyword("links-restored");
        },
      },
      impairment: {
        start: (value) => {
          network.impair(impairment ?? null, allNodes);
          return value;
        },
        stop: () => {
          network.impair(null, allNodes);
          return keyword("network-repaired");
        },
      },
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
