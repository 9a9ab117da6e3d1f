/** The fixtures whose verdicts the nightly tests compare in virtual and real time, and those that they skip. */
import type { WorkloadName } from "@gossip-glomers/protocol";
import { exitCode } from "../../src/terminal/exit-code.ts";

/** The nodes that are not compared. A module that only exports `server` cannot be a process, and is not listed. */
export const EXCEPTIONS: Readonly<Record<string, string>> = {
  "misbehave.mjs flood": "a pipe slows a real process down, but in virtual time a flood ends the run",
  "misbehave.mjs late": "it blocks in Atomics.wait, which virtual time lacks",
  "subtle-nodes.mjs ping-pong":
    "only `challenges` ends a storm in real time, and a separate test compares that",
  "subtle-nodes.mjs flood": "the same",
  "subtle-nodes.mjs warms-up": "its answers depend on how long the process has taken to start",
  "subtle-nodes.mjs hangs-on-timeout": "it waits 80 ms for lin-kv, which a busy machine can exceed",
  "subtle-nodes.mjs exits-on-timeout": "the same",
  "subtle-nodes.mjs answers-init-twice": "its timer races with the client that sets it up",
  "subtle-nodes.mjs answers-init-again-before-topology": "the same",
  "stubborn.mjs": "it starts a child process, which virtual time lacks",
  "stand-in-maelstrom.mjs": "it starts nodes, and is none",
  conversation: "its nodes serve no workload",
  "go-node": "it imports syscall/js, and so builds only as WebAssembly",
  "go-races/faulty.go": "only virtual time preempts goroutines, and sees their races and deadlocks",
  "racing_broadcast.go": "the same",
  "durable_ids.py": "it writes a file, for which a Python program needs real time",
};

const OPERATIONS: { readonly [name in WorkloadName]: readonly string[] } = {
  echo: ['echo "a"', 'echo "b"', 'echo "c"', 'echo "d"'],
  "unique-ids": ["generate", "generate"],
  broadcast: ["broadcast 1", "broadcast 2", "read"],
  "g-set": ["add 1", "add 2", "read"],
  "g-counter": ["add 1", "add 2", "read"],
  "pn-counter": ["add 3", "add -1", "read"],
  kafka: ['send [[:send "a" 5]]', 'assign ["a"]', "poll [[:poll]]"],
  "lin-kv": ["write [0 1]", "cas [0 [1 2]]", "read [0 nil]"],
  "txn-rw-register": ["txn [[:w 1 1]]", "txn [[:r 1 nil] [:w 1 2]]", "txn [[:r 1 nil]]"],
  "txn-list-append": ["txn [[:append 1 1]]", "txn [[:r 1 nil] [:append 1 2]]", "txn [[:r 1 nil]]"],
};

const PAUSE = "0-1.8s pause n0";
const OVERLAPPING_IDS = [PAUSE, "0.2s n0 generate", "0.2s n0/2 generate"];
const RESTART = ["0s n0 write [0 1]", "0.2-0.3s kill n0", "0.6s n0 read [0 nil]"];

export interface Scenario {
  readonly workload: string;
  readonly script: readonly string[];
  readonly nodeCount?: number;
}

export function inSequence(workload: WorkloadName): Scenario {
  return { workload, script: OPERATIONS[workload].map((operation) => `0s n0 ${operation}`) };
}

export type FixtureCase = readonly [command: string, scenario: Scenario, expected?: number];

function listCases(file: string, modes: string, scenario: Scenario, expected?: number): FixtureCase[] {
  return modes.split(" ").map((mode) => [`${file} ${mode}`, scenario, expected ?? exitCode.valid]);
}

export const overlappingIds: Scenario = { workload: "unique-ids", script: OVERLAPPING_IDS };
const restart: Scenario = { workload: "lin-kv", script: RESTART };

export const lockTwice: Scenario = {
  workload: "lock.ts",
  nodeCount: 2,
  script: ['0s n0 acquire {:lock "a", :owner 1}', '0s n1 acquire {:lock "a", :owner 2}'],
};

