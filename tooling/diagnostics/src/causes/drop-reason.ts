import type { Run } from "@gossip-glomers/checkers";
import type { DropReason, SendEvent } from "@gossip-glomers/history";

/** Returns why the network dropped these messages, or null if the reasons differ. */
export function findCommonDropReason(run: Run, messages: readonly SendEvent[]): DropReason | null {
  const [reason = null, ...otherReasons] = messages.map(({ id }) => run.drops.get(id)?.reason ?? null);
  return otherReasons.every((other) => other === reason) ? reason : null;
}
