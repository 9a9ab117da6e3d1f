/**
 * The building blocks of workloads. `glomers check` loads workloads for their checkers, and this separate
 * entry point saves it from loading the rest of the simulator.
 */
export type { FailedRequest, FailedRequests } from "./client/failed-requests.ts";
export { RpcTimeout } from "./client/network-client.ts";
export {
  filter,
  mix,
  once,
  phases,
  processLimit,
  stagger,
  staggerEndless,
  timeLimit,
} from "./generator/combinators.ts";
export type {
  Generator,
  Invocation,
  OpSpec,
} from "./generator/generator.ts";
export {
  type AssignedQuestion,
  askInTurns,
  askQuestions,
  type CompletedOperation,
  type Question,
} from "./generator/questions.ts";
export { repeat, sleep, unfold } from "./generator/sources.ts";
export {
  any,
  eachThread,
  independentKeys,
  reserve,
} from "./generator/threads.ts";
export { Random } from "./random/random.ts";
export type {
  Completion,
  Connection,
  FinalStage,
  GeneratorOptions,
  RecoveryProbe,
  Workload,
  WorkloadClient,
} from "./run/workload.ts";
export * from "./vocabulary.ts";
