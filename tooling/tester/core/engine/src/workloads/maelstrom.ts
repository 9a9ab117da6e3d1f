/** Maelstrom's ten workloads (MAELSTROM.md section 10). */
import {
  checkCounter,
  checkEcho,
  checkKafka,
  checkLinearizableByKey,
  checkListAppend,
  checkRwRegister,
  checkSetFull,
  checkUniqueIds,
  LIST_OFFSETS,
} from "@gossip-glomers/checkers";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { validateByExample } from "../script/validate-operation.ts";
import { addRetryStages, type RetryRules, withAskingAgain } from "./ask-again.ts";
import { echoWorkload, uniqueIdsWorkload } from "./echo-and-ids.ts";
import { counterFinalPhase } from "./final-counters.ts";
import { askEveryClient } from "./final-phase.ts";
import { createTransactionFinalPhase } from "./final-transactions.ts";
import { KAFKA_RETRY_RULES, kafkaFinalPhase } from "./kafka/final-phase.ts";
import { createKafkaWorkload } from "./kafka/kafka.ts";
import { createMatchingCas, linKvFinalPhase } from "./lin-kv/final-phase.ts";
import { createLinKvWorkload, isLinKvRefusal } from "./lin-kv/lin-kv.ts";
import { probeEcho, probeLinKv, probeTransactions, probeUniqueIds } from "./recovery-probes.ts";
import {
  createBroadcastWorkload,
  gCounterWorkload,
  gSetWorkload,
  pnCounterWorkload,
} from "./sets-and-counters.ts";
import { createListAppendWorkload, createRwRegisterWorkload } from "./transactions.ts";
import type { Workload } from "./workload.ts";

interface MaelstromWorkload
  extends Pick<Workload, "createClients" | "createChecker" | "finalPhase" | "isRefusal"> {
  /** The functions that a script may use, each with an example value in EDN. */
  readonly examples: { readonly [f: string]: string };
  /**
   * All operation names (`:f`). Defaults to the keys of `examples`. Set it if Jepsen's equivalent test uses
   * additional operations.
   */
  readonly functions?: readonly string[];
  readonly conflictingOperations: readonly string[];
  /**
   * The request types that we may send again at the end of a run. `finalPhase` alone does not fully test
   * these types on every node.
   */
  readonly retryRules?: RetryRules;
}

function toWorkload(name: WorkloadName, parts: MaelstromWorkload): Workload {
  const { createClients, createChecker, finalPhase, examples, functions, conflictingOperations } = parts;
  return {
    kind: "workload",
    name,
    functions: functions ?? Object.keys(examples),
    createClients: (options) => withAskingAgain(createClients(options)),
    createChecker,
    checksLinearizability: name === "lin-kv",
    finalPhase: parts.retryRules === undefined ? finalPhase : addRetryStages(finalPhase, parts.retryRules),
    ...(parts.isRefusal && { isRefusal: parts.isRefusal }),
    validateOperation: (f, value) => validateByExample(name, examples, f, value),
    listConflictingOperations: () => conflictingOperations,
  };
}

function listConflictingTransactions(write: string): readonly string[] {
  return [
    `txn [[:${write} 1 1] [:r 2 nil]]`,
    `txn [[:${write} 2 1] [:r 1 nil]]`,
    "txn [[:r 1 nil] [:r 2 nil]]",
    "txn [[:r 2 nil] [:r 1 nil]]",
  ];
}

const finalReads = { ...askEveryClient({ f: "read", value: null }), asksMaelstromsReads: true };

/** Retries with a delta of 1, because a node may special-case an add of 0, which needs no write. */
const COUNTER_RETRY_RULES: RetryRules = { add: { changeFields: () => ({ delta: 1 }) } };

