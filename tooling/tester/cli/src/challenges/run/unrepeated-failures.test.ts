import { expect, it } from "vitest";
import { getPart } from "../results.fixture.ts";
import { describeShortfall, warnOfUnrepeatedFailures } from "./unrepeated-failures.ts";

const silence = {
  kind: "unresponsive",
  headline: "n1 stopped answering.",
  run: "smoke",
  cause: "load",
  save: () => "store/1",
} as const;

it("a failure that does not recur gets a warning that names its cause and its run", () => {
  expect(warnOfUnrepeatedFailures([silence], null)).toMatchObject([
    {
      kind: "unrepeated-failure",
      severity: "warning",
      headline: "The first extra test had a failure that did not recur in a repeat.",
      cause:
        "The failure: n1 stopped answering. Either the busy machine delayed the nodes, or the node has an intermittent bug. The run is in store/1",
    },
  ]);
});

it("a repeat that fails in another way does not erase the first failure", () => {
  expect(warnOfUnrepeatedFailures([silence], { kind: "exited", headline: "n0 crashed." })).toMatchObject([
    {
      headline: "An earlier attempt failed too, in the first extra test.",
      cause: "The failure: n1 stopped answering. The run is in store/1",
    },
  ]);
});

it("a failure that recurs is reported once", () => {
  expect(warnOfUnrepeatedFailures([silence], silence)).toEqual([]);
  expect(warnOfUnrepeatedFailures([{ ...silence, cause: "overlap" }, silence], null)).toHaveLength(1);
});

it("a missed limit is a failure too", () => {
  const metrics = [
    ["msgs/op", 1],
    ["median latency", 1],
    ["max latency", 700],
  ] as const;
  const { headline } = describeShortfall(getPart("3d"), {
    run: "official",
    status: "valid",
    problem: null,
    metrics,
  });
  expect(headline).toContain("max latency 700 ms (must be below 600 ms)");
});
