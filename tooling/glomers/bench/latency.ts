/**
 * Runs each solution in virtual time at rising network latencies, and prints the table of docs/results.md.
 * `node bench/latency.ts kafka 3` runs only the rows whose name contains "kafka", with 3 seeds.
 */
import { createServer as createBroadcast } from "@gossip-glomers/broadcast";
import { server as echo } from "@gossip-glomers/echo";
import { server as gCounter } from "@gossip-glomers/g-counter";
import { createServer as createKafka } from "@gossip-glomers/kafka";
import { server as txn } from "@gossip-glomers/txn";
import { server as uniqueIds } from "@gossip-glomers/unique-ids";
import {
  type Server,
  type SimulatedRun,
  type SimulateOptions,
  simulate,
} from "@gossip-glomers/workbench/simulate";

const LATENCIES_MS = [0, 100, 400, 1_000, 2_000];
const DEFAULT_SEED_COUNT = 20;

interface Row {
  readonly name: string;
  readonly server: Server;
  readonly load: SimulateOptions;
}

const BROADCAST = { workload: "broadcast", nodes: 25, options: "--concurrency 1n" } as const;
const KAFKA = { workload: "kafka", nodes: 2, options: "--concurrency 2n --key-count 10" } as const;
const TXN_OPTIONS =
  "--concurrency 2n --key-count 10 --consistency-models read-committed --availability total";

const ROWS: readonly Row[] = [
  { name: "echo", server: echo, load: { workload: "echo", nodes: 1, options: "--concurrency 1n" } },
  {
    name: "unique-ids",
    server: uniqueIds,
    load: { workload: "unique-ids", nodes: 3, options: "--concurrency 1n" },
  },
  { name: "broadcast", server: createBroadcast(), load: BROADCAST },
  { name: "broadcast `--profile frugal`", server: createBroadcast({ profile: "frugal" }), load: BROADCAST },
  {
    name: "g-counter",
    server: gCounter,
    load: { workload: "g-counter", nodes: 3, options: "--concurrency 1n" },
  },
  { name: "kafka", server: createKafka(), load: KAFKA },
  { name: "kafka `--acks 1`", server: createKafka({ acks: 1 }), load: KAFKA },
  { name: "kafka `--strategy lin-kv`", server: createKafka({ strategy: "lin-kv" }), load: KAFKA },
  { name: "txn", server: txn, load: { workload: "txn-rw-register", nodes: 2, options: TXN_OPTIONS } },
];

/** Returns the run's messages per operation, or null unless it is valid. */
async function measureSeed({ server, load }: Row, latency: number, seed: number): Promise<number | null> {
  let messagesPerOperation = 0;
  const record = (run: SimulatedRun): void => {
    messagesPerOperation = run.messagesPerOperation;
  };
  try {
    await simulate(server, { ...load, latency, rate: 100, timeLimit: 20, seeds: [seed] }, record);
    return messagesPerOperation;
  } catch (error) {
    if (!(error instanceof Error && error.name === "SimulationError")) throw error;
    process.stderr.write(
      `${load.workload} at ${latency} ms, seed ${seed}: ${error.message.split("\n", 1)}\n`,
    );
    return null;
  }
}

/** Returns the most messages per operation of any valid run, and how many runs were valid unless all were. */
async function measureCell(row: Row, latencyMs: number, seedCount: number): Promise<string> {
  const costs: number[] = [];
  for (let seed = 1; seed <= seedCount; seed += 1) {
    const cost = await measureSeed(row, latencyMs, seed);
    if (cost !== null) costs.push(cost);
  }
  if (costs.length === 0) return "none valid";
  const worst = Math.max(...costs).toFixed(2);
  return costs.length === seedCount ? worst : `${worst} (${costs.length} valid)`;
}

function printRow(cells: readonly string[]): void {
  process.stdout.write(`| ${cells.join(" | ")} |\n`);
}

const nameFilter = process.argv[2] ?? "";
const seedCount = Number(process.argv[3] ?? DEFAULT_SEED_COUNT);
const header = ["solution", "nodes", ...LATENCIES_MS.map((ms) => `${ms.toLocaleString("en")} ms`)];
printRow(header);
printRow(header.map(() => "---"));
for (const row of ROWS.filter(({ name }) => name.includes(nameFilter))) {
  const cells = [row.name, String(row.load.nodes)];
  for (const latencyMs of LATENCIES_MS) cells.push(await measureCell(row, latencyMs, seedCount));
  printRow(cells);
}
