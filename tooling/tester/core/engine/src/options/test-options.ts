/**
 * The options of `glomers test`, with Maelstrom's names and defaults (MAELSTROM.md 1.1).
 *
 * A new option takes one entry in `runOptions` or `callOptions`. The help, docs/reference/options.md and the
 * type `TestOptions` are derived from these tables.
 */

import type { SeqKvPolicy } from "@gossip-glomers/kv-client/services";
import { layouts } from "@gossip-glomers/protocol/topology";
import {
  DEFAULT_START_DATE,
  FAULT_KINDS,
  LATENCY_DISTRIBUTIONS,
  SEQ_KV_POLICIES,
} from "@gossip-glomers/simulator/vocabulary";
import { isClient, isService, SERVICES } from "@gossip-glomers/trace";
import { parseScript, type ScriptContext } from "../script/notation.ts";
import { parseWorkloadReference } from "../workloads/registry.ts";
import { MAX_CLIENTS, MAX_KEYS, MAX_NODES, MAX_TXN_LENGTH, positiveIntegerUpTo } from "./limits.ts";
import { flag, listForms, type OptionEntry, option, repeated, toggle } from "./option.ts";
import {
  InvalidValue,
  integerFrom,
  listOf,
  nonNegativeNumber,
  numberThat,
  oneOf,
  type Parse,
  parseVariable,
  positiveNumber,
  probability,
  splitLines,
  textThat,
} from "./parsers.ts";

/**
 * Reads a text file that an option names.
 * @throws {InvalidValue} if it cannot be read
 */
export type ReadFile = (path: string) => string;

interface FileContext {
  readonly readFile: ReadFile;
}

/** The context needed to parse a run option. */
interface RunContext extends ScriptContext, FileContext {}

/**
 * Parses a node name. It must not start with `c`, because Maelstrom would treat the node as a client, and
 * give it no latency.
 */
const nodeName: Parse<string> = (text) => {
  const name = text.trim();
  if (name === "" || /[\s,]/.test(name)) throw new InvalidValue("Must be a name without spaces");
  if (isClient(name)) throw new InvalidValue("Must not start with c, which is reserved for clients");
  if (isService(name)) throw new InvalidValue(`Must not be the name of a service: ${SERVICES.join(", ")}`);
  return name;
};

/**
 * The default latency in virtual time. It is above zero, because real messages take time. With zero latency,
 * handlers on different nodes would never overlap.
 */
export const DEFAULT_HOP_MS = 1;

/** Up to this mean latency, the storm limit can tell a forwarding loop from periodic gossip. */
export const MAX_FAST_LATENCY_MS = 2;

/** Above this many operations per second, the default latency drops below `DEFAULT_HOP_MS`. */
const MAX_RATE_OF_DEFAULT_HOP = 200;

/**
 * Returns the default latency in virtual time. We lower it at high request rates, because nodes must move
 * more data, and their handlers overlap anyway. For example, a final poll may fetch 10,000 messages from
 * lin-kv one by one. That poll succeeds on Maelstrom, but would time out at 1 ms per hop.
 */
export function computeDefaultHopMs(rate: number): number {
  return Number((DEFAULT_HOP_MS * Math.min(1, MAX_RATE_OF_DEFAULT_HOP / rate)).toPrecision(1));
}

/**
 * The default thread pause. Programs rarely use timeouts below 100 ms, so this pause should not trigger them.
 */
export const DEFAULT_PREEMPT_MS = 20;
/** The upper limit for `--preempt`. A longer pause could make a client time out. */
const MAX_PREEMPT_MS = 1_000;

const OWN_GROUP = { group: "Options added by glomers:" };
const FAULTS_GROUP = { group: "Additional faults:" };
const IGNORED = { group: "Accepted for compatibility, but ignored:", description: "ignored" };

const nonEmpty = textThat(/./s, "Must not be empty");

/**
 * Parses a comma-separated list. This is more lenient than Maelstrom, which requires spaces around each comma
 * and reads `a,b` as one name (MAELSTROM.md 1.1).
 */
export const parseModels: Parse<readonly string[]> = listOf(nonEmpty);

