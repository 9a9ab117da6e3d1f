/**
 * The options of `glomers test`, with Maelstrom's names and defaults (MAELSTROM.md 1.1). A new option takes one entry
 * in `runOptions` or `callOptions`. The help, docs/options.md and the type `TestOptions` are made from it. `runOptions` are
 * also recorded in the trace's header.
 */
import type { WorkloadName } from "@gossip-glomers/protocol";
import { layouts } from "@gossip-glomers/protocol/topology";
import { FAULT_KINDS, LATENCY_DISTRIBUTIONS, LOST_STATES } from "@gossip-glomers/simulator/vocabulary";
import { readScript, type Scene as ScriptScene } from "../script/notation.ts";
import {
  chance,
  flag,
  InvalidValue,
  integerFrom,
  linesOf,
  listOf,
  nonNegativeNumber,
  numberThat,
  type OptionEntry,
  oneOf,
  option,
  type Parse,
  positiveNumber,
  repeated,
  textThat,
} from "./option.ts";

/** Reads a file of the user's. @throws {InvalidValue} if it cannot be read. */
export type ReadFile = (path: string) => string;

/** What the meaning of an option may depend on. */
interface Files {
  readonly readFile: ReadFile;
}
interface Scene extends ScriptScene, Files {}

/** Maelstrom's workloads (MAELSTROM.md 1.1), in the order in which it lists them. */
export const workloadNames: readonly WorkloadName[] = [
  "broadcast",
  "echo",
  "g-counter",
  "g-set",
  "kafka",
  "lin-kv",
  "pn-counter",
  "txn-list-append",
  "txn-rw-register",
  "unique-ids",
];

export const services: readonly string[] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/** Maelstrom takes names that start with `c` for clients, which have no latency, so such names are refused. */
const nodeName: Parse<string> = (text) => {
  const name = text.trim();
  if (name === "" || /[\s,]/.test(name)) throw new InvalidValue("Must be a name without spaces");
  if (name.startsWith("c")) throw new InvalidValue("Must not start with c, which is reserved for clients");
  if (services.includes(name))
    throw new InvalidValue(`Must not be the name of a service: ${services.join(", ")}`);
  return name;
};

const OWN = { group: "Our own options:" };
const FAULTS = { group: "Additional faults:" };
const IGNORED = { group: "Accepted for compatibility, but ignored:", description: "no meaning here" };

const text = textThat(/./s, "Must not be empty");

export const parseWorkload: Parse<WorkloadName> = oneOf(workloadNames);

/** Maelstrom wants blanks on both sides of the comma and takes `a,b` for one name (quirk 10). */
export const parseModels: Parse<readonly string[]> = listOf(text);

const share = numberThat((value) => value >= 0 && value <= 1, "Must be total, or a number from 0 to 1");
export const parseAvailability: Parse<number | "total"> = (typed) =>
  typed === "total" ? typed : share(typed);

/** Which nodes there are, and what clients do to them. */
export const clusterOptions = {
  bin: option({
    flags: "--bin <file>",
    parse: text,
    description: "program to run for each node, relative to the current directory",
  }),
  workload: option({
    flags: "-w, --workload <name>",
    fallback: "lin-kv",
    parse: parseWorkload,
    description: "the workload to run",
  }),
  nodeCount: option({
    flags: "--node-count <n>",
    parse: integerFrom(1),
    description: "number of nodes, named n0, n1, …; overrides lists of names",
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
    parse: (path, { readFile }: Files) =>
      linesOf(readFile(path))
        .filter((line) => line.trim() !== "")
        .map(nodeName),
    description: "file with node names, one per line",
  }),
  module: option({
    ...OWN,
    flags: "--module <file>",
    parse: text,
    description: "module or package folder that exports `server`; runs in virtual time",
  }),
};