export const FIXTURE_CASES: readonly FixtureCase[] = [
  ["process-habits.mjs parses-chunks", overlappingIds, exitCode.crashed],
  ["process-habits.mjs races-around-write", overlappingIds, exitCode.invalid],
  ["process-habits.mjs spins-on-lock", overlappingIds],
  ["process-habits.mjs logs-to-folder", inSequence("unique-ids")],
  ["process-habits.mjs probes-and-counts", inSequence("unique-ids")],
  ["process-habits.mjs probes-and-repeats", inSequence("unique-ids"), exitCode.invalid],

  ["nodes-with-mistakes.mjs", inSequence("g-counter")],
  ["own-writes-first.mjs", inSequence("txn-rw-register")],
  ["minimal-solutions.mjs kafka", inSequence("kafka")],

  ...listCases("misbehave.mjs", "never", inSequence("echo")),
  ...listCases("misbehave.mjs", "exit exit-quietly", inSequence("echo"), exitCode.crashed),
  ...listCases(
    "misbehave.mjs",
    "not-json unknown-node wrong hang extra-key in-reply-to-string",
    inSequence("echo"),
    exitCode.invalid,
  ),
  ...listCases("misbehave.mjs", "wrong-dest", inSequence("echo")),

  ...listCases(
    "subtle-nodes.mjs",
    "lost-update plain-read gives-up-on-cas polling waits-in-init pads-history",
    inSequence("g-counter"),
  ),
  ...listCases("subtle-nodes.mjs", "fails-on-missing-key", inSequence("g-counter"), exitCode.invalid),
  ...listCases(
    "subtle-nodes.mjs",
    "slow-gossip hangs-late repeats-values paced catches-up-slowly values-in-service",
    inSequence("broadcast"),
  ),
  ...listCases("subtle-nodes.mjs", "unwritten", inSequence("broadcast"), exitCode.invalid),
  ...listCases("subtle-nodes.mjs", "waits-for-service saves-in-background", inSequence("txn-rw-register")),
  ...listCases("subtle-nodes.mjs", "streams-log steps-over-gap", inSequence("kafka")),
  ...listCases("subtle-nodes.mjs", "slow-echo sometimes-malformed", {
    workload: "echo",
    script: ['0s n0 echo "a"'],
  }),
  [
    "subtle-nodes.mjs no-retry",
    { workload: "broadcast", nodeCount: 2, script: ["0s cut n0", "0.2s n0 broadcast 1"] },
    exitCode.invalid,
  ],
  [
    "subtle-nodes.mjs lost-update",
    { workload: "g-counter", script: [PAUSE, "0.2s n0 add 1", "0.2s n0/2 add 2"] },
    exitCode.invalid,
  ],

  // With one node and one client, these bugs cannot appear: they need a peer or a concurrent request.
  ...listCases("mishandled-messages.mjs", "ignores-some refuses-some", inSequence("g-counter")),
  ...listCases("mishandled-messages.mjs", "moves-counter-back polls-stale-records", inSequence("kafka")),
  ["mishandled-messages.mjs ignores-all", { ...inSequence("g-counter"), nodeCount: 2 }, exitCode.invalid],

  ...listCases("durable-lin-kv.mjs", "correct", restart),
  // These bugs appear only under faults that real time does not support, or when a node is killed before its
  // timer fires.
  ...listCases("durable-lin-kv.mjs", "reply-first", inSequence("lin-kv")),
  ...listCases("wal-store.mjs", "reply-first", inSequence("lin-kv")),
  ...listCases("wal-store.mjs", "correct o-sync no-sync no-directory-sync trust-clock trust-log", restart),
  ["constant-replies.mjs", inSequence("echo"), exitCode.invalid],
  ["newest-snapshot.mjs", inSequence("txn-rw-register")],
  ["goes-silent.mjs", inSequence("broadcast"), exitCode.invalid],
  ["exits-midway.mjs no-handler", inSequence("broadcast"), exitCode.crashed],
  ["skips-only-message.mjs", inSequence("kafka"), exitCode.invalid],
  ["newest-total.mjs", inSequence("g-counter")],
  ["local-locks.mjs", lockTwice, exitCode.invalid],
];
