/** The rows that run nodes, read stored runs, search a repository, or use the test kit. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { CLI_BIN } from "../measure-search.ts";
import { type Child, createEnvironment, type Row } from "./row.ts";

const { valid, invalid } = exitCode;

const UNREPLICATED = join(import.meta.dirname, "../nodes/unreplicated.mjs");
const COUNTED_IDS = join(import.meta.dirname, "../nodes/counted-ids.mjs");
const SHARED_PARTS = join(import.meta.dirname, "../nodes/shared-parts.mjs");
const SEND_ONCE = join(import.meta.dirname, "../../test/fixtures/send-once.mjs");
const PACKAGES = join(import.meta.dirname, "../../../../../packages");

const OPERATIONS = 15_000;
const RATE = 200;

/** Runs a command that prepares a row's input. */
function runUnmeasured(project: string, args: readonly string[]): void {
  const env = createEnvironment(project);
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: project,
    env,
    stdio: ["ignore", "ignore", "pipe"],
  });
  if (status !== valid && status !== invalid)
    throw new Error(`${args.join(" ")} exited with ${status}:\n${stderr}`);
}

function glomers(words: string, ...more: readonly string[]): readonly string[] {
  return [CLI_BIN, ...words.split(" "), ...more];
}

/** Returns the arguments of a test whose trace is proportional to `size`. */
function test(
  workload: string,
  size: number,
  flags: string,
  module = UNREPLICATED,
  nodeArgs: readonly string[] = [],
): readonly string[] {
  // Half of a set's operations read all its elements, so the trace grows with the square of their number.
  const isSet = workload === "broadcast" || workload === "g-set";
  const operations = isSet ? 25 * Math.sqrt(size) : size;
  const words = `test -w ${workload} --seed 1 --rate ${RATE} --time-limit ${Math.ceil(operations / RATE)} ${flags}`;
  const workloadArgs = module === UNREPLICATED ? [`--workload=${workload}`] : [];
  return glomers(words, "--module", module, "--", ...workloadArgs, ...nodeArgs);
}

function createRow(
  name: string,
  status: number,
  listArgs: (size: number) => readonly string[],
  size = OPERATIONS,
): Row {
  return { name, size, status, prepare: (_, size) => listArgs(size) };
}

const ONE_NODE = "--node-count 1 --concurrency 4";
const THREE_NODES = "--node-count 3 --concurrency 6";
const ONE_KEY = "--key-count 1 --max-writes-per-key 1000000";
const FAULTS = "--nemesis partition --nemesis-interval 1";

