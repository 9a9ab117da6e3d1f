/**
 * A workload is a value: the operations that clients perform, and the checker that judges them. Maelstrom's
 * ten (`maelstrom.ts`), the examples and a user's file (`define/`) all have this type.
 */
import type { Checker } from "@gossip-glomers/checkers";
import type { Datum, Operation, ReplyContract } from "@gossip-glomers/history";
import type { Workload as Clients, RecoveryProbe } from "@gossip-glomers/simulator/workloads";
import type { FinalPhase } from "./final-phase.ts";
import type { WorkloadOptions } from "./workload-options.ts";

export interface Workload {
  readonly kind: "workload";
  /** Names the workload in reports, and its folder in the store. */
  readonly name: string;
  /** The functions (`:f`) that its histories may contain. */
  readonly functions: readonly string[];
  /** Creates the simulator's part: generators of operations, and clients that turn them into requests. */
  createClients(options: WorkloadOptions): Clients;
  createChecker(options: Pick<WorkloadOptions, "consistencyModels">): Checker;
  /** Whether that checker requires linearizability. */
  readonly checksLinearizability: boolean;
  /** With `--final-phase`, this replaces the final operations of `createClients`. */
  readonly finalPhase: FinalPhase;
  /** For `--probe-recovery`. A workload without one always gets the full recovery. */
  readonly probeRecovery?: RecoveryProbe;
  /**
   * Validates an operation of a script.
   * @throws {InvalidValue} if the workload has no such operation, or the value has the wrong shape
   */
  validateOperation(f: string, value: Datum): void;
  /**
   * Lists a few operations that make two nodes conflict when sent to the nodes in turn. They use script
   * notation, such as `add 1`.
   */
  listConflictingOperations(nodeCount: number): readonly string[];
  /**
   * The expected replies. Maelstrom's workloads omit this field, because the diagnostics recognise those
   * workloads from their requests.
   */
  readonly replies?: ReplyContract;
  /** Whether a failed operation got a regular answer, such as "already locked", which the checker verifies. */
  readonly isAnswer?: (completion: Operation) => boolean;
  /**
   * Whether an operation failed because of the current state, like a cas with a wrong precondition. See
   * `JudgeOptions`.
   */
  readonly isRefusal?: (completion: Operation) => boolean;
}

export function isWorkload(value: unknown): value is Workload {
  return Object(value).kind === "workload" && typeof Object(value).createClients === "function";
}
