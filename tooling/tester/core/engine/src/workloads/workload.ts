/**
 * A workload defines the operations that clients perform, and the checker that judges them. This type covers
 * Maelstrom's ten workloads (`maelstrom.ts`), the examples, and user-defined workloads (`define/`).
 */
import type { Checker } from "@gossip-glomers/checkers";
import type { Workload as Clients } from "@gossip-glomers/simulator/workloads";
import type { Datum, Operation, ReplyContract } from "@gossip-glomers/trace";
import type { ClientDefinition } from "./define/requests.ts";
import type { FinalPhase } from "./final-phase.ts";
import type { WorkloadOptions } from "./workload-options.ts";

export interface Workload {
  readonly kind: "workload";
  /** Names the workload in reports, and its folder in the store. */
  readonly name: string;
  /** The functions (`:f`) that its histories may contain. */
  readonly functions: readonly string[];
  /** Creates the simulator's operation generators, and the clients that turn operations into requests. */
  createClients(options: WorkloadOptions): Clients;
  /** Set by `defineWorkload`. It lets the clients run in another thread: see `define/remote.ts`. */
  readonly clientDefinition?: ClientDefinition;
  createChecker(options: Pick<WorkloadOptions, "consistencyModels">): Checker;
  /** Whether the workload's checker requires linearizability. */
  readonly checksLinearizability: boolean;
  /** Unless it is switched off, this replaces the final operations of `createClients`. */
  readonly finalPhase: FinalPhase;
  /**
   * Validates an operation of a script.
   * @throws {InvalidValue} if the workload has no such operation, or the value has the wrong shape
   */
  validateOperation(f: string, value: Datum): void;
  /**
   * Lists a few operations in script notation, such as `add 1`. Sending them to two nodes alternately causes
   * a conflict.
   */
  listConflictingOperations(nodeCount: number): readonly string[];
  /**
   * The expected replies. Maelstrom's workloads omit this field, because the diagnostics recognise those
   * workloads from their requests.
   */
  readonly replies?: ReplyContract;
  /**
   * Whether a failed operation got a regular answer, such as "already locked", which the checker verifies.
   */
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
