/**
 * Converts the latencies, losses and duplicates of a run's messages to scripted faults, which a command can
 * repeat and the shrinker can remove one by one.
 *
 * A scripted fault affects all messages on a link for a while, so it cannot tell apart two messages that are
 * sent at the same instant. The conversion may therefore lose the failure, and we offer several variants.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import {
  type Delays,
  milliseconds,
  PIN_REACH_NS,
  type Pin,
  type ScriptedFault,
} from "@gossip-glomers/simulator";
import { NS_PER_MS, type Run } from "@gossip-glomers/trace";
import { formatLink, recordArrivals } from "./arrivals.ts";
import { getScript, withLatency, withReliableNetwork, withScript } from "./changes.ts";

/** How to treat simultaneous messages. */
interface TieRules {
  /** See `recordArrivals`. */
  readonly breaksTies?: boolean;
  /** See `listLinkFaults`. */
  readonly winner?: "first" | "last";
}

type Effect = Pick<ScriptedFault, "verb" | "delayMs">;

/**
 * Lists scripts that may reproduce the run on a reliable network, from the most readable to the most faithful.
 *
 * @param options - the options of `run`, converted to a script
 * @param latencyMs - the mean latency of the network before it was pinned
 */
export function listScriptedNetworks(
  run: Run,
  options: TestOptions,
  latencyMs: number,
): readonly TestOptions[] {
  const { pinnedNetwork: _, ...reliable } = withReliableNetwork(options);
  function convert(baseMs: number, { breaksTies = false, winner = "first" }: TieRules = {}): TestOptions {
    const { script, pins } = recordArrivals(run, options, { breaksTies });
    const added = [...Map.groupBy(pins, formatLink)]
      .flatMap(([link, onLink]) => listLinkFaults(link, onLink, baseMs, winner))
      .toSorted((a, b) => a.from - b.from);
    // `recordArrivals` adjusted the times in `script` for zero latency. With any other latency, use the
    // original script.
    const { faults, operations } = baseMs === 0 ? script : getScript(options);
    return withScript(withLatency(reliable, baseMs), { operations, faults: [...faults, ...added] });
  }
  const withMeanLatency = convert(latencyMs);
  const { faults, operations } = getScript(withMeanLatency);
  const given = new Set(getScript(options).faults);
  // The most readable variant drops the added delays, and keeps only losses, duplicates and the original
  // faults.
  const withoutJitter = faults.filter((fault) => given.has(fault) || fault.verb !== "delay");
  return [
    withScript(withMeanLatency, { faults: withoutJitter, operations }),
    withMeanLatency,
    convert(0),
    convert(0, { breaksTies: true }),
    convert(0, { breaksTies: true, winner: "last" }),
  ];
}

/**
 * Lists faults that reproduce what happened to each message on a link. Each fault's interval extends halfway
 * to the previous and next message, so the fault still applies if an edit shifts the send time slightly.
 *
 * @param winner - which message decides the fault, if several were sent at one instant
 */
function listLinkFaults(
  link: string,
  pins: readonly Required<Pin>[],
  latencyMs: number,
  winner: "first" | "last",
): readonly ScriptedFault[] {
  const faults: ScriptedFault[] = [];
  const instants = [...Map.groupBy(pins, ({ at }) => at)];
  for (const [index, [at, simultaneous]] of instants.entries()) {
    const pin = simultaneous.at(winner === "first" ? 0 : -1);
    if (pin === undefined) continue;
    const previous = instants[index - 1]?.[0] ?? Number.NEGATIVE_INFINITY;
    const next = instants[index + 1]?.[0] ?? Number.POSITIVE_INFINITY;
    const from = Math.max(0, at - PIN_REACH_NS, Math.ceil((previous + at) / 2));
    const to = Math.min(at + PIN_REACH_NS, Math.ceil((at + next) / 2));
    for (const effect of listEffects(pin.delays, latencyMs)) {
      const last = faults.at(-1);
      const continuesLast = last?.to === from && last.verb === effect.verb && last.delayMs === effect.delayMs;
      if (continuesLast) faults[faults.length - 1] = { ...last, to };
      else faults.push({ ...effect, from, to, targets: [link] });
    }
  }
  return faults;
}

/** Lists the faults that reproduce one message's loss, duplication or delay beyond `latencyMs`. */
function listEffects([firstMs, secondMs]: Delays, latencyMs: number): readonly Effect[] {
  if (firstMs === undefined) return [{ verb: "lose" }];
  const effects: Effect[] = [];
  const delay = milliseconds(firstMs - latencyMs);
  if (delay > 0) effects.push({ verb: "delay", delayMs: delay / NS_PER_MS });
  if (secondMs !== undefined) {
    const gap = milliseconds(secondMs - firstMs);
    effects.push(gap === 0 ? { verb: "repeat" } : { verb: "repeat", delayMs: gap / NS_PER_MS });
  }
  return effects;
}