/** What shapes a run. It stands in the trace, and in the command that repeats the run. */
export const runOptions = {
  concurrency: option({
    flags: "--concurrency <c>",
    fallback: "1n",
    parse: (typed, { nodes }: Scene) => concurrency(typed, nodes.length),
    description: "number of concurrent clients; 2n means twice the number of nodes, as lin-kv needs",
  }),
  rate: option({
    flags: "--rate <r>",
    fallback: "5",
    parse: nonNegativeNumber,
    description: "operations per second, across all clients",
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
    parse: integerFrom(0),
    description: "mean latency between nodes in milliseconds",
  }),
  latencyDistribution: option({
    flags: "--latency-dist <d>",
    fallback: "constant",
    parse: oneOf(LATENCY_DISTRIBUTIONS),
    description: "latency distribution: constant, uniform or exponential",
  }),
  nemesis: option({
    flags: "--nemesis <faults>",
    // The last two since its version of July 2026.
    parse: listOf(oneOf(["partition", "kill", "pause"])),
    description: "comma-separated faults: partition, kill, pause",
  }),
  nemesisIntervalSeconds: option({
    flags: "--nemesis-interval <s>",
    fallback: "10",
    parse: positiveNumber,
    description: "mean time between faults in seconds",
  }),
  faults: option({
    ...FAULTS,
    flags: "--faults <kinds>",
    // People who have read of --nemesis partition write all faults in one list.
    parse: listOf(oneOf([...FAULT_KINDS, "partition"])),
    description:
      "comma-separated faults in addition to --nemesis: pause (SIGSTOP), kill (restarts with an empty memory), one-way (cuts links in one direction)",
  }),
  loss: option({
    ...FAULTS,
    flags: "--loss <p>",
    fallback: "0",
    parse: chance,
    description: "probability that a message between nodes or services is lost",
  }),
  duplicate: option({
    ...FAULTS,
    flags: "--duplicate <p>",
    fallback: "0",
    parse: chance,
    description: "probability that a message between nodes arrives twice",
  }),
  reorderMs: option({
    ...FAULTS,
    flags: "--reorder <ms>",
    fallback: "0",
    parse: nonNegativeNumber,
    description: "delay each message by up to this many milliseconds, so that others overtake it",
  }),
  slowMs: option({
    ...FAULTS,
    flags: "--slow <nodes>",
    parse: (typed, { nodes }: Scene) => slowNodes(typed, nodes),
    description: "nodes with extra latency in milliseconds: n0=300,n2=50",
  }),
  script: repeated({
    ...FAULTS,
    flags: "--at <line>",
    parse: scriptIn,
    description: 'fault or operation at a set time, such as "5-8s kill n1" or "3s cut n0 n2"; repeatable',
  }),
  recoverySeconds: option({
    ...FAULTS,
    flags: "--recovery <s>",
    fallback: "10",
    parse: nonNegativeNumber,
    description: "seconds between the end of all faults and the final operations, if the workload has any",
  }),
  topology: option({
    flags: "--topology <t>",
    fallback: "grid",
    parse: oneOf(layouts),
    description: "neighbours suggested to broadcast nodes: line, grid, tree, tree2, tree3, tree4 or total",
  }),
  availability: option({
    flags: "--availability <a>",
    parse: parseAvailability,
    description: "required share of successful operations: total, or a number from 0 to 1",
  }),
  consistencyModels: option({
    flags: "--consistency-models <models>",
    fallback: "strict-serializable",
    parse: parseModels,
    description: "comma-separated consistency models that transactions must satisfy",
  }),
  keyCount: option({
    flags: "--key-count <n>",
    parse: integerFrom(1),
    description: "number of keys in use at a time, for transactions and kafka (10 by default)",
  }),
  maxTxnLength: option({
    flags: "--max-txn-length <n>",
    fallback: "4",
    parse: integerFrom(1),
    description: "longest transaction",
  }),
  maxWritesPerKey: option({
    flags: "--max-writes-per-key <n>",
    fallback: "16",
    parse: integerFrom(1),
    description: "maximum number of writes to a key",
  }),
  seqKv: option({
    ...OWN,
    flags: "--seq-kv <states>",
    fallback: "clamped",
    parse: oneOf(LOST_STATES),
    description:
      "what seq-kv returns for a state more than 31 updates old: clamped (the oldest one stored) or wrapping (a newer one, like Maelstrom)",
  }),
  maelstromCompat: flag({
    ...OWN,
    flags: "--maelstrom-compat",
    description: "use Maelstrom's verdict: mistakes that it overlooks become warnings",
  }),
};

