/** Tests a valid run that uses an official challenge's options but exceeds the challenge's limits. */

import type { MetricName } from "@gossip-glomers/challenges";
import { phrase } from "@gossip-glomers/diagnostics";
import { describeMissedLimits } from "@gossip-glomers/report/terminal";
import { expect, it, onTestFinished } from "vitest";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { createTempDirectory, fixture, glomers } from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_WORD, toPattern } from "../utils/wording.ts";

function describeMiss(id: string, measure: MetricName): string {
  const missed = getPart(id).limit?.filter((limit) => limit.measure === measure) ?? [];
  const [sentence = "no such limit"] = describeMissedLimits({ missed }, new Map([[measure, ANY_NUMBER]]));
  return sentence;
}

it("the report ends with the missed limits, the measured values and the reasons", async () => {
  const { path, remove } = createTempDirectory();
  onTestFinished(remove);
  const options = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --seed 1";
  const module = fixture("flooding-broadcast.mjs");
  const { code, out } = await glomers(path, "test", ...options.split(" "), "--module", module);
  expect(code).toBe(0);
  const [lastParagraph = ""] = out.trimEnd().split("\n\n").slice(-1);
  expect(lastParagraph).toMatch(toPattern("3d:", describeMiss("3d", "median latency")));
  expect(toPattern("3e:", describeMiss("3e", "msgs/op")).exec(lastParagraph)?.[1]).toMatch(/^27\.\d+$/);
  const hops = phrase("delay-hops", { node: ANY_WORD, count: ANY_NUMBER });
  const reasons = toPattern(
    phrase("messages-per-value", { costs: [{ type: "broadcast", perValue: 56 }] }),
    phrase("advice-one-request-per-node"),
    phrase("propagation", { value: ANY_NUMBER, duration: ANY_NUMBER * 1e6, delays: [hops] }),
    phrase("followed-topology"),
  );
  expect(lastParagraph).toMatch(reasons);
});