const TEST_ROWS: readonly Row[] = [
  ...["broadcast", "g-counter", "kafka", "txn-list-append"].map((workload) =>
    createRow(`test ${workload}: valid`, valid, (size) => test(workload, size, ONE_NODE), 2 * OPERATIONS),
  ),
  ...["echo", "unique-ids", "g-set", "lin-kv", "kafka", "txn-list-append"].map((workload) =>
    createRow(`test ${workload}: broken`, invalid, (size) => test(workload, size, THREE_NODES)),
  ),
  createRow("test kafka: one key", valid, (size) => test("kafka", size, `${ONE_NODE} ${ONE_KEY}`)),
  createRow("test pn-counter: timeouts", valid, (size) =>
    test("pn-counter", size, "--node-count 1 --concurrency 200 --no-final-phase", UNREPLICATED, [
      "--silence=0.1",
    ]),
  ),
  createRow("test g-counter: exceptions, broken", invalid, (size) =>
    test("g-counter", size, THREE_NODES, UNREPLICATED, ["--noise=0.2"]),
  ),
  createRow("test txn-rw-register: one key, broken", invalid, (size) =>
    test("txn-rw-register", size, `${THREE_NODES} ${ONE_KEY}`),
  ),
  createRow("test g-counter: lost updates in seq-kv", invalid, (size) =>
    test("g-counter", size, THREE_NODES, join(PACKAGES, "g-counter/attempts/read-and-write.ts")),
  ),
  createRow("test broadcast: lost messages", invalid, (size) =>
    test("broadcast", size, `${THREE_NODES} ${FAULTS}`, SEND_ONCE),
  ),
  createRow(
    "test kafka: solution, partitions",
    valid,
    (size) => test("kafka", size, `${THREE_NODES} ${FAULTS}`, join(PACKAGES, "kafka")),
    OPERATIONS / 2,
  ),
  createRow(
    "test txn-rw-register: solution, partitions",
    valid,
    (size) =>
      test(
        "txn-rw-register",
        size,
        `${THREE_NODES} ${FAULTS} --consistency-models read-committed`,
        join(PACKAGES, "txn"),
      ),
    OPERATIONS / 2,
  ),
  // Each operation takes time in proportion to the number of clients, so the number of operations is fixed.
  createRow(
    "test g-counter: many clients",
    valid,
    (size) => test("g-counter", 2_000, `--node-count 1 --concurrency ${size}`),
    2_000,
  ),
  createRow(
    "test echo: clones with shared parts",
    valid,
    (size) =>
      glomers(
        "test -w echo --node-count 1 --rate 5 --time-limit 1 --seed 1 --module",
        SHARED_PARTS,
        "--",
        `--width=${size}`,
      ),
    90_000,
  ),
  createRow("sweep: seeds", valid, (size) => sweep(size, "1"), 1_000),
  createRow("sweep: failing seeds", invalid, (size) => sweep(size, "3"), 100),
  createRow(
    "explore: operations",
    valid,
    (size) => {
      const script = Array.from({ length: size }, (_, index) => `--at=${index / RATE}s n0 echo "${index}"`);
      return glomers("explore -w echo --node-count 1 --steps 3 --module", UNREPLICATED, ...script);
    },
    2_000,
  ),
];

function sweep(seeds: number, nodeCount: string): readonly string[] {
  const limits = `--seeds ${seeds} --max-failures ${seeds} --budget 0 --jobs 1`;
  return glomers(
    `sweep -w echo ${limits} --node-counts ${nodeCount} --rate 10 --time-limit 2 --module`,
    UNREPLICATED,
  );
}

/** A row whose input is the store that another command leaves. */
function createStoreRow(
  name: string,
  status: number,
  size: number,
  fill: (size: number) => readonly string[],
  words: string,
): Row {
  return {
    name,
    size,
    status,
    prepare(project, size) {
      // Several rows read the same store, so create it once.
      const original = join(project, "../..", `${fill.name}-${size}`);
      if (!existsSync(original)) {
        mkdirSync(original);
        runUnmeasured(original, fill(size));
      }
      cpSync(original, project, { recursive: true, verbatimSymlinks: true });
      return glomers(words);
    },
  };
}

/** A row whose input is a store with copies of one small run that failed in a sweep. */
function createManyRunsRow(name: string, status: number, size: number, words: string): Row {
  return {
    name,
    size,
    status,
    prepare(project, size) {
      runUnmeasured(project, sweep(1, "3"));
      const run = realpathSync(join(project, "store/latest"));
      for (let copy = 1; copy < size; copy++) {
        const timestamp = new Date(copy * 1_000).toISOString().replaceAll(/[-:]/g, "");
        cpSync(run, join(dirname(run), timestamp), {
          recursive: true,
          filter: (path) => !path.endsWith(".html"),
        });
      }
      return glomers(words);
    },
  };
}

async function fetchRunList(server: Child): Promise<void> {
  const [greeting] = await once(server.stdout, "data");
  try {
    const [url = ""] = String(greeting).split(" ");
    await (await fetch(url)).text();
  } finally {
    server.kill("SIGINT");
  }
}

const storeLongRun = (size: number) => test("unique-ids", size, `${THREE_NODES} --json`);

/** `debug` replays only runs of processes. */
function storeRealTimeRun(size: number): readonly string[] {
  const words = `test -w unique-ids ${THREE_NODES} --rate ${size / 5} --time-limit 5 --no-final-phase --json`;
  return glomers(words, "--bin", `"${process.execPath}" "${COUNTED_IDS}"`);
}

