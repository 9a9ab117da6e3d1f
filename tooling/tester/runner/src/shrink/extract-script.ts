/** Turns what happened in a run into a script that reproduces it. */

import { countClients, type RunOutcome, type TestOptions } from "@gossip-glomers/engine";
import { milliseconds, type Script, type ScriptedFault, seconds } from "@gossip-glomers/simulator";
import {
  type Fault,
  type Grudge,
  listFaults,
  type Nanoseconds,
  type Operation,
  type Run,
  runOfEvents,
  summarizePartition,
} from "@gossip-glomers/trace";

/** Returns the outcome's `Run`. A crashed run was never judged, so we build its `Run` from the events. */
export function getRun(outcome: RunOutcome): Run {
  return outcome.kind === "judged" ? outcome.judged.run : runOfEvents(outcome.events);
}

/**
 * Converts each random loss, duplication and delay into a scripted fault on that link, for the millisecond in
 * which the message was sent. This is useful only for small runs, where the list stays short enough to read.
 */
export function extractMessageFaults(run: Run, latencyMs: number): readonly ScriptedFault[] {
  // A message that is still in flight at the end was delayed at least until then.
  const end = (run.events.at(-1)?.at ?? 0) + milliseconds(latencyMs);
  return [...run.messages.values()].flatMap(({ id, src, dest, at }): ScriptedFault[] => {
    // Start the fault slightly before the send. With equal times, a node's timer would fire first, and its
    // message would escape the fault.
    const halfWindow = milliseconds(0.5);
    const window = {
      from: Math.max(0, at - halfWindow),
      to: at + halfWindow,
      targets: [`${src}->${dest}`],
    };
    if (run.drops.get(id)?.reason === "loss") return [{ ...window, verb: "lose" }];
    const first = run.deliveries.get(id) ?? end;
    const delayMs = Math.round((first - at) / 1e6 - latencyMs);
    const faults: ScriptedFault[] = [];
    if (run.repeats.has(id)) faults.push({ ...window, verb: "repeat" });
    if (delayMs > 0) faults.push({ ...window, verb: "delay", delayMs });
    return faults;
  });
}

/** Extracts the operations and faults of the main phase. A script does not control the final phase. */
export function extractScript(run: Run, options: TestOptions): Script {
  const { nodes, timeLimitSeconds, script } = options;
  const end = seconds(timeLimitSeconds);
  const mainPhase = run.history.filter(({ time, final }) => time < end && final !== true);
  const isScripted = script !== null && script.operations.length > 0;
  return {
    faults: [
      ...extractNemesisFaults(run, end, nodes),
      // Copy link faults from the script, because the history records only the combined effect of overlapping
      // ones.
      ...(script?.faults ?? []).filter(
        ({ verb }) => verb === "lose" || verb === "delay" || verb === "repeat",
      ),
    ],
    operations: isScripted ? script.operations : extractOperations(mainPhase, countClients(options)),
  };
}

/**
 * Updates the script's event-triggered kills. Moves each kill to the time when it actually happened in `run`.
 * Drops kills that were never triggered.
 */
export function withActualKills(run: Run, options: TestOptions): TestOptions {
  const { script } = options;
  const waitsForEvent = ({ point }: ScriptedFault): boolean => point !== undefined;
  if (script === null || !script.faults.some(waitsForEvent)) return options;
  const timed = script.faults.filter((fault) => !waitsForEvent(fault));
  const triggered = extractScript(run, options).faults.filter(waitsForEvent);
  return {
    ...options,
    script: { ...script, faults: [...timed, ...triggered].toSorted((a, b) => a.from - b.from) },
  };
}

function extractOperations(mainPhase: readonly Operation[], concurrency: number): Script["operations"] {
  return mainPhase.flatMap(({ type, process, time, f, value }) => {
    if (type !== "invoke" || process === "nemesis") return [];
    return [{ at: time, thread: process % concurrency, f, value }];
  });
}

