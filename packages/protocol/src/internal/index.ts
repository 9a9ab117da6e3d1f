/**
 * Helpers that `kv-client`, the solutions and the tester share with this package. Nothing under `internal` is
 * part of the public API, and any release may change it.
 *
 * `kv-client` loads this entry point in every node, and the playground loads it in a browser. Large data and
 * code that needs Node.js therefore have their own entry points, in the subfolders.
 */

export { BatchBudget } from "../batch-budget.ts";
export { checkOptions, type OptionRule, type OptionRules } from "../check-options.ts";
export { checkEnvelope } from "../contract/check.ts";
export { serviceContracts, workloadContracts } from "../contract/workloads.ts";
export { markCallError } from "../error/call-error.ts";
export { type InvalidArgumentError, isInvalidArgumentError } from "../error/invalid-argument.ts";
export { type ErrorDefinition, errorDefinition, errorRegistry } from "../error/registry.ts";
export { describeException } from "../exception.ts";
export { Journals, SimulatedDisk } from "../journal.ts";
export { whenAborted } from "../node/when-aborted.ts";
export { completeOptions, type OptionOverrides } from "../options.ts";
export { parseJson } from "../parse-json.ts";
export { isReceivedMessage } from "../received-message.ts";
export { RttEstimator, type RttEstimatorOptions } from "../rtt-estimator.ts";
export { createLinKv, createLinTso } from "../services/linearizable.ts";
export { createLwwKv } from "../services/lww-kv.ts";
export { createSeqKv, type SeqKvPolicy } from "../services/seq-kv.ts";
export type { Draw, Service, ServiceReply, ServiceRequest, ValueType } from "../services/service.ts";
export { createSchemaCheck } from "../standard-schema.ts";
export { UsageError } from "../stdio/read-options.ts";
