/**
 * Detects lost commits in kafka's final phase. If a node acknowledged a commit for a key, the node must list
 * an offset for that key.
 */
import { itemsOf } from "@gossip-glomers/trace";
import type { CompletedCall } from "../run/completed-call.ts";
import type { Omission } from "./final-phase.ts";

/**
 * The operation that lists committed offsets. It requests only committed keys, and returns a map of offsets.
 */
export const LIST_OFFSETS = "list-committed-offsets";

export function findUnlistedCommit({ invocation, completion }: CompletedCall): Omission | undefined {
  const offsets = completion.value;
  if (invocation.f !== LIST_OFFSETS || !(offsets instanceof Map)) return undefined;
  const key = itemsOf(invocation.value)?.find((requested) => !offsets.has(requested));
  return key === undefined ? undefined : { kind: "lost-commit", key };
}
