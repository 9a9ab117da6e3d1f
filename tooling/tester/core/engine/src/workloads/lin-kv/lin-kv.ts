/**
 * The workload `lin-kv` (MAELSTROM.md 10.6): a linearizable key-value store. An operation's value is
 * `[key value]`, or `[key [from to]]` for a cas.
 */
import { readErrorName } from "@gossip-glomers/checkers";
import { linKvWorkload } from "@gossip-glomers/protocol";
import {
  type Generator,
  type GeneratorOptions,
  independentKeys,
  milliseconds,
  mix,
  processLimit,
  repeat,
  reserve,
  type Workload,
} from "@gossip-glomers/simulator/workloads";
import type { Operation } from "@gossip-glomers/trace";
import type { WorkloadOptions } from "../workload-options.ts";
import { generateOwnKeys } from "./own-keys.ts";
import { asPair, createRead } from "./values.ts";

/** Limits the concurrency per key, because the cost of checking a key grows exponentially with it. */
const MAX_PROCESSES_PER_KEY = 20;
/** Values are 0 … 4, few enough for a cas to succeed now and then. */
const VALUE_COUNT = 5;

/** As in Maelstrom, a client waits for this many mean latencies, and for at least `MIN_TIMEOUT_MS`. */
const TIMEOUT_IN_LATENCIES = 10;
const MIN_TIMEOUT_MS = 1000;

export function createLinKvWorkload({
  latencyMs,
  ownKeys,
}: Pick<WorkloadOptions, "latencyMs" | "ownKeys">): Workload {
  return {
    name: "lin-kv",
    reusableClients: true,
    errors: { kind: "standard", idempotent: new Set(["read"]) },
    callTimeout: milliseconds(Math.max(TIMEOUT_IN_LATENCIES * latencyMs, MIN_TIMEOUT_MS)),
    client: (connection) => ({
      async invoke({ f, value }) {
        const [key, argument] = asPair(value);
        switch (f) {
          case "read": {
            const { reply } = await connection.call(linKvWorkload.read, { key });
            return { type: "ok", value: [key, reply.value] };
          }
          case "write":
            await connection.call(linKvWorkload.write, { key, value: argument });
            return { type: "ok" };
          default: {
            const [from, to] = asPair(argument);
            await connection.call(linKvWorkload.cas, { key, from, to });
            return { type: "ok" };
          }
        }
      },
    }),
    generator: ownKeys === true ? generateOwnKeys : generatePerKey,
  };
}

/**
 * Whether a correct store could return this error. A correct store rejects most cas operations, or even all
 * of them in an unlucky run. It never rejects a write.
 */
export function isLinKvRefusal(completion: Operation): boolean {
  const error = readErrorName(completion);
  if (completion.f === "cas" && error === "precondition-failed") return true;
  return completion.f !== "write" && error === "key-does-not-exist";
}

/**
 * Splits the threads into groups of 2n, each with its own key. n threads read, and n write and cas.
 *
 * In Maelstrom, only threads 0 … n − 1 of the whole test read, so only the first group has readers. The other
 * groups' keys are never read, and some bugs go unnoticed (MAELSTROM.md 10.6). We copy this flaw, so that
 * both tools run the same test.
 *
 * @throws {RangeError} if the threads cannot be divided into groups
 */
function generatePerKey({ nodes, concurrency }: GeneratorOptions): Generator {
  const groupSize = 2 * nodes.length;
  if (concurrency % groupSize !== 0) {
    throw new RangeError(
      `lin-kv: With ${concurrency} worker threads, ${nodes.length} nodes cannot run keys with ${groupSize} threads ` +
        "each. Use --concurrency 2n, or a multiple of it such as 4n",
    );
  }
  // With more than 10 nodes, a group has more threads than the limit allows, and would get no operations. So
  // raise the limit to the group size.
  const processes = Math.max(MAX_PROCESSES_PER_KEY, groupSize);
  return independentKeys(concurrency / groupSize, groupSize, (key) =>
    processLimit(processes, reserve(nodes.length, generateReads(key), generateUpdates(key))),
  );
}

function generateReads(key: number): Generator {
  return repeat(() => createRead(key));
}

/** Generates twice as many cas operations as writes. */
function generateUpdates(key: number): Generator {
  const cas = repeat(({ random }) => {
    const from = random.integer(VALUE_COUNT);
    return { f: "cas", value: [key, [from, random.integer(VALUE_COUNT)]] };
  });
  const write = repeat(({ random }) => ({ f: "write", value: [key, random.integer(VALUE_COUNT)] }));
  return mix(write, cas, cas);
}
