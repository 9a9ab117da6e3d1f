/**
 * Draws which faults a run of a sweep gets, and how strong they are. `swarm.ts` explains the approach.
 *
 * Each decision uses its own named random stream, so that changing one decision does not affect the others.
 */
import type { Subject } from "@gossip-glomers/engine";
import { FAULT_KINDS, Random } from "@gossip-glomers/simulator";
import type { Changes, SweepFault, SweepRange } from "./sweep-range.ts";

/**
 * The probability of enabling each fault in a run. Partitions find the most bugs, so a real-time sweep spends
 * most of its few runs on them. It seldom adds other faults, because they could mask a partition's effect.
 */
const FAULT_PROBABILITIES: {
  readonly [kind in Subject["kind"]]: { readonly others: number } & {
    readonly [fault in SweepFault]?: number;
  };
} = {
  module: { others: 0.5 },
  bin: { partition: 0.75, others: 0.2 },
};

/**
 * Faults that disrupt messages or nodes, and can therefore mask each other. A sweep picks each run's main
 * fault from these families in rotation. Faults are grouped into a family if they lead to similar states.
 * `duplicate` and `clock` are not disruptive.
 */
const DISRUPTIVE_FAMILIES: readonly (readonly SweepFault[])[] = [
  ["partition", "one-way"],
  ["pause", "kill"],
  ["power-loss"],
  ["straggle"],
  ["loss", "reorder", "slow"],
];

/** In a virtual-time sweep, this share of runs gets the main fault and no other disruptive fault. */
const SINGLE_FAULT_SHARE = 0.5;

/**
 * The probability of each additional disruptive fault, in runs that may have several. With a higher value,
 * the cluster would seldom work at all.
 */
const FURTHER_FAULT_PROBABILITY = 0.2;

/**
 * The choices for the mean interval between faults, as fractions of the main phase. We keep them small: if
 * one fault paused every node for the whole phase, there would be nothing to check.
 */
const INTERVAL_FRACTIONS = [0.05, 0.1, 0.2];

/** The durations of a rotating partition. */
const PARTITION_SECONDS = [3, 5];

/** The choices for a slow node's extra latency. */
const SLOW_MS = [50, 200, 500];

/** Picks the kinds of fault for an ordinary run. */
export function drawFaults(
  { faults, subject, isTargeted }: SweepRange,
  seed: number,
  random: Random,
): Set<SweepFault> {
  // A user who asks for a single fault wants it in every run.
  if (faults.length === 1) return new Set(faults);
  const probabilities = FAULT_PROBABILITIES[subject.kind];
  const mainFault =
    isTargeted === true && subject.kind === "module" ? drawMainFault(faults, seed) : undefined;
  const isSingle = random.split("single fault").float() < SINGLE_FAULT_SHARE;
  const getProbability = (fault: SweepFault): number => {
    const isDisruptive = DISRUPTIVE_FAMILIES.some((family) => family.includes(fault));
    if (mainFault === undefined || !isDisruptive) return probabilities[fault] ?? probabilities.others;
    if (fault === mainFault) return 1;
    return isSingle ? 0 : FURTHER_FAULT_PROBABILITY;
  };
  return new Set(faults.filter((fault) => random.split(fault).float() < getProbability(fault)));
}

/** Picks the faults of a run with `--brief-faults`. Omits `reorder` and `slow`, which slow down every round. */
export function drawBriefFaults({ faults }: SweepRange, seed: number, random: Random): Set<SweepFault> {
  const drawn = new Set<SweepFault>();
  function addOneOf(group: readonly SweepFault[], probability: number): void {
    const stream = random.split(group.join());
    const allowed = group.filter((fault) => faults.includes(fault));
    if (allowed.length > 0 && stream.float() < probability) drawn.add(stream.choice(allowed));
  }
  addOneOf(["kill", "power-loss"], faults.includes("straggle") ? 0.5 : 1);
  // We rarely add `straggle` to a run that restarts nodes. With late messages, fewer protocol rounds succeed,
  // so a restart has fewer chances to interrupt one.
  const needsStragglers = drawn.size === 0 || drawMainFault(faults, seed) === "straggle";
  addOneOf(["straggle"], needsStragglers ? 1 : FURTHER_FAULT_PROBABILITY);
  // Some runs add an outage or loss, so that late messages also arrive during elections and retries.
  addOneOf(["partition", "one-way", "pause", "loss"], FURTHER_FAULT_PROBABILITY);
  addOneOf(["duplicate"], 0.5);
  addOneOf(["clock"], 0.5);
  return drawn;
}

