import { type ExactRecord, keyword } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { summarize } from "../run-builder.ts";
import { TxnRunBuilder } from "./txn-run-builder.ts";

const GRUDGE = new Map([
  ["n0", new Set(["n1"])],
  ["n1", new Set(["n0"])],
]);

/** Longer than any timer is expected to be. */
const LONG_WAIT_MS = 13_000;

const LOST_COPY = { type: "copy", key: 70, value: 5 };

/** A run in which n0 has replicated enough writes for the diagnostics to infer which field carries them. */
function startRun({ acknowledges = false } = {}): TxnRunBuilder {
  const run = new TxnRunBuilder();
  for (let value = 1; value <= 11; value++) {
    run.execute("n0", ["w", 60, value]);
    run.send("n0", "n1", { type: "copy", key: 60, value, msg_id: value });
    if (acknowledges) run.send("n1", "n0", { type: "copy_ok", in_reply_to: value });
    run.execute("n1", ["r", 60, value]);
  }
  return run;
}

/** During a partition n0 confirms 5 in key 70, and its message to n1 is lost. No client reads that key. */
function loseWrite(run: TxnRunBuilder, duringPartition = (): unknown => run.wait(1_000)): TxnRunBuilder {
  run.nemesis("start-partition", [keyword("isolated"), GRUDGE]);
  run.execute("n0", ["w", 70, 5]);
  run.lose("n0", "n1", LOST_COPY);
  duringPartition();
  run.nemesis("stop-partition", keyword("network-healed"));
  return run;
}

/** Ends the run with a read that n1 serves from its own replica. */
function diagnoseAfter(run: TxnRunBuilder, delayMs: number) {
  run.wait(delayMs).execute("n1", ["r", 60, 11]);
  return run.diagnoseUnder("read-committed");
}

test("a confirmed write that is lost and never resent gets a warning, although no read shows it", () => {
  const findings = diagnoseAfter(loseWrite(startRun()), LONG_WAIT_MS);
  expect(summarize(findings)).toEqual([
    "warning diverged-replicas: Replicas diverge: n1 never received 5 in key 70, which n0 had confirmed. " +
      "n0 sent 5 to n1, but the message was lost. " +
      "It was not resent in 13.0 s without a fault, and no newer write to key 70 reached both nodes. " +
      "Resend writes until they are acknowledged.",
  ]);
  expect(findings[0]?.node).toBe("n0");
  const roles = findings[0]?.story.steps.map(({ role }) => role);
  expect(roles).toEqual(["cut", "request", "answer", "lost", "healed"]);
});

test("a key that both sides wrote during the partition gets a warning", () => {
  const run = startRun();
  loseWrite(run, () => {
    run.execute("n1", ["w", 70, 6]);
    run.lose("n1", "n0", { type: "copy", key: 70, value: 6 });
  });
  expect(diagnoseAfter(run, LONG_WAIT_MS)).toHaveLength(1);
});

test("an older write that both nodes have does not hide the lost one", () => {
  const run = startRun();
  run.execute("n0", ["w", 70, 4]);
  run.send("n0", "n1", { type: "copy", key: 70, value: 4 });
  expect(diagnoseAfter(loseWrite(run), LONG_WAIT_MS)).toHaveLength(1);
});

test("an acknowledgement that lists keys is not taken for a repair", () => {
  const run = loseWrite(startRun());
  const keys = [1, 2, 3, 4, 5, 6, 7, 8, 70];
  run.send("n1", "n0", { type: "stats", keys });
  run.send("n0", "n1", { type: "stats_ok", keys });
  expect(diagnoseAfter(run, LONG_WAIT_MS)).toHaveLength(1);
});

test("an intermediate read does not hide the lost write", () => {
  const run = startRun();
  run.execute("n0", ["w", 61, 1], ["w", 61, 2]);
  run.send("n0", "n1", { type: "copy", key: 61, value: 1 });
  run.execute("n1", ["r", 61, 1]);
  run.send("n0", "n1", { type: "copy", key: 61, value: 2 });
  loseWrite(run).wait(LONG_WAIT_MS).execute("n1", ["r", 60, 11]);
  expect(run.diagnoseUnder("read-uncommitted").map(({ kind }) => kind)).toEqual(["G1b", "diverged-replicas"]);
});

test("the results of reads in a replicated transaction do not count as retries", () => {
  const run = new TxnRunBuilder();
  for (let value = 1; value <= 11; value++) {
    run.execute("n0", ["w", 60, value]);
    run.send("n0", "n1", { type: "copy", txn: [["w", 60, value]] });
    run.execute("n1", ["r", 60, value]);
  }
  run.nemesis("start-partition", [keyword("isolated"), GRUDGE]);
  run.execute("n0", ["w", 70, 5]);
  run.lose("n0", "n1", { type: "copy", txn: [["w", 70, 5]] });
  run.wait(20_000).nemesis("stop-partition", keyword("network-healed"));
  run.execute("n0", ["r", 60, 11]);
  run.send("n0", "n1", { type: "copy", txn: [["r", 60, 11]] });
  expect(diagnoseAfter(run, 3_000)).toHaveLength(1);
});

