/**
 * Replaces the random draws of a run's network by scripted faults.
 *
 * The network draws random numbers message by message, so removing one operation would change every later
 * latency and loss. A pinned network is not random: each message is delayed, lost or duplicated like the
 * original message that was closest in time on the same link. The shrinker can then remove these faults like
 * any others.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import {
  groupBy,
  involvesClient,
  listFaultsOnMessage,
  type Nanoseconds,
  type Run,
  type SendEvent,
} from "@gossip-glomers/history";
import { milliseconds, type ScriptedFault } from "@gossip-glomers/simulator";
import { getScript, withLatency, withScript } from "./changes.ts";

/** A message's pinned fault covers this much time on either side of it, unless another message is closer. */
const REACH_NS = milliseconds(50);

type Effect = Pick<ScriptedFault, "verb" | "delayMs">;

/** @param options - the options of `run`, converted to a script */
export function pinNetwork(run: Run, options: TestOptions): TestOptions {
  // Faults can only add latency, so replace a random latency with 0 plus scripted delays.
  const latencyMs = options.latencyDistribution === "constant" ? options.latencyMs : 0;
  const calm = { ...withLatency(options, latencyMs), loss: 0, duplicate: 0, reorderMs: 0 };
  const end = findEndOfMainPhase(run, options);
  const messages = [...run.messages.values()].filter(
    (message) => !involvesClient(message) && message.at <= end,
  );
  const pins: ScriptedFault[] = [];
  for (const [link, onLink] of groupBy(messages, ({ src, dest }) => `${src}->${dest}`)) {
    const instants = [...groupBy(onLink, ({ at }) => at)];
    for (const [index, [at, [message]]] of instants.entries()) {
      if (message === undefined) continue;
      const previous = instants[index - 1]?.[0] ?? Number.NEGATIVE_INFINITY;
      const next = instants[index + 1]?.[0] ?? Number.POSITIVE_INFINITY;
      const from = Math.max(0, at - REACH_NS, Math.ceil((previous + at) / 2));
      const to = Math.min(at + REACH_NS, Math.ceil((at + next) / 2));
      for (const effect of listEffects(run, message, calm))
        pins.push({ ...effect, from, to, targets: [link] });
    }
  }
  const { faults, operations } = getScript(options);
  return withScript(calm, { operations, faults: [...faults, ...pins.toSorted((a, b) => a.from - b.from)] });
}

/** The random faults of the network end with the main phase. */
function findEndOfMainPhase(run: Run, options: TestOptions): Nanoseconds {
  const { faults, operations } = getScript(options);
  if (operations.length === 0) return options.timeLimitSeconds * 1e9;
  const completions = run.history
    .filter(({ process }) => process !== "nemesis")
    .slice(0, 2 * operations.length);
  const faultEnds = faults.map(({ to }) => to).filter(Number.isFinite);
  return Math.max(completions.at(-1)?.time ?? 0, ...faultEnds);
}

/** Lists what happened to a message beyond what the latency, the slow nodes and the script explain. */
function listEffects(run: Run, message: SendEvent, { latencyMs, slowMs }: TestOptions): readonly Effect[] {
  const { id, at, src, dest } = message;
  const scripted = listFaultsOnMessage(run, message)
    .flatMap((fault) => ("links" in fault ? fault.links : []))
    .filter((link) => link[0] === src && link[1] === dest);
  const drop = run.drops.get(id);
  if (drop?.reason === "loss") return scripted.some((link) => link[3] === 0) ? [] : [{ verb: "lose" }];
  const arrivedAt = run.deliveries.get(id) ?? drop?.at;
  if (arrivedAt === undefined) return [];

  let explainedMs = latencyMs + (slowMs.get(src) ?? 0) + (slowMs.get(dest) ?? 0);
  for (const [, , delayMs, copies] of scripted) explainedMs += copies === 1 ? delayMs : 0;
  const effects: Effect[] = [];
  const delay = arrivedAt - at - milliseconds(explainedMs);
  if (delay > 0) effects.push({ verb: "delay", delayMs: delay / 1e6 });
  const repeatedAt = run.repeats.get(id);
  if (repeatedAt !== undefined && scripted.every((link) => link[3] === 1)) {
    const delayMs = (repeatedAt - arrivedAt) / 1e6;
    effects.push(delayMs === 0 ? { verb: "repeat" } : { verb: "repeat", delayMs });
  }
  return effects;
}
