/**
 * Checks that correct nodes get no findings. The other solution tests check only the verdict. Here, a sweep
 * must report nothing under the faults that the solution promises to survive.
 */

import { server as broadcast } from "@gossip-glomers/broadcast";
import {
  createBuiltInTest,
  findFailureCause,
  listNotableWarnings,
  OPT_IN_FAULTS,
  runTest,
  SWEEP_FAULTS,
  Swarm,
  type SweepFault,
} from "@gossip-glomers/cli/testing/internals";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { server as echo } from "@gossip-glomers/echo";
import { buildTestCommand, parseTestArguments, type TestOptions } from "@gossip-glomers/engine";
import { server as gCounter } from "@gossip-glomers/g-counter";
import { server as kafka } from "@gossip-glomers/kafka";
import type { Node } from "@gossip-glomers/protocol";
import { server as txn } from "@gossip-glomers/txn";
import { server as uniqueIds } from "@gossip-glomers/unique-ids";
import { expect, test } from "vitest";

type Server = (node: Node) => void;

const SEEDS = [1, ...includeIfNightly(2, 3)];
const NETWORK_FAULTS = SWEEP_FAULTS.filter((fault) => !OPT_IN_FAULTS.includes(fault));
const WITH_KILLS: readonly SweepFault[] = [...NETWORK_FAULTS, "kill"];
const READ_COMMITTED = ["--consistency-models", "read-committed"];

async function listAccusations(
  server: Server,
  options: TestOptions,
  seed: number,
): Promise<readonly string[]> {
  const subject = { kind: "function", server } as const;
  const { outcome } = await runTest(createBuiltInTest(subject, options, seed));
  const cause = findFailureCause(outcome);
  return [...(cause === null ? [] : [cause]), ...listNotableWarnings(outcome).values()];
}

test.each([
  { name: "echo", server: echo, workload: "echo", faults: WITH_KILLS, testArguments: [] },
  { name: "unique-ids", server: uniqueIds, workload: "unique-ids", faults: WITH_KILLS, testArguments: [] },
  { name: "broadcast", server: broadcast, workload: "broadcast", faults: NETWORK_FAULTS, testArguments: [] },
  { name: "g-counter", server: gCounter, workload: "g-counter", faults: WITH_KILLS, testArguments: [] },
  { name: "kafka", server: kafka, workload: "kafka", faults: WITH_KILLS, testArguments: [] },
  {
    name: "txn",
    server: txn,
    workload: "txn-rw-register",
    faults: NETWORK_FAULTS,
    testArguments: READ_COMMITTED,
  },
])("$name is accused of nothing under the faults that it survives", async ({ name, server, ...range }) => {
  const swarm = new Swarm({
    ...range,
    subject: { kind: "module", file: "FILE", args: [] },
    nodeCounts: [2, 3, 5],
    latenciesMs: [0, 10, 100],
    distributions: ["constant", "exponential"],
    rates: [20],
    timeLimitSeconds: 10,
    recoverySeconds: 10,
    maxLoss: 0.2,
  });
  for (const seed of SEEDS) {
    const options = swarm.draw(seed);
    expect(await listAccusations(server, options, seed), buildTestCommand(options, seed)).toEqual([]);
  }
});

test("txn is accused of nothing if its links are delayed for longer than the run", async () => {
  const load = "-w txn-rw-register --module FILE --node-count 2 --time-limit 20 --rate 20".split(" ");
  const delays = ["--at", "0s delay n0->n1 60s", "--at", "0s delay n1->n0 60s"];
  expect(await listAccusations(txn, parseTestArguments([...load, ...READ_COMMITTED, ...delays]), 1)).toEqual(
    [],
  );
});
