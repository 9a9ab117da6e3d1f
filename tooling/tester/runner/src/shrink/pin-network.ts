/**
 * Pins a run's network, so that removing an operation does not change what happens to other messages.
 *
 * The network draws random numbers message by message, so any removal would change every later latency and
 * loss. There are two ways to prevent that:
 *
 * - `pinDraws` gives each message its original draws, which reproduces the run exactly. But messages still
 *   queue behind each other at their receiver, so a removal can move other deliveries.
 * - `pinArrivals` gives each message its original arrival time, whatever else is removed. But a delivery can
 *   swap places with a timer that is due at the same instant.
 *
 * No command line can express a pinned network. script-network.ts converts one to a script.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import { createPin } from "@gossip-glomers/simulator";
import { involvesClient, type Run } from "@gossip-glomers/trace";
import { recordArrivals } from "./arrivals.ts";
import { withLatency, withScript } from "./changes.ts";
import { withActualKills } from "./extract-script.ts";

/** @param options - the options of `run`, which may have been converted to a script */
export function pinDraws(run: Run, options: TestOptions): TestOptions {
  const messages = [...run.messages.values()].filter((message) => !involvesClient(message));
  return {
    ...withActualKills(run, options),
    pinnedNetwork: { kind: "draws", pins: messages.map(createPin) },
  };
}

/**
 * The result keeps fault options such as `loss`, even though the pins override them. Setting an option
 * records its fault in the history, and the diagnosis relies on those records.
 *
 * @param options - the options of `run`, converted to a script
 */
export function pinArrivals(run: Run, options: TestOptions): TestOptions {
  const { script, pins } = recordArrivals(run, withActualKills(run, options), { breaksTies: true });
  return {
    ...withScript(withLatency(options, 0), script),
    pinnedNetwork: { kind: "arrivals", pins, defaultDelayMs: options.latencyMs },
  };
}