const fraction = numberThat((value) => value >= 0 && value <= 1, "Must be total, or a number from 0 to 1");
export const parseAvailability: Parse<number | "total"> = (text) =>
  text === "total" ? text : fraction(text);

const nodeLimit = numberThat(
  (value) => Number.isSafeInteger(value) && value >= 1,
  "Must be minority, or a positive integer",
);
const parseMaxDown: Parse<number | "minority"> = (text) => (text === "minority" ? text : nodeLimit(text));

const parseDay: Parse<string> = (text) => {
  // Check that the date round-trips, because `Date` turns 30 February into a day in March.
  const isDay = /^20\d\d-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text);
  if (!isDay) throw new InvalidValue("Must be a day from 2000 to 2099, such as 2026-01-01");
  return text;
};

/** The nodes and the workload. These are read first, because other options are validated against them. */
export const clusterOptions = {
  bin: option({
    flags: "--bin <file>",
    parse: nonEmpty,
    description: 'program to run for each node: a file, or a command line such as "python3 main.py"',
  }),
  workload: option({
    flags: "-w, --workload <name>",
    fallback: "lin-kv",
    parse: parseWorkloadReference,
    description: "the workload to run: its name, or a file such as ./lock.ts",
  }),
  nodeCount: option({
    flags: "--node-count <n>",
    parse: positiveIntegerUpTo(MAX_NODES),
    description: "number of nodes, named n0, n1, …; overrides any node names given",
  }),
  node: repeated({
    flags: "-n, --node <name>",
    parse: nodeName,
    description: "name of a node; repeatable (n1 to n5 by default)",
  }),
  nodes: option({
    flags: "--nodes <names>",
    parse: listOf(nodeName),
    description: "comma-separated node names",
  }),
  nodesFile: option({
    flags: "--nodes-file <file>",
    parse: (path, { readFile }: FileContext) =>
      splitLines(readFile(path))
        .filter((line) => line.trim() !== "")
        .map(nodeName),
    description: "file with node names, one per line",
  }),
  module: option({
    ...OWN_GROUP,
    flags: "--module <file>",
    parse: nonEmpty,
    description:
      "source of a program in Go, JavaScript, TypeScript, Python or Rust, or a module that exports `server`; runs in virtual time",
  }),
  build: option({
    ...OWN_GROUP,
    flags: "--build <command>",
    parse: nonEmpty,
    description: 'shell command that builds the program first, such as "make"',
  }),
  env: repeated({
    ...OWN_GROUP,
    flags: "--env <name=value>",
    parse: parseVariable,
    description: "environment variable for the nodes, in virtual time too; repeatable",
  }),
};

