/**
 * The work of running, judging and explaining a test must be proportional to its length. A repeated search of
 * the whole run is the usual mistake, so these tests count the array elements that searches visit.
 */
import { gCounter, kafka, linKvWorkload, type Node, RpcError } from "@gossip-glomers/protocol";
import { expect, onTestFinished, test } from "vitest";
import { parseTestArguments } from "../src/options/command-line.ts";
import { inVirtualTime } from "../src/run/environment.ts";
import { runAndJudge } from "../src/run/run-and-judge.ts";

const SEARCH_METHODS = ["every", "filter", "find", "findLast", "findLastIndex", "reduce", "some"] as const;

/** Counts the calls of the callbacks that these methods receive, until the test ends. */
function countSearchSteps(): { steps: number } {
  const counter = { steps: 0 };
  for (const name of SEARCH_METHODS) {
    const original = Array.prototype[name];
    function search(this: unknown[], callback: (...args: unknown[]) => unknown, ...rest: unknown[]): unknown {
      const counted = (...args: unknown[]) => {
        counter.steps++;
        return callback(...args);
      };
      return Reflect.apply(original, this, [counted, ...rest]);
    }
    Reflect.set(Array.prototype, name, search);
    onTestFinished(() => void Reflect.set(Array.prototype, name, original));
  }
  return counter;
}

function countInMemory(node: Node, { dropsEvery = Number.POSITIVE_INFINITY } = {}): void {
  let value = 0;
  let readCount = 0;
  node.serve(gCounter, {
    add({ delta }) {
      value += delta;
    },
    read: () => (++readCount % dropsEvery === 0 ? new Promise<never>(() => {}) : { value }),
  });
}

/** Reads the stored total, and then writes it without a compare-and-set. */
function countInService(node: Node, { excess = 0 } = {}): void {
  const read = async () =>
    Number((await node.rpc("lin-kv", linKvWorkload.read, { key: 0 }).catch(() => null))?.value ?? 0);
  node.serve(gCounter, {
    async add({ delta }) {
      await node.rpc("lin-kv", linKvWorkload.write, { key: 0, value: (await read()) + delta + excess });
    },
    read: async () => ({ value: await read() }),
  });
}

function abortEveryCas(node: Node): void {
  const values = new Map<unknown, number>();
  node.serve(linKvWorkload, {
    read: ({ key }) => ({ value: values.get(key) ?? null }),
    write({ key, value }) {
      values.set(key, Number(value));
    },
    cas: () => new Promise<never>((_, reject) => node.after(100, () => reject(RpcError.abort("busy")))),
  });
}

/** Stores each write and then reports a failure. Clients cannot notice, because no other request finds a key. */
function abortStoredWrites(node: Node): void {
  function denyKey(): never {
    throw RpcError.keyDoesNotExist("no such key");
  }
  node.serve(linKvWorkload, {
    read: denyKey,
    cas: denyKey,
    async write({ key, value }) {
      await node.rpc("lin-kv", linKvWorkload.write, { key, value });
      throw RpcError.abort("busy");
    },
  });
}

function keepOneLog(node: Node): void {
  const log: [number, number][] = [];
  let committed: { [key: string]: number } = {};
  node.serve(kafka, {
    send: ({ msg }) => ({ offset: log.push([log.length, Number(msg)]) - 1 }),
    poll: ({ offsets }) => ({
      msgs: Object.fromEntries(Object.entries(offsets).map(([key, offset]) => [key, log.slice(offset)])),
    }),
    commit_offsets({ offsets }) {
      committed = { ...committed, ...offsets };
    },
    list_committed_offsets: () => ({ offsets: committed }),
  });
}

test.for<[string, string, (node: Node) => void]>([
  ["a counter on one node", "-w g-counter --node-count 1", countInMemory],
  [
    "a node that drops requests",
    "-w g-counter --node-count 1 --concurrency 100",
    (node) => countInMemory(node, { dropsEvery: 4 }),
  ],
  [
    "handlers that overwrite each other",
    "-w g-counter --node-count 1 --concurrency 10 --latency 50",
    countInService,
  ],
  [
    "a node that stores too much",
    "-w g-counter --node-count 1",
    (node) => countInService(node, { excess: 5 }),
  ],
  ["a request type that never succeeds", "-w lin-kv --node-count 1 --concurrency 10", abortEveryCas],
  ["failed writes that were stored", "-w lin-kv --node-count 1 --concurrency 10", abortStoredWrites],
  [
    "one long log",
    "-w kafka --node-count 1 --key-count 1 --max-writes-per-key 10000 --assign-share 0.3",
    keepOneLog,
  ],
])("the work on %s grows no faster than the run", async ([, flags, server]) => {
  const counter = countSearchSteps();
  async function measure(seconds: number): Promise<number> {
    const before = counter.steps;
    const options = parseTestArguments(`${flags} --rate 50 --time-limit ${seconds} --module any`.split(" "));
    const environment = inVirtualTime((node) => server(node));
    const outcome = await runAndJudge({ options, seed: 1, environment, mayShareState: true });
    // Reading the findings computes them.
    expect(outcome).toMatchObject({ kind: "judged", judged: { findings: expect.any(Array) } });
    return counter.steps - before;
  }
  const short = await measure(10);
  const long = await measure(50);
  expect(long / short).toBeLessThan(7);
});