/** A cluster barely works under a moving cut, so most such runs have no other fault. */
export function drawMovingCutFaults(range: SweepRange, seed: number, random: Random): Set<SweepFault> {
  const hasOthers = random.split("moving cut").float() < FURTHER_FAULT_PROBABILITY;
  return new Set(["partition", ...(hasOthers ? drawFaults(range, seed, random) : [])]);
}

/**
 * Picks a run's main fault by rotating through the families, and through the faults in each family. Purely
 * random picks could miss a fault for dozens of seeds. Returns undefined if no fault is disruptive.
 */
export function drawMainFault(faults: readonly SweepFault[], seed: number): SweepFault | undefined {
  const families = DISRUPTIVE_FAMILIES.map((family) => family.filter((fault) => faults.includes(fault)));
  const enabledFamilies = families.filter((family) => family.length > 0);
  if (enabledFamilies.length === 0) return undefined;
  const round = Math.floor(seed / enabledFamilies.length);
  // Shuffle the families on each rotation. With a fixed order, one shard of a sweep could get the same family
  // for all its seeds.
  const order = Random.fromSeed(round).split("families").shuffle(enabledFamilies);
  const family = order[seed % order.length];
  return family?.[round % family.length];
}

/** Repeatedly isolates a random minority, for long enough that the majority can elect a new leader. */
export function drawRotatingPartitions(
  nodes: readonly string[],
  timeLimitSeconds: number,
  random: Random,
): readonly string[] {
  const length = random.choice(PARTITION_SECONDS);
  const starts: number[] = [];
  for (let start = 1; start < timeLimitSeconds; start += length + 1) starts.push(start);
  return starts.map((start) => {
    const minority = random.shuffle(nodes).slice(0, Math.floor((nodes.length - 1) / 2));
    return `${start}-${start + length}s cut ${minority.join(" ")}`;
  });
}

/** Draws the options for the faults that the nemesis starts and stops. */
export function drawNemesis(
  faults: ReadonlySet<SweepFault>,
  { timeLimitSeconds, isTargeted, subject }: SweepRange,
  random: Random,
): Changes {
  const kinds = FAULT_KINDS.filter((kind) => faults.has(kind));
  if (kinds.length === 0 && !faults.has("partition")) return {};
  const seconds = random.split("interval").choice(INTERVAL_FRACTIONS) * timeLimitSeconds;
  const mayAim = isTargeted === true && subject.kind === "module";
  return {
    nemesis: faults.has("partition") ? ["partition"] : [],
    faults: kinds,
    nemesisIntervalSeconds: Number(seconds.toPrecision(3)),
    aim: mayAim && random.split("aim").float() < 0.5,
  };
}

/**
 * Picks a low or a high fault probability. Some bugs need only one lost message. Others need the same message
 * to be lost four times.
 */
export function drawProbability(max: number, random: Random): number {
  return Math.max(0.01, Number((max * drawStrength(random, [0.1, 1])).toFixed(2)));
}

export function drawStrength(random: Random, strengths: readonly number[]): number {
  return random.split("strength").choice(strengths);
}

/** Slows down at least one node and up to a third of them. Returns their extra latencies. */
export function drawSlowNodes(nodes: readonly string[], random: Random): ReadonlyMap<string, number> {
  const count = 1 + random.split("count").integer(Math.ceil(nodes.length / 3));
  const slowNodes = random.split("nodes").shuffle(nodes).slice(0, count);
  return new Map(slowNodes.map((node) => [node, drawStrength(random.split(node), SLOW_MS)]));
}
