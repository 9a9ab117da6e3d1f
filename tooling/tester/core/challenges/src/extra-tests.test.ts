import { buildTraceHeader, CLIENT_TIMEOUT_MS, parseTestArguments } from "@gossip-glomers/engine/data";
import { describe, expect, it } from "vitest";
import { hasDemand, PARTS } from "./challenges.ts";
import { listExtraTests } from "./extra-tests.ts";
import { planRuns } from "./plan.ts";

const parse = (args: readonly string[]) => parseTestArguments([...args, "--bin", "any"]);

/**
 * Extra tests may change these options, because they only affect how likely a failure is. They control
 * request timing, keys, delays and the final requests.
 */
const FREE_OPTIONS = [
  "rate",
  "time-limit",
  "latency",
  "latency-dist",
  "fifo",
  "slow",
  "recovery",
  "max-writes-per-key",
  "key-count",
  "assign-share",
  "seq-kv",
  "nemesis",
  "script",
];

function listFixedSettings(args: readonly string[]): unknown {
  const { workload, nodes, options } = buildTraceHeader(parse(args), 0);
  return [workload, nodes, Object.entries(options).filter(([name]) => !FREE_OPTIONS.includes(name))];
}

/** Maelstrom's kinds of partition (MAELSTROM.md 6), omitting any that leave all links intact. */
const KINDS_BY_NODE_COUNT: { readonly [nodeCount: number]: readonly string[] } = {
  2: ["side of 1"],
  3: ["side of 1", "ring"],
  5: ["side of 1", "side of 2", "ring"],
  25: ["side of 1", "side of 8", "side of 12", "ring"],
};

/**
 * Names the kind of partition. In a ring, each node receives from a different minimal majority. A ring's
 * links are two-way, except that with three nodes they are all one-way.
 */
function classifyCut(targets: readonly string[], nodes: readonly string[]): string {
  if (targets.every((target) => nodes.includes(target))) return `side of ${targets.length}`;
  const isCut = (src: string, dest: string) => targets.includes(`${src}->${dest}`);
  const views = nodes.map((dest) => nodes.filter((src) => !isCut(src, dest)));
  const areMajorities = views.every(({ length }) => length === Math.floor(nodes.length / 2) + 1);
  const areDifferent = new Set(views.map(String)).size === nodes.length;
  const oneWayLinks = nodes.flatMap((src) => nodes.filter((dest) => isCut(src, dest) && !isCut(dest, src)));
  const hasDirections = oneWayLinks.length === (nodes.length === 3 ? 3 : 0);
  return areMajorities && areDifferent && hasDirections ? "ring" : "other";
}

describe.each(PARTS)("the extra tests of $id", (part) => {
  const officialArgs = part.args.split(" ");
  const extraTests = listExtraTests(part);

  it("keep the official nodes, clients and models, and add no faults", () => {
    for (const { args } of extraTests)
      expect(listFixedSettings(args)).toEqual(listFixedSettings(officialArgs));
  });

  it("print arguments that parse to their options", () => {
    for (const { args, changes } of extraTests) {
      const options = { ...parse(officialArgs), ...changes };
      expect(buildTraceHeader(parse(args), 0)).toEqual(buildTraceHeader(options, 0));
      expect(parse(args).isLatencyFixed).toBe(options.isLatencyFixed);
    }
  });

  it("have partitions if and only if the official test has, or the page asks for them", () => {
    const verbs = extraTests.flatMap(({ args }) => parse(args).script?.faults ?? []).map(({ verb }) => verb);
    const isAsked = officialArgs.includes("--nemesis") || hasDemand(part, "partition tolerance");
    expect(new Set(verbs)).toEqual(new Set(isAsked ? ["cut"] : []));
  });

  it("have a partition that outlasts a client's timeout if and only if the official test has partitions", () => {
    const cuts = extraTests.flatMap(({ args }) => parse(args).script?.faults ?? []);
    const hasLongCut = cuts.some(({ from, to }) => to - from > CLIENT_TIMEOUT_MS * 1e6);
    expect(hasLongCut).toBe(officialArgs.includes("--nemesis"));
  });

  it.runIf(officialArgs.includes("--nemesis"))(
    "include Maelstrom's longest partition in virtual time, but not in real time",
    () => {
      const measureLongestCut = (isRealTime: boolean): number => {
        const cuts = planRuns(part, { isRealTime }).flatMap(({ args }) => parse(args).script?.faults ?? []);
        return Math.max(...cuts.map(({ from, to }) => (to - from) / 1e9));
      };
      expect(measureLongestCut(false)).toBe(20);
      expect(measureLongestCut(true)).toBeLessThan(7);
    },
  );

  // An earlier partition would excuse the timeout that the long one is meant to cause.
  it("make no other partition before one that outlasts a client's timeout", () => {
    for (const { args } of extraTests) {
      const laterCuts = parse(args).script?.faults.slice(1) ?? [];
      expect(laterCuts.filter(({ from, to }) => to - from > CLIENT_TIMEOUT_MS * 1e6)).toEqual([]);
    }
  });

  it("make one partition at a time", () => {
    for (const { args } of extraTests) {
      let healedAt = 0;
      for (const { from, to } of parse(args).script?.faults ?? []) {
        expect(from).toBeGreaterThanOrEqual(healedAt);
        healedAt = to;
      }
    }
  });

  it("make every kind of partition that Maelstrom's nemesis does, and no other, if they make any", () => {
    const { nodes } = parse(officialArgs);
    const cuts = extraTests.flatMap(({ args }) => parse(args).script?.faults ?? []);
    const kinds = new Set(cuts.map(({ targets }) => classifyCut(targets, nodes)));
    if (kinds.size > 0) expect(kinds).toEqual(new Set(KINDS_BY_NODE_COUNT[nodes.length]));
  });

  it("make no more broadcasts than the official test", () => {
    const official = parse(officialArgs);
    if (official.workload !== "broadcast") return;
    const officialRequests = official.rate * official.timeLimitSeconds;
    for (const { args } of extraTests) {
      const { rate, timeLimitSeconds, script } = parse(args);
      expect(rate * timeLimitSeconds).toBeLessThanOrEqual(officialRequests);
      // Half of the generated requests are reads.
      expect(script?.operations.length ?? 0).toBeLessThanOrEqual(officialRequests / 2);
    }
  });

  it("include one that assigns as Maelstrom 0.2.3 does, if the workload is kafka", () => {
    const shares = extraTests.flatMap(({ args }) => parse(args).assignShare ?? []);
    expect(shares).toEqual(parse(officialArgs).workload === "kafka" ? [1 / 8] : []);
  });

  it("keep each link in order, and seq-kv within the states that Maelstrom retains", () => {
    for (const { args } of extraTests) {
      const { fifo, latencyDistribution, slowMs, seqKv } = parse(args);
      if (latencyDistribution !== "constant" || slowMs.size > 0) expect(fifo).toBe(true);
      expect(seqKv).not.toBe("stalest");
    }
  });

  it("leave as much time for their requests as the official test would, and then ask every node", () => {
    const official = parse(officialArgs);
    for (const { args } of extraTests) {
      const { rate, timeLimitSeconds, recoverySeconds, finalPhase } = parse(args);
      const officialSeconds = Math.max(timeLimitSeconds, (rate * timeLimitSeconds) / official.rate);
      expect(timeLimitSeconds + recoverySeconds).toBeGreaterThanOrEqual(
        officialSeconds + official.recoverySeconds,
      );
      expect(finalPhase).toBe(true);
    }
  });
});

