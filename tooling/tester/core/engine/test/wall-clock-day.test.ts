import { echo, uniqueIds } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge, type Server } from "../src/index.ts";

const TEST = "--module any --node-count 1 --time-limit 1 --start-date 2029-03-04";

function run(server: Server, workload = "unique-ids") {
  return runAndJudge({
    options: parseTestArguments(["-w", workload, ...TEST.split(" ")]),
    seed: 1,
    environment: inVirtualTime(server),
  });
}

test.each([
  ["wallTime", "2029-03-04"],
  ["now", undefined],
] as const)("a run has its date only if a node has read the wall clock: %s", async (clock, wallClockDay) => {
  const outcome = await run((node) =>
    node.serve(uniqueIds, { generate: () => ({ id: node.runtime[clock]() }) }),
  );
  expect(outcome).toMatchObject({ judged: { wallClockDay } });
});

test("a node that crashes before it has sent the time has no date", async () => {
  const outcome = await run((node) => {
    throw new RangeError(`started at ${node.runtime.wallTime()}`);
  });
  expect(outcome).toMatchObject({ kind: "crashed", wallClockDay: undefined });
});

test.each([
  [true, "2029-03-04"],
  [false, undefined],
])("a wrong result has its date only if the time may be in a message: %s", async (isSent, wallClockDay) => {
  const server: Server = (node) =>
    node.serve(echo, {
      echo() {
        const time = node.runtime.wallTime();
        return { echo: isSent ? time : "wrong" };
      },
    });
  expect(await run(server, "echo")).toMatchObject({ judged: { status: "invalid", wallClockDay } });
});
