/**
 * The names that `-w` accepts. They are kept separate from the registry, so that a page can list them without
 * first loading every workload and checker.
 */
import type { WorkloadName } from "@gossip-glomers/protocol";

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

/** Each example's source is `examples/<name>.ts`. */
export const exampleNames: readonly string[] = ["bank", "kv", "multi-register", "mutex", "queue", "register"];