/** Options that change what happens in a run. The trace's header and the repeat command record them. */
export const runOptions = {
  concurrency: option({
    flags: "--concurrency <c>",
    alsoIn: ["sweep", "explore"],
    fallback: "1n",
    parse: (text, { nodes }: RunContext) => parseConcurrency(text, nodes.length),
    description:
      "number of concurrent clients; 2n means twice the number of nodes, and replaces the default for lin-kv, workload files and the example models",
  }),
  rate: option({
    flags: "--rate <r>",
    fallback: "5",
    parse: nonNegativeNumber,
    description: "operations per second, across all clients",
  }),
  evenTurns: flag({
    ...OWN_GROUP,
    flags: "--even-turns",
    alsoIn: ["challenges", "sweep"],
    description:
      "give each operation to the client that has been idle longest; by default the first client gets a double share, as in Maelstrom",
  }),
  jitter: toggle({
    ...OWN_GROUP,
    flags: "--jitter",
    description:
      "in virtual time, start the nodes at different times and add a little processing time to each hop, so that latencies are close to Maelstrom's; the default with the options of challenges 3d and 3e",
    offDescription: "start all nodes at once; latencies are then not compared with a challenge's limits",
  }),
  // No `fallback`, because it would be recorded in every trace header.
  startDate: option({
    ...OWN_GROUP,
    flags: "--start-date <day>",
    alsoIn: ["challenges", "sweep", "explore"],
    parse: parseDay,
    description: `day on which the nodes' wall clock starts in virtual time; ${DEFAULT_START_DATE} by default`,
  }),
  timeLimitSeconds: option({
    flags: "--time-limit <s>",
    fallback: "60",
    parse: positiveNumber,
    description: "duration of the main phase in seconds",
  }),
  latencyMs: option({
    flags: "--latency <ms>",
    fallback: "0",
    parse: numberThat(
      (ms) => ms >= 0 && (Number.isSafeInteger(ms) || ms < 1),
      "Must be a non-negative integer, or a fraction below 1",
    ),
    description: `mean latency between nodes in milliseconds; without this option or a script, virtual time adds up to ${DEFAULT_HOP_MS} ms to the default`,
  }),
  latencyDistribution: option({
    flags: "--latency-dist <d>",
    fallback: "constant",
    parse: oneOf(LATENCY_DISTRIBUTIONS),
    description: "latency distribution: constant, uniform or exponential",
  }),
  fifo: flag({
    ...OWN_GROUP,
    flags: "--fifo",
    alsoIn: ["sweep"],
    description: "keep the messages on each link in order, whatever their latencies and delays",
  }),
  nemesis: option({
    flags: "--nemesis <faults>",
    // Maelstrom has had kill and pause since July 2026.
    parse: listOf(oneOf(["partition", "kill", "pause"])),
    description: "comma-separated faults: partition, kill, pause; Maelstrom 0.2.4 supports only partition",
  }),
  nemesisIntervalSeconds: option({
    flags: "--nemesis-interval <s>",
    fallback: "10",
    parse: positiveNumber,
    description: "mean length in seconds of each period with or without a fault",
  }),
  faults: option({
    ...FAULTS_GROUP,
    flags: "--faults <kinds>",
    // `partition` belongs to --nemesis, but users expect to list all faults in one option.
    parse: listOf(oneOf([...FAULT_KINDS, "partition"])),
    description:
      "comma-separated faults in addition to --nemesis: pause (SIGSTOP), kill (restarts with an empty memory), one-way (cuts links in one direction), straggle (holds messages back for seconds), power-loss (a kill that loses unsynced writes), clock (skews wall clocks)",
  }),
  aim: flag({
    ...FAULTS_GROUP,
    flags: "--aim",
    description: "trigger random faults on a node when it sends, writes or syncs, instead of at random times",
  }),
  movingCut: flag({
    ...FAULTS_GROUP,
    flags: "--moving-cut",
    alsoIn: ["sweep"],
    description:
      "during a random partition, immediately isolate each node that takes over, such as a new leader",
  }),
  briefFaults: flag({
    ...FAULTS_GROUP,
    flags: "--brief-faults",
    description:
      "make straggle delay a few messages many times per second, and restart nodes immediately after a random kill or power loss",
  }),
  maxDown: option({
    ...FAULTS_GROUP,
    flags: "--max-down <n>",
    alsoIn: ["sweep"],
    parse: parseMaxDown,
    description:
      "maximum number of nodes that kills and power losses may take down at once: a number, or minority; unlimited by default",
  }),
  loss: option({
    ...FAULTS_GROUP,
    flags: "--loss <p>",
    fallback: "0",
    parse: probability,
    description: "probability that a message between nodes or services is lost",
  }),
  duplicate: option({
    ...FAULTS_GROUP,
    flags: "--duplicate <p>",
    fallback: "0",
    parse: probability,
    description: "probability that a message between nodes arrives twice",
  }),
  reorderMs: option({
    ...FAULTS_GROUP,
    flags: "--reorder <ms>",
    fallback: "0",
    parse: nonNegativeNumber,
    description:
      "delay each message by up to this many milliseconds, so that messages can arrive out of order",
  }),
  slowMs: option({
    ...FAULTS_GROUP,
    flags: "--slow <nodes>",
    parse: (text, { nodes }: RunContext) => parseSlowNodes(text, nodes),
    description: "nodes with extra latency in milliseconds: n0=300,n2=50",
  }),
  preemptMs: option({
    ...FAULTS_GROUP,
    flags: "--preempt <ms>",
    alsoIn: ["challenges", "sweep", "explore"],
    parse: numberThat(
      (value) => Number.isInteger(value) && value >= 0 && value <= MAX_PREEMPT_MS,
      `Must be an integer from 0 to ${MAX_PREEMPT_MS}`,
    ),
    description: `with --module, pause the goroutines or threads of a Go, Python or Rust program for up to this long, to expose races; ${DEFAULT_PREEMPT_MS} by default, but 0 in explore and in parts with performance limits`,
  }),
  script: repeated({
    ...FAULTS_GROUP,
    flags: "--at <line>",
    parse: validateScript,
    description: 'fault or operation at a set time, such as "5-8s kill n1" or "3s cut n0 n2"; repeatable',
  }),
  recoverySeconds: option({
    ...FAULTS_GROUP,
    flags: "--recovery <s>",
    fallback: "10",
    parse: nonNegativeNumber,
    description:
      "seconds between the end of all faults and the final phase; if omitted or in real time, the wait may end once the nodes answer correctly",
  }),
  finalPhase: toggle({
    ...OWN_GROUP,
    flags: "--final-phase",
    alsoIn: ["sweep", "explore"],
    description:
      "after the faults and --recovery, require every node to reply and to return the acknowledged data; the default, except with --maelstrom-compat or --rate 0",
    offDescription: "end the run where Maelstrom ends it",
  }),
  invariantsFile: option({
    ...OWN_GROUP,
    flags: "--invariants <file>",
    parse: (text: string) => text,
    description: "TypeScript or JavaScript file with invariants over the nodes' messages",
  }),
  topology: option({
    flags: "--topology <t>",
    alsoIn: ["sweep", "explore"],
    fallback: "grid",
    parse: oneOf(layouts),
    description: "neighbours suggested to broadcast nodes: line, grid, tree, tree2, tree3, tree4 or total",
  }),
  availability: option({
    flags: "--availability <a>",
    alsoIn: ["sweep", "explore"],
    parse: parseAvailability,
    description: "required share of successful operations: total, or a number from 0 to 1",
  }),
  consistencyModels: option({
    flags: "--consistency-models <models>",
    alsoIn: ["sweep", "explore"],
    fallback: "strict-serializable",
    parse: parseModels,
    description:
      "comma-separated consistency models that transactions must satisfy; linearizable also forbids stale reads of sets and counters",
  }),
  keyCount: option({
    flags: "--key-count <n>",
    alsoIn: ["sweep", "explore"],
    parse: positiveIntegerUpTo(MAX_KEYS),
    description: "number of keys in use at a time, for transactions and kafka (10 by default)",
  }),
  maxTxnLength: option({
    flags: "--max-txn-length <n>",
    alsoIn: ["sweep", "explore"],
    fallback: "4",
    parse: positiveIntegerUpTo(MAX_TXN_LENGTH),
    description: "longest transaction",
  }),
  maxWritesPerKey: option({
    flags: "--max-writes-per-key <n>",
    alsoIn: ["sweep", "explore"],
    fallback: "16",
    parse: integerFrom(1),
    description: "maximum number of writes to a key",
  }),
  assignShare: option({
    ...OWN_GROUP,
    flags: "--assign-share <p>",
    parse: numberThat((share) => share > 0 && share < 1, "Must be a number above 0 and below 1"),
    description:
      "share of kafka's operations that are assigns: one in 64 by default, as in Maelstrom 0.2.4; 0.125 in 0.2.3",
  }),
  ownKeys: flag({
    ...OWN_GROUP,
    flags: "--own-keys",
    alsoIn: ["sweep"],
    description: "in lin-kv, each client updates its own key with unique values, and reads any key",
  }),
  seqKv: option({
    ...OWN_GROUP,
    flags: "--seq-kv <states>",
    alsoIn: ["sweep", "explore"],
    fallback: "clamped",
    parse: oneOf<SeqKvPolicy>(SEQ_KV_POLICIES),
    description:
      "what seq-kv returns for a state more than 31 updates old: clamped (the oldest one stored) or wrapping (a newer one, like Maelstrom); oldest always reads the oldest state that Maelstrom could return; stalest reads the state as of the client's last update, however old",
  }),
  maelstromCompat: flag({
    ...OWN_GROUP,
    flags: "--maelstrom-compat",
    alsoIn: ["challenges", "sweep", "explore"],
    description:
      "use Maelstrom's test and verdict: there is no final phase, and bugs that Maelstrom would miss become warnings",
  }),
};