export const maelstromWorkloads: { readonly [name in WorkloadName]: Workload } = {
  broadcast: toWorkload("broadcast", {
    createClients: createBroadcastWorkload,
    createChecker: () => checkSetFull,
    finalPhase: { ...finalReads, keepsLatency: true },
    retryRules: { broadcast: { changeFields: (_, newValue) => ({ message: newValue }) } },
    examples: { broadcast: "7", read: "nil" },
    conflictingOperations: ["broadcast 1", "broadcast 2", "broadcast 3"],
  }),
  echo: toWorkload("echo", {
    createClients: () => echoWorkload,
    createChecker: () => checkEcho,
    finalPhase: {
      ...askEveryClient({ f: "echo", value: "Please echo once more" }),
      probeRecovery: probeEcho,
    },
    examples: { echo: '"hello"' },
    conflictingOperations: ['echo "a"', 'echo "b"'],
  }),
  "g-counter": toWorkload("g-counter", {
    createClients: () => gCounterWorkload,
    createChecker: () => checkCounter,
    finalPhase: counterFinalPhase,
    retryRules: COUNTER_RETRY_RULES,
    examples: { add: "3", read: "nil" },
    conflictingOperations: ["add 1", "add 2", "add 3"],
  }),
  "g-set": toWorkload("g-set", {
    createClients: () => gSetWorkload,
    createChecker: () => checkSetFull,
    finalPhase: finalReads,
    retryRules: { add: { changeFields: (_, newValue) => ({ element: newValue }) } },
    examples: { add: "7", read: "nil" },
    conflictingOperations: ["add 1", "add 2", "add 3"],
  }),
  kafka: toWorkload("kafka", {
    createClients: createKafkaWorkload,
    createChecker: () => checkKafka,
    finalPhase: kafkaFinalPhase,
    retryRules: KAFKA_RETRY_RULES,
    examples: { send: '[[:send "1" 5]]', poll: "[[:poll]]", assign: '["1" "2"]', crash: "nil" },
    functions: [
      "send",
      "poll",
      "txn",
      "assign",
      "subscribe",
      "crash",
      "debug-topic-partitions",
      LIST_OFFSETS,
    ],
    conflictingOperations: [
      'send [[:send "1" 1]]',
      'send [[:send "1" 2]]',
      'send [[:send "1" 3]]',
      'assign ["1"]',
      'assign ["1"]',
      "poll [[:poll]]",
    ],
  }),
  "lin-kv": toWorkload("lin-kv", {
    createClients: createLinKvWorkload,
    createChecker: () => checkLinearizableByKey,
    finalPhase: { ...linKvFinalPhase, probeRecovery: probeLinKv },
    retryRules: { cas: { changeFields: () => ({}), createAcceptableRequest: createMatchingCas } },
    isRefusal: isLinKvRefusal,
    examples: { read: "[1 nil]", write: "[1 3]", cas: "[1 [3 4]]" },
    conflictingOperations: ["write [1 1]", "write [1 2]", "read [1 nil]", "read [1 nil]"],
  }),
  "pn-counter": toWorkload("pn-counter", {
    createClients: () => pnCounterWorkload,
    createChecker: () => checkCounter,
    finalPhase: counterFinalPhase,
    retryRules: COUNTER_RETRY_RULES,
    examples: { add: "-3", read: "nil" },
    conflictingOperations: ["add 1", "add -2", "add 3"],
  }),
  "txn-list-append": toWorkload("txn-list-append", {
    createClients: createListAppendWorkload,
    createChecker:
      ({ consistencyModels }) =>
      (run, options) =>
        checkListAppend(run, { ...options, consistencyModels }),
    finalPhase: { ...createTransactionFinalPhase("append"), probeRecovery: probeTransactions },
    examples: { txn: "[[:r 1 nil] [:append 1 5]]" },
    conflictingOperations: listConflictingTransactions("append"),
  }),
  "txn-rw-register": toWorkload("txn-rw-register", {
    createClients: createRwRegisterWorkload,
    createChecker:
      ({ consistencyModels }) =>
      (run, options) =>
        checkRwRegister(run, { ...options, consistencyModels }),
    finalPhase: { ...createTransactionFinalPhase("w"), probeRecovery: probeTransactions },
    examples: { txn: "[[:r 1 nil] [:w 1 5]]" },
    conflictingOperations: listConflictingTransactions("w"),
  }),
  "unique-ids": toWorkload("unique-ids", {
    createClients: () => uniqueIdsWorkload,
    createChecker: () => checkUniqueIds,
    finalPhase: { ...askEveryClient({ f: "generate", value: null }), probeRecovery: probeUniqueIds },
    examples: { generate: "nil" },
    conflictingOperations: ["generate", "generate"],
  }),
};