function parseRollingPartition(id: string) {
  const extraTests = PARTS.filter((part) => part.id === id).flatMap((part) => listExtraTests(part));
  const rolling = extraTests.find(({ name }) => name === "rolling partition");
  const { nodes, script, timeLimitSeconds } = parse(rolling?.args ?? []);
  return { nodes, timeLimitSeconds, cuts: script?.faults ?? [], operations: script?.operations ?? [] };
}

it.each(["3c", "3d", "3e"])(
  "the rolling partition of %s cuts off each node once in at most a third, and heals under load",
  (id) => {
    const { nodes, cuts, timeLimitSeconds } = parseRollingPartition(id);
    const thirds = cuts.filter(({ targets }) => targets.length < nodes.length / 3);
    expect(thirds.flatMap(({ targets }) => targets).toSorted()).toEqual(nodes.toSorted());
    expect(cuts.at(-1)?.to).toBeLessThan(timeLimitSeconds * 1e9);
  },
);

describe("the rolling partition of five nodes", () => {
  const { nodes, cuts, operations } = parseRollingPartition("3c");

  it("makes all ten splits of two against three", () => {
    const pairs = cuts.filter(({ targets }) => targets.length === 2);
    expect(new Set(pairs.map(({ targets }) => targets.toSorted().join(" "))).size).toBe(10);
  });

  it("cuts every link in one of its rings", () => {
    const rings = cuts.filter(({ targets }) => classifyCut(targets, nodes) === "ring");
    expect(new Set(rings.flatMap(({ targets }) => targets)).size).toBe(20);
  });

  it("gives every node a new value during each partition, and after the last", () => {
    const broadcasts = operations.filter(({ f }) => f === "broadcast");
    const afterHeal = { from: cuts.at(-1)?.to ?? 0, to: Number.POSITIVE_INFINITY };
    for (const { from, to } of [...cuts, afterHeal]) {
      const during = broadcasts.filter(({ at }) => from < at && at < to);
      expect(during.map(({ thread }) => nodes[thread])).toEqual(nodes);
    }
    expect(new Set(broadcasts.map(({ value }) => value)).size).toBe(broadcasts.length);
  });
});

it("only the contention tests of 3b and 3c, and the official tests of 3d and 3e, have jitter", () => {
  const runs = PARTS.flatMap((part) => planRuns(part).map((run) => ({ ...run, id: part.id })));
  const withJitter = runs.filter(({ args }) => args.includes("--jitter"));
  expect(withJitter.map(({ id, name }) => `${id} ${name}`)).toEqual([
    "3b contention",
    "3c contention",
    "3d official",
    "3e official",
  ]);
});
