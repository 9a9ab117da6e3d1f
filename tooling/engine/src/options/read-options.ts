/** Turns a command line into `TestOptions`: reads each entry of the tables, then settles what depends on several of them. */
import { unknownModels } from "@gossip-glomers/checkers";
import type { WorkloadName } from "@gossip-glomers/protocol";
import type { FaultKind, Script } from "@gossip-glomers/simulator";
import { readScript } from "../script/notation.ts";
import { longFlag, OptionError, type OptionReader, readTable, type ValuesOf } from "./option.ts";
import { callOptions, clusterOptions, ignoredOptions, type ReadFile, runOptions } from "./test-options.ts";

/** What runs as a node, with its arguments: a program in real time, or a module in virtual time. */
export interface Subject {
  readonly kind: "bin" | "module";
  readonly file: string;
  readonly args: readonly string[];
}

type Values = ValuesOf<typeof runOptions> & Omit<ValuesOf<typeof callOptions>, "scriptFile">;

/** Everything that a test can be asked for, defaults filled in. */
export interface TestOptions extends Omit<Values, "nemesis" | "faults" | "slowMs" | "script"> {
  readonly subject: Subject;
  readonly workload: WorkloadName;
  readonly nodes: readonly string[];
  readonly nemesis: readonly "partition"[];
  readonly faults: readonly FaultKind[];
  readonly slowMs: ReadonlyMap<string, number>;
  /** What happens at set times; null if nothing does. */
  readonly script: Script | null;
  /** Sentences for the user: what is ignored, or differs from what was probably meant. */
  readonly notes: readonly string[];
}

/** Reads the options of a test; `args` stand after `--`. @throws {OptionError} at the first one that is refused */
export function readTestOptions(
  reader: OptionReader,
  args: readonly string[],
  readFile: ReadFile,
): TestOptions {
  const { workload, ...cluster } = readTable(clusterOptions, reader, { readFile });
  const nodes =
    cluster.nodeCount === null
      ? namedNodes([...(cluster.nodesFile ?? []), ...(cluster.nodes ?? []), ...cluster.node])
      : Array.from({ length: cluster.nodeCount }, (_, index) => `n${index}`);
  const timeLimitSeconds = runOptions.timeLimitSeconds.read(reader, {});
  const scene = { workload, nodes, timeLimitSeconds, readFile };
  const run = readTable(runOptions, reader, scene);
  const { scriptFile, ...call } = readTable(callOptions, reader, scene);
  const lines = [...(scriptFile ?? []), ...run.script.flat()];
  const script = lines.length === 0 ? null : readScript(lines, scene);
  // Maelstrom's default, 1n, cannot run lin-kv, which is its default workload (quirk 9).
  const isTooLow = workload === "lin-kv" && reader.spelling("--concurrency") === null;
  const clientsInScript = Math.max(0, ...(script?.operations ?? []).map(({ thread }) => thread + 1));
  const faults = new Set([...(run.nemesis ?? []), ...(run.faults ?? [])]);
  const ignored = ignoredOptions.flatMap(({ flags }) => reader.spelling(longFlag(flags)) ?? []);
  return {
    ...run,
    ...call,
    subject: subjectOf(cluster, args),
    workload,
    nodes,
    concurrency: Math.max(isTooLow ? 2 * nodes.length : run.concurrency, clientsInScript),
    nemesis: faults.has("partition") ? ["partition"] : [],
    faults: [...faults].filter((kind) => kind !== "partition"),
    slowMs: run.slowMs ?? new Map(),
    script,
    notes: [
      ...ignored.map((flag) => `${flag} is ignored; glomers accepts it for compatibility with Maelstrom`),
      ...(reader.spelling("--workload") === null ? [NO_WORKLOAD] : []),
      ...(isTooLow ? [TOO_LOW] : []),
      ...misspelt(workload, run.consistencyModels),
      ...(/^\d+$/.test(nodes.join()) ? [countForName(nodes.join())] : []),
      ...(script !== null && script.faults.length + script.operations.length === 0 ? [EMPTY_SCRIPT] : []),
    ],
  };
}

/** Reads `--bin` and `--module`, of which a command needs one. */
export function readSubject(reader: OptionReader, args: readonly string[]): Subject {
  const { bin, module } = clusterOptions;
  return subjectOf({ bin: bin.read(reader, {}), module: module.read(reader, {}) }, args);
}

function subjectOf(
  { bin, module }: { readonly bin: string | null; readonly module: string | null },
  args: readonly string[],
): Subject {
  if (bin !== null && module !== null) {
    throw new OptionError(
      "Expected --bin or --module, not both: a program runs in real time, a module in virtual time",
    );
  }
  if (bin !== null) return { kind: "bin", file: bin, args };
  if (module === null) {
    throw new OptionError("Expected a --bin PATH_TO_BINARY to test (or a --module to test in virtual time)");
  }
  return { kind: "module", file: module, args };
}

/** All named nodes: file, list, single names. By default n1 to n5, as in Jepsen and Maelstrom (quirk 12). */
function namedNodes(names: readonly string[]): readonly string[] {
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined)
    throw new OptionError(`Expected each node to be named once, but ${twice} is named twice`);
  return names.length > 0 ? names : ["n1", "n2", "n3", "n4", "n5"];
}

const NO_WORKLOAD = "no -w given, so the workload is lin-kv, as in Maelstrom";

const TOO_LOW =
  "lin-kv needs two clients per node, so it runs with --concurrency 2n; on Maelstrom you must set this option";

const EMPTY_SCRIPT = "the script contains no faults or operations";

/** A run of a minute with a single node called 5 is seldom what was meant by `--nodes 5`. */
function countForName(name: string): string {
  return `there is a single node, named ${name}; for ${name} nodes, use --node-count ${name}`;
}

/** Maelstrom takes any name, runs the test to its end, and only then does not know the model; that much can be said before. */
function misspelt(workload: WorkloadName, models: readonly string[]): readonly string[] {
  if (!workload.startsWith("txn-")) return [];
  return unknownModels(models).map(
    (name) =>
      `${name} is not a known consistency model, so the verdict will be unknown, as in Maelstrom; known models are read-uncommitted, ` +
      "read-committed, read-atomic, snapshot-isolation, serializable, strict-serializable and many more",
  );
}
