/**
 * The types of `glomers/simulate`. They are published as they are, so this file may only import published
 * packages.
 */
// biome-ignore lint/suspicious/noTsIgnore: the import fails only in a user's project
/** @ts-ignore A project that has only `glomers` must compile too. */
import type { Json, Node, WorkloadName } from "@gossip-glomers/protocol";

/** Sets up a new node: registers its handlers and timers. */
export type Server = (node: Node) => void;

/** `loss`, `duplicate`, `reorder` and `slow` affect the whole run. The others start and stop. */
export type FaultName =
  | "partition"
  | "one-way"
  | "pause"
  | "kill"
  | "loss"
  | "duplicate"
  | "reorder"
  | "slow"
  | "straggle"
  | "power-loss"
  | "clock";

/** The examples that come with glomers. */
export type ExampleName = "bank" | "kv" | "multi-register" | "mutex" | "queue" | "register";

/** A workload's name, or the result of `defineWorkload`. */
export type AnyWorkload = WorkloadName | ExampleName | { readonly kind: "workload"; readonly name: string };

export interface ObservedMessage {
  /** Unique in the run. It is not the body's `msg_id`. */
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: { readonly [field: string]: Json };
}

/** `at` is in milliseconds since the start of the run. */
export type Observation =
  | { readonly kind: "send" | "deliver"; readonly at: number; readonly message: ObservedMessage }
  | { readonly kind: "restart"; readonly at: number; readonly node: string };

export interface Violation {
  /** One sentence that says what is wrong. */
  readonly text: string;
  /** The messages that prove it. The report draws them. */
  readonly messages: readonly ObservedMessage[];
}

/** Invariants by name. Each function is called once per run, and returns a listener for that run's events. */
export type Invariants = { readonly [name: string]: () => (event: Observation) => Violation | undefined };

export interface SimulateOptions<Workload extends AnyWorkload = WorkloadName> {
  /** The clients' operations and their checker. */
  readonly workload: Workload;
  /** Number of nodes, or a list from which each seed picks one. Default: `[1, 2, 3, 5]`. */
  readonly nodes?: number | readonly number[];
  /**
   * Each seed picks some of these faults and their strength. If you list only one fault, every seed uses it.
   * Default: none.
   */
  readonly faults?: readonly FaultName[];
  /**
   * Faults at set times, such as `"5-8s kill n1"` or `"3s cut n0 n2"`. A line can also be an operation, such
   * as `"0.5s n0 broadcast 7"`. Clients then perform only these operations.
   */
  readonly script?: string | readonly string[];
  /** Number of seeds, starting with 1, or a list of seeds. Default: 20. */
  readonly seeds?: number | readonly number[];
  /**
   * Latency between nodes in milliseconds, or a list from which each seed picks one. Default: `[0, 10, 100]`.
   */
  readonly latency?: number | readonly number[];
  /** Operations per second of all clients together. Default: 20. */
  readonly rate?: number;
  /** Duration of the main phase in seconds. Default: 10. */
  readonly timeLimit?: number;
  /** Invariants over the messages of each run. */
  readonly invariants?: Invariants;
  /**
   * Other options of `glomers test`, such as `"--recovery 5 --concurrency 2n"`. Quote them as in a shell.
   * Put a module's own arguments after `--`.
   */
  readonly options?: string;
  /** Stops the runs, and rejects with the signal's reason. Pass the test's signal, so that a timeout ends them. */
  readonly signal?: AbortSignal | undefined;
}

/** A valid run, for further checks. Times are in milliseconds since its start. */
export interface SimulatedRun {
  readonly seed: number;
  /** Messages between nodes and services per client operation (Maelstrom's `net.servers.msgs-per-op`). */
  readonly messagesPerOperation: number;
  /**
   * Time from a value's acknowledgement until every read contains it. NaN if the workload does not measure
   * it.
   */
  readonly latency: { readonly median: number; readonly max: number };
  /** Kafka: the longest time by which a poll was behind. NaN for other workloads. */
  readonly worstLag: number;
  /** The warnings about this run, such as an uncaught exception or a scripted fault that never fired. */
  readonly warnings: readonly string[];
  /** Maelstrom's `results.edn`, as JSON. */
  readonly results: Json;
  /** Operations of clients and the nemesis, in the order of their start. */
  readonly operations: readonly SimulatedOperation[];
  readonly messages: readonly SimulatedMessage[];
}

export interface SimulatedOperation {
  /** The node that received the request. Absent for the nemesis. */
  readonly node?: string;
  readonly process: number | "nemesis";
  readonly f: string;
  readonly request: Json;
  readonly response: Json;
  /** `ok`: the operation took effect. `fail`: it did not. `info`: its outcome is unknown. */
  readonly outcome: "ok" | "fail" | "info";
  readonly startedAt: number;
  readonly endedAt: number;
}

export interface SimulatedMessage {
  readonly src: string;
  readonly dest: string;
  readonly body: Json;
  readonly sentAt: number;
  /** Null if the message was lost. */
  readonly receivedAt: number | null;
}

/**
 * Runs your nodes in virtual time, once per seed. Fails at the first invalid run, or if an assertion fails inside
 * a node. Prints warnings to stderr.
 *
 * @param server - a module, which runs as with `--module`: a `URL`, such as
 * `new URL("./server.ts", import.meta.url)`, or a path relative to the working directory. Or a server function,
 * which runs in the test's thread. Its nodes share their modules, and only their time and randomness are simulated.
 * @param also - further checks of each valid run; if it throws, the error is reported with the seed
 * @throws {Error} with the failure, its cause, the code that a module ran, and a command that shows the run
 */
export declare function simulate(
  server: string | { readonly href: string } | Server,
  options: SimulateOptions<AnyWorkload>,
  also?: (run: SimulatedRun) => void | Promise<void>,
): Promise<void>;