/** Options of one invocation of the command. The trace's header does not record them. */
export const callOptions = {
  scriptFile: option({
    ...FAULTS_GROUP,
    flags: "--script <file>",
    parse: (path, context: RunContext) => validateScript(context.readFile(path), context),
    description: "file of faults and operations in --at syntax, one per line",
  }),
  logStderr: flag({ flags: "--log-stderr", description: "print the nodes' stderr" }),
  logSend: flag({
    flags: "--log-net-send",
    description: "print each message when it is sent",
  }),
  logReceive: flag({
    flags: "--log-net-recv",
    description: "print each message when it is received",
  }),
  testCount: option({
    flags: "--test-count <n>",
    fallback: "1",
    parse: integerFrom(1),
    description: "number of runs; stops at the first failure",
    notInAgain: true,
  }),
  seed: option({
    ...OWN_GROUP,
    flags: "--seed <n>",
    parse: integerFrom(0),
    description: "random seed; generated and printed by default",
    notInAgain: true,
  }),
  store: option({
    ...OWN_GROUP,
    flags: "--store <dir>",
    fallback: "store",
    parse: nonEmpty,
    description: "folder for stored runs",
  }),
  watch: flag({
    ...OWN_GROUP,
    flags: "--watch",
    description: "rerun a quick test after each change",
  }),
};

