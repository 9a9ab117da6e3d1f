/** Waits for as much of the recovery period as is cheap to simulate. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";

/** Most clusters elect a leader within this time. If one needs longer, the final phase retries its requests. */
const MIN_RECOVERY_NS: Nanoseconds = seconds(0.5);

/**
 * The recovery continues until it has added this share to the run's messages. A quiet cluster therefore gets the
 * whole period, which exposes bugs in slow timers, such as an expiry.
 */
const MAX_MESSAGE_SHARE = 0.05;

const CHECK_INTERVAL_NS: Nanoseconds = seconds(0.1);

export async function waitForShortRecovery(
  { clock, network }: SimulationConfig,
  fullRecovery: Nanoseconds,
): Promise<void> {
  const latestEnd = clock.now() + fullRecovery;
  // Wait for delayed messages, so that the final reads see any damage that they do.
  const earliestEnd = Math.max(clock.now(), network.delaysEndAt) + MIN_RECOVERY_NS;
  const maxSentCount = network.sentCount * (1 + MAX_MESSAGE_SHARE);
  while (clock.now() < latestEnd) {
    if (clock.now() >= earliestEnd && network.sentCount > maxSentCount) return;
    const nextCheck = Math.min(clock.now() + CHECK_INTERVAL_NS, latestEnd);
    await new Promise<void>((resolve) => clock.schedule(nextCheck, resolve));
  }
}
