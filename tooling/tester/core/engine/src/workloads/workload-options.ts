import type { Layout } from "@gossip-glomers/protocol/topology";

/**
 * The test options that workloads read. Deriving this type from `TestOptions` would create an import cycle,
 * because option parsing depends on the workloads.
 */
export interface WorkloadOptions {
  readonly nodes: readonly string[];
  readonly concurrency: number;
  readonly latencyMs: number;
  readonly recoverySeconds: number;
  readonly topology: Layout;
  readonly consistencyModels: readonly string[];
  /** Null selects the workload's default. */
  readonly keyCount: number | null;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  /** The fraction of kafka operations that are `assign`. The default matches the latest Maelstrom. */
  readonly assignShare?: number | null;
  /** Whether each client of lin-kv updates a key of its own. */
  readonly ownKeys?: boolean;
  /** Whether the final phase may read a key on one node instead of all. */
  readonly hasShortEnding?: boolean;
}
