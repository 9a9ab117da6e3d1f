import { describe, expect, it } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import { CHALLENGES } from "./challenges.ts";
import { listHardRuns } from "./hard-runs.ts";

const parse = (args: readonly string[]) => parseTestArguments([...args, "--bin", "any"]);

/** These options set only the odds: when requests come, and which keys and delays they meet. */
const FREE_OPTIONS = [
  "rate",
  "time-limit",
  "latency",
  "latency-dist",
  "key-count",
  "seq-kv",
  "nemesis",
  "script",
];

function listFixedSettings(args: readonly string[]): unknown {
  const { workload, nodes, options } = buildTraceHeader(parse(args), 0);
  return [workload, nodes, Object.entries(options).filter(([name]) => !FREE_OPTIONS.includes(name))];
}

describe.each(CHALLENGES)("the hard runs of $id", (challenge) => {
  const officialArgs = challenge.args.split(" ");
  const hardRuns = listHardRuns(challenge);

  it("keep the official nodes, clients, models and recovery time, and add no faults", () => {
    for (const { args } of hardRuns) expect(listFixedSettings(args)).toEqual(listFixedSettings(officialArgs));
  });

  it("have partitions if and only if the official run has", () => {
    const verbs = hardRuns.flatMap(({ args }) => parse(args).script?.faults ?? []).map(({ verb }) => verb);
    expect(verbs).toEqual(officialArgs.includes("--nemesis") ? ["cut", "cut"] : []);
  });
});