const STORE_ROWS: readonly Row[] = [
  createStoreRow("check: long run", invalid, OPERATIONS, storeLongRun, "check store/latest --json"),
  createStoreRow("open: long run", valid, OPERATIONS, storeLongRun, "open"),
  createStoreRow("shrink: long run", invalid, OPERATIONS, storeLongRun, "shrink"),
  createStoreRow("debug: long run", valid, OPERATIONS, storeRealTimeRun, "debug --dry-run"),
  createManyRunsRow("check: many runs", invalid, 500, "check store"),
  createManyRunsRow("failures: many runs", invalid, 2_000, "failures"),
  createManyRunsRow("clean: many runs", valid, 2_000, "clean --keep 1 --delete"),
  { ...createManyRunsRow("serve: many runs", valid, 2_000, "serve --port 0"), interact: fetchRunList },
];

function writeSource(project: string, path: string, text: string): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}

function printFunctions(file: number): string {
  const functions = Array.from(
    { length: 30 },
    (_, index) => `export function f${file}_${index}(x) { return x; }\n`,
  );
  return functions.join("");
}

function writeUnrelatedFiles(project: string, count: number): void {
  for (let file = 0; file < count; file += 4) {
    const stem = `src/m${file % 200}/s${file % 7}/f${file}`;
    writeSource(project, `${stem}.ts`, printFunctions(file));
    writeSource(project, `${stem}.js`, printFunctions(file));
    writeSource(project, `${stem}.py`, `def f${file}(x):\n    return x\n`.repeat(30));
    writeSource(project, `${stem}.md`, "# Notes\n\nSome text.\n".repeat(30));
  }
}

/** Writes modules behind one index, and as many scripts that import the index. */
function writeImportingScripts(project: string, count: number): void {
  let index = "";
  for (let file = 0; file < count / 2; file++) {
    writeSource(project, `lib/m${file}.js`, printFunctions(file));
    writeSource(
      project,
      `tools/t${file}.js`,
      `import { f${file}_0 } from "../lib/index.js";\nconsole.log(f${file}_0(1));\n`,
    );
    index += `export * from "./m${file}.js";\n`;
  }
  writeSource(project, "lib/index.js", index);
}

/** A row that runs in a new project, with further files. */
function createProjectRow(
  name: string,
  size: number,
  fill: (project: string, size: number) => void,
  words: string,
): Row {
  return {
    name,
    size,
    status: valid,
    prepare(project, size) {
      runUnmeasured(project, glomers("new . --library -w broadcast"));
      fill(project, size);
      return glomers(words);
    },
  };
}

const PROJECT_ROWS: readonly Row[] = [
  createProjectRow("challenges --list: unrelated files", 10_000, writeUnrelatedFiles, "challenges --list"),
  createProjectRow("challenges --list: shared imports", 2_000, writeImportingScripts, "challenges --list"),
  createProjectRow(
    "challenges --module: unrelated files",
    10_000,
    writeUnrelatedFiles,
    "challenges 3a --virtual --seed 1 --module server.ts",
  ),
  createProjectRow("doctor: unrelated files", 10_000, writeUnrelatedFiles, "doctor"),
];

const TEST_KIT = join(import.meta.dirname, "test-kit.ts");

const TEST_KIT_ROWS: readonly Row[] = [
  ...["sequential requests", "parallel requests", "parallel RPCs", "error replies", "timeouts"].map((task) =>
    createRow(`test kit: ${task}`, valid, (size) => [TEST_KIT, task, String(size)], 50_000),
  ),
  createRow(
    "test kit: cancelled timers",
    valid,
    (size) => [TEST_KIT, "cancelled timers", String(size)],
    1_000_000,
  ),
];

export const COMMAND_ROWS: readonly Row[] = [...TEST_ROWS, ...STORE_ROWS, ...PROJECT_ROWS, ...TEST_KIT_ROWS];
