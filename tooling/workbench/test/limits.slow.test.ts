/** A valid run with the options of an official challenge that misses its limits. */
import { expect, it, onTestFinished } from "vitest";
import { createTempDirectory, fixture, glomers } from "./glomers.ts";

it("the report ends with the missed limits, the measured values and the reasons", async () => {
  const { path, remove } = createTempDirectory();
  onTestFinished(remove);
  const options = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --seed 1";
  const module = fixture("flooding-broadcast.mjs");
  const { code, out } = await glomers(path, "test", ...options.split(" "), "--module", module);
  expect(code).toBe(0);
  const [lastParagraph = ""] = out.trimEnd().split("\n\n").slice(-1);
  expect(lastParagraph).toMatch(/^3d: not met\. Median latency \d+ ms; the limit is 400 ms\./);
  expect(lastParagraph).toMatch(/^3e: not met\. 27\.\d+ messages per operation; the limit is 20\.$/m);
  expect(lastParagraph).toMatch(
    /^On average, each value cost 56 broadcast messages\. One request per value/m,
  );
  expect(lastParagraph).toMatch(
    /^Value \d+ took \d+ ms to reach all nodes: n\d+ received it after \d hops\. Messages went only/m,
  );
});