/** Options that Maelstrom inherits from Jepsen. They are accepted so that its command lines can be pasted. */
export const ignoredOptions: readonly OptionEntry[] = [
  { ...IGNORED, flags: "--username <user>" },
  { ...IGNORED, flags: "--password <password>" },
  { ...IGNORED, flags: "--ssh-private-key <file>" },
  { ...IGNORED, flags: "--strict-host-key-checking" },
  { ...IGNORED, flags: "--no-ssh" },
  { ...IGNORED, flags: "--leave-db-running", description: "ignored: nodes never outlive their run" },
  { ...IGNORED, flags: "--logging-json" },
];

/** All options of `glomers test`. */
export const testOptions: readonly OptionEntry[] = [
  ...Object.values<OptionEntry>(clusterOptions),
  ...Object.values<OptionEntry>(runOptions).flatMap(listForms),
  ...Object.values<OptionEntry>(callOptions),
  ...ignoredOptions,
].map((entry) => ({ group: "Maelstrom's options:", ...entry }));

/** Parses `10`, or `2n` for twice the number of nodes (MAELSTROM.md 1.1). */
function parseConcurrency(text: string, nodeCount: number): number {
  const [, digits, suffix] = /^(\d+)(n?)$/.exec(text) ?? [];
  const count = Number(digits);
  if (!Number.isSafeInteger(count) || count < 1) {
    throw new InvalidValue("Must be a positive integer, optionally followed by n, such as 2n");
  }
  const clients = suffix === "n" ? count * nodeCount : count;
  if (clients > MAX_CLIENTS) throw new InvalidValue(`Must be at most ${MAX_CLIENTS} clients in all`);
  return clients;
}

/**
 * Validates a script and returns its lines. They are parsed again later, but validating here lets the error
 * name the option.
 */
function validateScript(text: string, context: RunContext): readonly string[] {
  const lines = splitLines(text);
  parseScript(lines, context);
  return lines;
}

/** Parses `n0=300,n2=50` to each node's extra latency in milliseconds. */
function parseSlowNodes(text: string, nodes: readonly string[]): ReadonlyMap<string, number> {
  const message = `Must list nodes with milliseconds, such as ${nodes[0]}=300; the nodes are ${nodes.join(", ")}`;
  const parseMs = numberThat((value) => value >= 0, message);
  const parsePair: Parse<readonly [node: string, ms: number]> = (pair) => {
    const [node = "", ms = "", ...excess] = pair.split("=");
    if (!nodes.includes(node) || excess.length > 0) throw new InvalidValue(message);
    return [node, parseMs(ms)];
  };
  const pairs = listOf(parsePair)(text);
  const latencies = new Map(pairs);
  if (latencies.size < pairs.length) throw new InvalidValue("Must name each node once");
  return latencies;
}