/** What concerns one call of the command, and is not among the options in a trace's header. */
export const callOptions = {
  scriptFile: option({
    ...FAULTS,
    flags: "--script <file>",
    parse: (path, scene: Scene) => scriptIn(scene.readFile(path), scene),
    description: "a file with one --at line per line",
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
    ...OWN,
    flags: "--seed <n>",
    parse: integerFrom(0),
    description: "random seed; generated and printed by default",
    notInAgain: true,
  }),
  store: option({
    ...OWN,
    flags: "--store <dir>",
    fallback: "store",
    parse: text,
    description: "where to keep runs",
  }),
  watch: flag({
    ...OWN,
    flags: "--watch",
    description: "test again after each change, in a few seconds",
  }),
};

/** Inherited from Jepsen, and accepted so that a command line for Maelstrom can be pasted; a note says that they do nothing. */
export const ignoredOptions: readonly OptionEntry[] = [
  { ...IGNORED, flags: "--username <user>" },
  { ...IGNORED, flags: "--password <password>" },
  { ...IGNORED, flags: "--ssh-private-key <file>" },
  { ...IGNORED, flags: "--strict-host-key-checking" },
  { ...IGNORED, flags: "--no-ssh" },
  { ...IGNORED, flags: "--leave-db-running", description: "ignored: nodes never outlive their run" },
  { ...IGNORED, flags: "--logging-json" },
];

/** All of them, for a command line, its help, or a form. */
export const testOptions: readonly OptionEntry[] = [
  ...Object.values<OptionEntry>(clusterOptions),
  ...Object.values<OptionEntry>(runOptions),
  ...Object.values<OptionEntry>(callOptions),
  ...ignoredOptions,
].map((entry) => ({ group: "Maelstrom's options:", ...entry }));

/** How many clients work at once (MAELSTROM.md 1.1): `10`, or `2n` for twice the number of nodes. */
function concurrency(typed: string, nodeCount: number): number {
  const [, digits, perNode] = /^(\d+)(n?)$/.exec(typed) ?? [];
  const number = Number(digits);
  if (!(number >= 1) || !Number.isSafeInteger(number)) {
    throw new InvalidValue("Must be a positive integer, optionally followed by n, such as 2n");
  }
  return perNode === "n" ? number * nodeCount : number;
}

/** The lines of a script, once it is known that all of them can be read: the complaint names the option. */
function scriptIn(typed: string, scene: Scene): readonly string[] {
  const lines = linesOf(typed);
  readScript(lines, scene);
  return lines;
}

function slowNodes(typed: string, nodes: readonly string[]): ReadonlyMap<string, number> {
  const must = `Must list nodes with milliseconds, such as ${nodes[0]}=300; the nodes are ${nodes.join(", ")}`;
  const milliseconds = numberThat((value) => value >= 0, must);
  const slowNode: Parse<readonly [node: string, ms: number]> = (pair) => {
    const [node = "", ms = "", ...rest] = pair.split("=");
    if (!nodes.includes(node) || rest.length > 0) throw new InvalidValue(must);
    return [node, milliseconds(ms)];
  };
  const slow = listOf(slowNode)(typed);
  const byNode = new Map(slow);
  if (byNode.size < slow.length) throw new InvalidValue("Must name each node once");
  return byNode;
}