/** Converts the faults that the nemesis started before `end` into scripted faults. */
function extractNemesisFaults(
  run: Run,
  end: Nanoseconds,
  nodes: readonly string[],
): readonly ScriptedFault[] {
  const injected = listFaults(run).filter(({ from, startedBy }) => startedBy !== null && from < end);
  const scripted: ScriptedFault[] = [];
  // Nodes that the same nemesis operation affected share one script line.
  for (const group of Map.groupBy(injected, ({ startedBy }) => startedBy?.operation).values()) {
    const [first] = group;
    if (first === undefined) continue;
    const from = first.startedBy?.invokedAt ?? first.from;
    const healedAt = findHealingTime(group);
    const to = healedAt < end ? healedAt : Number.POSITIVE_INFINITY;
    if (to <= from) continue;
    const lines = sortByHealingOrder(run, group).flatMap((fault) => toUntimedLines(fault, nodes));
    for (const line of mergeTargets(lines)) {
      // Start an event-triggered kill 1 ns early, so that it is armed when the event occurs.
      const lead = line.point === undefined ? 0 : Math.min(1, from);
      scripted.push({ ...line, from: from - lead, to: to - lead });
    }
  }
  return scripted;
}

/**
 * Sorts faults by the order in which their nodes were resumed or restarted. The order matters: a script line
 * heals its nodes in the listed order, and the first node to heal sends its messages first.
 */
function sortByHealingOrder(run: Run, group: readonly Fault[]): readonly Fault[] {
  const findPosition = (fault: Fault): number => {
    const statuses = fault.endedBy && run.history[fault.endedBy.operation]?.value;
    return "node" in fault && statuses instanceof Map ? [...statuses.keys()].indexOf(fault.node) : -1;
  };
  return group.toSorted((a, b) => findPosition(a) - findPosition(b));
}

/** A line of a script, without its start and end times. */
type UntimedLine = Omit<ScriptedFault, "from" | "to">;

/** Merges lines that differ only in their targets. */
function mergeTargets(lines: readonly UntimedLine[]): readonly UntimedLine[] {
  const merged = new Map<string, UntimedLine>();
  for (const { targets, ...rest } of lines) {
    const key = JSON.stringify(rest);
    merged.set(key, { ...rest, targets: [...(merged.get(key)?.targets ?? []), ...targets] });
  }
  return [...merged.values()];
}

/**
 * Returns the time when the faults ended. If a node was killed while paused, we treat the pause as endless.
 * Ending the pause in the script would resume the node and let it handle its queued messages.
 */
function findHealingTime(group: readonly Fault[]): Nanoseconds {
  const healed = group.find(({ endedBy }) => endedBy !== null);
  if (healed?.endedBy) return healed.endedBy.invokedAt;
  const replaced = group.find(({ kind }) => kind !== "pause");
  return replaced?.to ?? Number.POSITIVE_INFINITY;
}

/** Converts a fault to script lines. Returns none for faults that are reproduced by other means. */
function toUntimedLines(fault: Fault, nodes: readonly string[]): readonly UntimedLine[] {
  switch (fault.kind) {
    case "partition":
    case "one-way":
      return [{ verb: "cut", targets: listCutTargets(fault.grudge, nodes) }];
    case "pause":
      return [{ verb: "pause", targets: [fault.node] }];
    case "kill": {
      const line: UntimedLine = { verb: fault.lost === null ? "kill" : "power-loss", targets: [fault.node] };
      return [fault.point === null ? line : { ...line, point: fault.point }];
    }
    case "clock":
      return [{ verb: "clock", targets: [fault.node], skew: fault.skew }];
    case "straggle":
      return fault.links.map(([src, dest, delayMs, copies]) => ({
        verb: copies > 1 ? "repeat" : "delay",
        targets: [`${src}->${dest}`],
        delayMs,
      }));
    case "exit":
    case "links":
    case "impairment":
      return [];
  }
}

/**
 * If the partition has two sides, returns the isolated nodes. Otherwise returns each blocked link, such as
 * `n1->n0`.
 */
function listCutTargets(grudge: Grudge, nodes: readonly string[]): readonly string[] {
  const { sides, cutOff } = summarizePartition(grudge, nodes);
  if (sides.length === 2) return cutOff;
  return [...grudge].flatMap(([receiver, sources]) => [...sources].map((source) => `${source}->${receiver}`));
}
