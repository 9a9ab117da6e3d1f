import {
  buildTraceHeader,
  parseTestArguments,
  toTestArguments,
  withDefaultLatency,
} from "@gossip-glomers/engine/data";
import { expect, test } from "vitest";
import { matchParts, withDefaultPreemption, withVirtualTimeDefaults } from "./match-challenges.ts";

const OFFICIAL = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --bin node";

const parseHeader = (line: string) => buildTraceHeader(parseTestArguments(line.split(" ")), 1);

test.each([
  ["", ["3d", "3e"]],
  [" --maelstrom-compat --key-count 3", ["3d", "3e"]],
  [" --loss 0.1", []],
])("the official options of 3d and 3e%s match %j", (extraOptions, ids) => {
  expect(matchParts(parseHeader(OFFICIAL + extraOptions)).map(({ id }) => id)).toEqual(ids);
});

test("a run that does not record its options is not an official one", () => {
  expect(matchParts({ ...parseHeader(OFFICIAL), options: {} })).toEqual([]);
});

test("a run that was stored before an option existed is still an official one", () => {
  const header = parseHeader(OFFICIAL);
  const { reorder: _, ...options } = header.options;
  expect(matchParts({ ...header, options }).map(({ id }) => id)).toEqual(["3d", "3e"]);
});

test.each([
  ["", true, ["3d", "3e"]],
  [" --no-jitter", false, []],
  [" --loss 0.1", null, []],
])("latencies in virtual time meet limits only under jitter: 3d%s", (extraOptions, jitter, ids) => {
  const line = OFFICIAL.replace("--bin", "--module") + extraOptions;
  const options = withVirtualTimeDefaults(parseTestArguments(line.split(" ")));
  expect(options.jitter).toBe(jitter);
  expect(parseTestArguments(toTestArguments(options)).jitter).toBe(jitter);
  expect(matchParts(buildTraceHeader(options, 1)).map(({ id }) => id)).toEqual(ids);
});

const OFFICIAL_3B = "-w broadcast --node-count 5 --time-limit 20 --rate 10 --bin node";

test.each([
  [`${OFFICIAL} --preempt 0`, ["3d", "3e"]],
  [`${OFFICIAL} --preempt 20`, []],
  [`${OFFICIAL_3B} --preempt 20`, ["3b"]],
])("a preempted run is never held against limits: %s matches %j", (line, ids) => {
  expect(matchParts(parseHeader(line)).map(({ id }) => id)).toEqual(ids);
});

test.each([
  [OFFICIAL, 0],
  ["-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --bin node", 0],
  [OFFICIAL_3B, 20],
  [`${OFFICIAL} --loss 0.1`, 20],
  [`${OFFICIAL} --preempt 5`, 5],
])("a Go program is preempted by default unless limits apply: %s gets %d ms", (line, preemptMs) => {
  expect(withDefaultPreemption(parseTestArguments(line.split(" "))).preemptMs).toBe(preemptMs);
});

test("the header of a run without preemption does not mention it", () => {
  expect(parseHeader(OFFICIAL).options).not.toHaveProperty("preempt");
});

test("in the official test of 5b, a node in virtual time can read every message from lin-kv before a poll times out", () => {
  const line = "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --module node";
  const options = withDefaultLatency(parseTestArguments(line.split(" ")));
  const sends = (options.rate * options.timeLimitSeconds) / 2;
  expect(options.latencyMs).toBeGreaterThan(0);
  expect(sends * 2 * options.latencyMs).toBeLessThan(5_000);
  expect(matchParts(buildTraceHeader(options, 1)).map(({ id }) => id)).toEqual(["5b", "5c"]);
});
