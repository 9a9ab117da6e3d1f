/** The final phase fails a store that loses an acknowledged write, and passes the usual ways to order writes. */
import {
  type Json,
  message,
  type Node,
  type TxnReadRegister,
  type TxnWrite,
  txnRwRegister,
} from "@gossip-glomers/protocol";
import { describe, expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, type RunResult, runAndJudge } from "../src/index.ts";
import type { Body, Server } from "./altered-nodes.ts";

const OPTIONS =
  "-w txn-rw-register --module any --consistency-models read-committed --time-limit 4 --recovery 2";
const RANDOM_LOAD = "--rate 50";

type Write = {
  readonly key: Json;
  readonly value: Json;
  readonly writer: string;
  /** The Lamport timestamp. */
  readonly counter: number;
  readonly wallMs: number;
};

/** Whether `write` replaces `current` on the node `id`. */
type Rule = (write: Write, current: Write, id: string) => boolean;

const replicate = message<{ writes: readonly Write[] }, Body>("replicate");

const byLamportClock: Rule = (a, b) =>
  a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
const byWallClock: Rule = (a, b, id) =>
  Math.floor(a.wallMs) === Math.floor(b.wallMs) ? byLamportClock(a, b, id) : a.wallMs > b.wallMs;
const byArrival: Rule = () => true;
/** Wrong, because "10" sorts before "9". */
const byText: Rule = (a, b) => `${a.counter},${a.writer}` > `${b.counter},${b.writer}`;

/** Sends each transaction's writes to the peers until they acknowledge them. */
function createStore(replaces: Rule, firstCounter = 0): Server {
  return (node: Node) => {
    const registers = new Map<Json, Write>();
    let counter = firstCounter;
    function apply(writes: readonly Write[]): void {
      for (const write of writes) {
        counter = Math.max(counter, write.counter);
        const current = registers.get(write.key);
        if (current === undefined || replaces(write, current, node.id)) registers.set(write.key, write);
      }
    }
    node.on(replicate, ({ writes }) => {
      apply(writes);
      return {};
    });
    node.serve(txnRwRegister, {
      txn({ txn }) {
        const stamp = { writer: node.id, counter: counter + 1, wallMs: node.runtime.wallTime() };
        const buffer = new Map<Json, Write>();
        const steps = txn.map((step): TxnReadRegister | TxnWrite => {
          const [f, key, value] = step;
          if (f === "r") return [f, key, (buffer.get(key) ?? registers.get(key))?.value ?? null];
          buffer.set(key, { key, value, ...stamp });
          return step;
        });
        const writes = [...buffer.values()];
        apply(writes);
        if (writes.length > 0) {
          for (const peer of node.peers) node.sendUntilAcknowledged(peer, replicate, { writes });
        }
        return { txn: steps };
      },
    });
  };
}

async function run(args: string, server: Server, ...script: readonly string[]): Promise<RunResult> {
  const argv = [...`${OPTIONS} ${args}`.split(" "), ...script.flatMap((line) => ["--at", line])];
  const outcome = await runAndJudge({
    options: parseTestArguments(argv),
    seed: 1,
    environment: inVirtualTime(server),
  });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}

function expectLostWrite({ valid, findings }: RunResult, params: object): void {
  expect(valid).toBe(false);
  expect(findings[0]?.story.phrases.headline).toMatchObject({ id: "final-write-lost", params });
  expect(findings.map(({ kind }) => kind)).not.toContain("vanished-write");
}

const TWO_WRITES = ["1s n0 txn [[:w 7 1]]", "2s n0 txn [[:w 7 2]]"];

describe("a node that ends with an older write of its own", () => {
  /** The second write gets the timestamp 10. */
  const comparesText = createStore(byText, 8);

  test.each([1, 2])("fails in a cluster of %i", async (count) => {
    const result = await run(`--node-count ${count}`, comparesText, ...TWO_WRITES);
    expectLostWrite(result, { node: "n0", writer: "n0", key: "7", value: "2", olderValue: "1" });
  });

  test.each(["0.2-0.5s clock n0 +5s", "2.5-3s clock n0 -5s", "1.2-1.5s pause n0"])(
    "fails although the run has the fault %s, which cannot reorder the writes",
    async (fault) => {
      expectLostWrite(await run("--node-count 1", comparesText, ...TWO_WRITES, fault), { value: "2" });
    },
  );

  test.each(["1.5-3s clock n0 -5s", "0.5-1.5s clock n0 +60s"])(
    "only gets a warning after %s",
    async (fault) => {
      const { valid, findings } = await run("--node-count 1", createStore(byWallClock), ...TWO_WRITES, fault);
      expect(valid).toBe(true);
      expect(findings.map(({ kind }) => kind)).toEqual(["vanished-write"]);
    },
  );

  test("fails if it drops the second of two writes in one millisecond", async () => {
    const server = createStore((a, b) => Math.floor(a.wallMs) > Math.floor(b.wallMs));
    const result = await run("--node-count 1", server, "1s n0 txn [[:w 7 1]]", "1.0002s n0 txn [[:w 7 2]]");
    expectLostWrite(result, { value: "2" });
  });

  test("passes if only the virtual clock, which stood still, gave both writes the same time", async () => {
    const server = createStore((a, b) => a.wallMs > b.wallMs);
    const result = await run("--node-count 1", server, "1s n0 txn [[:w 7 1]]", "1s n0 txn [[:w 7 2]]");
    expect(result.valid).toBe(true);
  });
});

describe("an overwrite of a key from the main phase", () => {
  test("must replace the value on its own node", async () => {
    const result = await run("--node-count 2", createStore(byText, 8), "1s n1 txn [[:w 7 1]]");
    expectLostWrite(result, { writer: "n0", key: "7", olderValue: "1" });
  });

  test("must replace the value on the other node, although replicas may diverge", async () => {
    const server = createStore((a, b, id) => a.writer === id || byText(a, b, id), 8);
    expectLostWrite(await run("--node-count 2", server, ...TWO_WRITES), { node: "n1", writer: "n0" });
  });

  test("may lose to a write that its node had not yet received", async () => {
    const burst = [2, 3, 4, 5, 6, 7, 8, 9].map((value) => `2s n1 txn [[:w 7 ${value}]]`);
    const script = ["1s n0 txn [[:w 7 1]]", ...burst, "1.5-2.1s delay n1->n0 9s"];
    const server = createStore(byLamportClock);
    expect((await run("--node-count 2", server, ...script)).valid).toBe(true);
  });
});

test.each<[string, Rule]>([
  ["a Lamport clock", byLamportClock],
  ["the wall clock", byWallClock],
  ["their arrival", byArrival],
])("nodes that order writes by %s pass, even with a partition", async (_, rule) => {
  const result = await run(`--node-count 2 ${RANDOM_LOAD} --latency 10`, createStore(rule), "1-3.5s cut n0");
  expect(result.valid).toBe(true);
});