describe("a correct design gets no warning:", () => {
  test.each<[string, ExactRecord]>([
    ["the write is resent", LOST_COPY],
    ["it is resent in another form", { type: "repair", rows: ["70=5@n0"] }],
    ["a snapshot is encoded as a string", { type: "state", data: "QUJD".repeat(20) }],
    ["a snapshot is encoded as bytes", { type: "state", data: Array.from({ length: 20 }, () => 200) }],
  ])("%s", (_, body) => {
    const run = loseWrite(startRun());
    run.wait(100).send("n0", "n1", body);
    expect(diagnoseAfter(run, LONG_WAIT_MS)).toEqual([]);
  });

  test("only a newer write to the key is resent", () => {
    const run = startRun();
    loseWrite(run, () => run.execute("n1", ["w", 70, 6]));
    run.wait(100).send("n1", "n0", { type: "copy", key: 70, value: 6 });
    expect(diagnoseAfter(run, LONG_WAIT_MS)).toEqual([]);
  });

  test("a client has just overwritten the key", () => {
    const run = loseWrite(startRun());
    run.wait(LONG_WAIT_MS).execute("n1", ["w", 70, 6]);
    expect(diagnoseAfter(run, 1)).toEqual([]);
  });

  test("the write was never meant for the peer", () => {
    const run = startRun();
    run.nemesis("start-partition", [keyword("isolated"), GRUDGE]);
    run.execute("n0", ["w", 70, 5]);
    run.lose("n0", "n1", { type: "heartbeat" });
    run.nemesis("stop-partition", keyword("network-healed"));
    expect(diagnoseAfter(run, LONG_WAIT_MS)).toEqual([]);
  });

  test("the peer asks another node before it answers a read", () => {
    const run = loseWrite(startRun());
    for (let msgId = 1; msgId <= 6; msgId++) {
      const read = run.wait(2_000).begin("n1", ["r", 60, 11]);
      run.send("n1", "n0", { type: "get", key: 60, msg_id: msgId });
      run.send("n0", "n1", { type: "get_ok", value: 11, in_reply_to: msgId });
      run.commit(read, ["r", 60, 11]);
    }
    // One call times out, and the peer answers from what it has.
    const read = run.begin("n1", ["r", 60, 11]);
    run.sendInFlight("n1", "n0", { type: "get", key: 60, msg_id: 7 });
    run.wait(50).commit(read, ["r", 60, 11]);
    expect(run.diagnoseUnder("read-committed")).toEqual([]);
  });

  test("the peer is still receiving other lost writes", () => {
    const run = startRun();
    loseWrite(run, () => run.execute("n0", ["w", 71, 1]));
    run.wait(LONG_WAIT_MS).send("n0", "n1", { type: "copy", key: 71, value: 1 });
    expect(diagnoseAfter(run, 1_000)).toEqual([]);
  });
});

describe("the time after the heal:", () => {
  function createLongPartition(options: { acknowledges: boolean }): TxnRunBuilder {
    const run = startRun(options);
    return loseWrite(run, () => run.wait(15_000));
  }

  function createBackoff(): TxnRunBuilder {
    const run = startRun();
    return loseWrite(run, () => {
      for (const delayMs of [1_000, 2_000]) run.wait(delayMs).lose("n0", "n1", LOST_COPY);
      run.wait(5_000);
    });
  }

  function createSlowDigest(): TxnRunBuilder {
    const run = startRun();
    run.wait(6_000).send("n1", "n0", { type: "digest", hash: "abc" });
    return loseWrite(run);
  }

  test.each<[string, number, () => TxnRunBuilder]>([
    ["nodes whose periodic sync may not have begun", 11, () => loseWrite(startRun())],
    [
      "nodes whose retry timer may not have fired",
      11,
      () => loseWrite(startRun({ acknowledges: true }).wait(20_000)),
    ],
    ["nodes that only send each write once", 2, () => createLongPartition({ acknowledges: false })],
    ["nodes that acknowledge writes", 5, () => createLongPartition({ acknowledges: true })],
    ["nodes that retried during a partition of 8 s", 8, createBackoff],
    ["nodes that sent a digest after 6 s", 12, createSlowDigest],
  ])("%s get %d s", (_, seconds, createRun) => {
    expect(diagnoseAfter(createRun(), seconds * 1_000 - 200)).toEqual([]);
    expect(diagnoseAfter(createRun(), seconds * 1_000 + 200)).toHaveLength(1);
  });
});
