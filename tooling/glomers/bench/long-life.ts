/**
 * Checks that a solution's memory, journal and restart time follow its live data, and not its history.
 *
 *     node bench/long-life.ts [broadcast txn kafka] [--scale 0.1] [--clone CLONE]
 *
 * Each row sends one node a long history of requests. A second node receives only the last few, which leave the
 * same live data, and its figures are shown in brackets. `--scale` shortens the histories, and `--clone` measures
 * the bins of another built clone. The table omits the size of `lin-kv`, where kafka keeps its data.
 *
 * Exits with 1 if a figure exceeds three times the one in brackets, plus a constant.
 */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { StoredNode } from "./stored-node.ts";

const MAX_RATIO = 3;
const BYTES_PER_MB = 1e6;

const LARGE_VALUE_CHARS = 250_000;
const SMALL_REQUESTS = { requestCount: 1_000_000, batchSize: 500 };
const LARGE_REQUESTS = { requestCount: 2_000, batchSize: 4 };

interface Load {
  readonly solution: string;
  readonly name: string;
  readonly requestCount: number;
  /** How many requests the client sends before it waits for their replies. */
  readonly batchSize: number;
  /** How many of the last requests it takes to produce the same live data. */
  readonly liveCount: number;
  createRequest(index: number): object;
  /** A restart lasts until the node has answered this request. */
  readonly read: object;
}

const READ_BROADCASTS = { type: "read" };
const READ_REGISTER = { type: "txn", txn: [["r", 0, null]] };
const READ_COMMIT = { type: "list_committed_offsets", keys: ["k"] };

const LOADS: readonly Load[] = [
  {
    solution: "broadcast",
    name: "repeats of 1,000 values",
    ...SMALL_REQUESTS,
    liveCount: 1_000,
    createRequest: (index) => ({ type: "broadcast", message: index % 1_000 }),
    read: READ_BROADCASTS,
  },
  {
    solution: "broadcast",
    name: "repeats of 10 large values",
    ...LARGE_REQUESTS,
    liveCount: 10,
    createRequest: (index) => ({ type: "broadcast", message: createLargeValue(index % 10) }),
    read: READ_BROADCASTS,
  },
  {
    solution: "txn",
    name: "writes to 100,000 keys",
    ...SMALL_REQUESTS,
    liveCount: 100_000,
    createRequest: (index) => ({ type: "txn", txn: [["w", index % 100_000, index]] }),
    read: READ_REGISTER,
  },
  {
    solution: "txn",
    name: "large writes to 100 keys",
    ...LARGE_REQUESTS,
    liveCount: 100,
    createRequest: (index) => ({ type: "txn", txn: [["w", index % 100, createLargeValue(index)]] }),
    read: READ_REGISTER,
  },
  {
    solution: "kafka",
    name: "commits of one key",
    ...SMALL_REQUESTS,
    liveCount: 1,
    createRequest: (index) => ({ type: "commit_offsets", offsets: { k: index } }),
    read: READ_COMMIT,
  },
  {
    solution: "kafka",
    name: "commits of one large key",
    ...LARGE_REQUESTS,
    liveCount: 1,
    createRequest: (index) => ({ type: "commit_offsets", offsets: { [createLargeValue(0)]: index } }),
    read: READ_COMMIT,
  },
];

interface Figures {
  readonly heapMb: number;
  readonly peakMb: number;
  readonly journalMb: number;
  readonly restartMs: number;
}

interface Column {
  readonly figure: keyof Figures;
  readonly title: string;
  /** What a node may use beyond `MAX_RATIO`, however little live data it has. */
  readonly constant: number;
}

const COLUMNS: readonly Column[] = [
  { figure: "heapMb", title: "heap, MB", constant: 10 },
  // Under load, V8 lets the heap grow far beyond its live objects before it collects them.
  { figure: "peakMb", title: "peak RSS, MB", constant: 200 },
  { figure: "journalMb", title: "journal, MB", constant: 5 },
  { figure: "restartMs", title: "restart, ms", constant: 500 },
];

const { values: options, positionals: solutions } = parseArgs({
  allowPositionals: true,
  options: {
    scale: { type: "string", default: "1" },
    clone: { type: "string", default: join(import.meta.dirname, "../../..") },
  },
});

function createLargeValue(index: number): string {
  return String(index).padEnd(LARGE_VALUE_CHARS, "x");
}

/** Sends a new node the requests from index `start` up to `end`, and then restarts it. */
async function measure(load: Load, start: number, end: number): Promise<Figures> {
  using node = new StoredNode(resolve(options.clone, "packages", load.solution, "dist/bin.js"));
  await node.start();
  let journalBytes = 0;
  for (let first = start; first < end; first += load.batchSize) {
    const length = Math.min(load.batchSize, end - first);
    await node.exchange(Array.from({ length }, (_, offset) => load.createRequest(first + offset)));
    // Keep the maximum, because the run may happen to end just after a compaction.
    journalBytes = Math.max(journalBytes, node.journalBytes);
  }
  const { heapBytes, peakBytes } = await node.stop();

  const restartedAt = performance.now();
  await node.start();
  await node.retry(load.read);
  const restartMs = performance.now() - restartedAt;
  await node.stop();
  return {
    heapMb: heapBytes / BYTES_PER_MB,
    peakMb: peakBytes / BYTES_PER_MB,
    journalMb: journalBytes / BYTES_PER_MB,
    restartMs,
  };
}

async function measureRow(load: Load): Promise<string[]> {
  const requestCount = Math.ceil(load.requestCount * Number(options.scale));
  const longLived = await measure(load, 0, requestCount);
  const fresh = await measure(load, Math.max(0, requestCount - load.liveCount), requestCount);
  const cells = [load.solution, `${requestCount.toLocaleString("en")} ${load.name}`];
  for (const { figure, constant } of COLUMNS) {
    const isTooLarge = longLived[figure] > MAX_RATIO * fresh[figure] + constant;
    if (isTooLarge) process.exitCode = 1;
    const cell = `${longLived[figure].toFixed(0)} (${fresh[figure].toFixed(0)})`;
    cells.push(isTooLarge ? `${cell} TOO LARGE` : cell);
  }
  return cells;
}

function printRow(cells: readonly string[]): void {
  process.stdout.write(`| ${cells.join(" | ")} |\n`);
}

const unknown = solutions.find((name) => !LOADS.some(({ solution }) => solution === name));
if (unknown !== undefined)
  throw new Error(`${unknown} has no benchmark. Choose from broadcast, txn and kafka.`);

const header = ["solution", "history", ...COLUMNS.map(({ title }) => title)];
printRow(header);
printRow(header.map(() => "---"));
for (const load of LOADS) {
  if (solutions.length === 0 || solutions.includes(load.solution)) printRow(await measureRow(load));
}
