import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { summarize } from "../run-builder.ts";
import { TxnRunBuilder } from "./txn-run-builder.ts";

const MODEL = "read-committed";

const GRUDGE = new Map([
  ["n0", new Set(["n1"])],
  ["n1", new Set(["n0"])],
]);

/** Both nodes have 11 in key 7. During a partition n0 writes 12, and its message to n1 is lost. */
function loseWriteInPartition({ partitionMs = 1_000, heals = true, retries = false } = {}): TxnRunBuilder {
  const run = new TxnRunBuilder();
  // The diagnostics need several examples to infer which field carries the value.
  for (let value = 1; value <= 11; value++) {
    run.execute("n0", ["w", 7, value]);
    run.send("n0", "n1", { type: "copy", key: 7, value });
    run.execute("n1", ["r", 7, value]);
  }
  run.nemesis("start-partition", [keyword("isolated"), GRUDGE]);
  run.execute("n0", ["w", 7, 12]);
  run.lose("n0", "n1", { type: "copy", key: 7, value: 12 });
  if (retries) run.wait(1).lose("n0", "n1", { type: "copy", key: 7, value: 12 });
  run.wait(partitionMs);
  if (heals) run.nemesis("stop-partition", keyword("network-healed"));
  return run;
}

function readOnBothNodes(run: TxnRunBuilder, delayMs: number): TxnRunBuilder {
  run.wait(delayMs).execute("n0", ["r", 7, 12]);
  run.execute("n1", ["r", 7, 11]);
  return run;
}

test("replicas that differ long after a partition get a warning that shows the lost write", () => {
  const findings = readOnBothNodes(loseWriteInPartition(), 6_000).diagnoseUnder(MODEL);
  expect(summarize(findings)).toEqual([
    "warning diverged-replicas: Replicas diverge: n0 showed 12 in key 7, but n1 still showed 11. " +
      "n1's read followed 6.0 s without a fault, in which those writes could have spread. " +
      "n0 told n1 of 12 once, while the network was cut, and never again. Resend writes until they are acknowledged.",
  ]);
  const roles = findings[0]?.story.steps.map(({ role }) => role);
  expect(roles).toEqual(expect.arrayContaining(["lost", "healed"]));
});

test("nodes that each keep the write that arrived last get a warning", () => {
  const run = new TxnRunBuilder();
  run.execute("n0", ["w", 7, 11]);
  run.execute("n1", ["w", 7, 12]);
  run.send("n0", "n1", { type: "copy", key: 7, value: 11 });
  run.send("n1", "n0", { type: "copy", key: 7, value: 12 });
  const [finding] = readOnBothNodes(run, 6_000).diagnoseUnder(MODEL);
  expect(finding?.kind).toBe("diverged-replicas");
  expect(finding?.story.because).toContain("all must pick the same winner");
});

test("there is no warning soon after the partition", () => {
  expect(readOnBothNodes(loseWriteInPartition(), 4_000).diagnoseUnder(MODEL)).toEqual([]);
});

test("there is no warning during the partition", () => {
  expect(readOnBothNodes(loseWriteInPartition({ heals: false }), 60_000).diagnoseUnder(MODEL)).toEqual([]);
});

test("a node that backs off gets as much time as the partition lasted", () => {
  const diagnoseAfter = (delayMs: number) =>
    readOnBothNodes(loseWriteInPartition({ partitionMs: 20_000, retries: true }), delayMs).diagnoseUnder(
      MODEL,
    );
  expect(diagnoseAfter(19_000)).toEqual([]);
  expect(diagnoseAfter(21_000)).toHaveLength(1);
});

test("there is no warning for a node that later returns the other value", () => {
  const run = readOnBothNodes(loseWriteInPartition(), 6_000);
  run.execute("n1", ["r", 7, 12]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("there is no warning for a node that later receives the other value", () => {
  const run = readOnBothNodes(loseWriteInPartition(), 6_000);
  run.wait(1_000).send("n0", "n1", { type: "copy", key: 7, value: 12 });
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("there is no warning unless reads on two nodes differ", () => {
  const run = loseWriteInPartition();
  run.wait(6_000).execute("n1", ["r", 7, 11]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test.each([
  ["needs only the read of the older value to be late", false, 1],
  ["needs both reads to be late if a crash may have erased the newer value", true, 0],
])("the warning %s", (_, hasCrash, findingCount) => {
  const run = loseWriteInPartition();
  run.execute("n0", ["r", 7, 12]);
  if (hasCrash) {
    run.nemesis("kill", new Map([["n0", keyword("killed")]]));
    run.nemesis("start", new Map([["n0", keyword("started")]]));
  }
  run.wait(6_000).execute("n1", ["r", 7, 11]);
  expect(run.diagnoseUnder(MODEL)).toHaveLength(findingCount);
});
