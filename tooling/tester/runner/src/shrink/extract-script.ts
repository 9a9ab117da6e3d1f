/** Turns what happened in a run into a script that reproduces it. */

import { countClients, type RunOutcome, type TestOptions } from "@gossip-glomers/engine";
import {
  milliseconds,
  type Script,
  type ScriptedFault,
  type ScriptedOperation,
  seconds,
} from "@gossip-glomers/simulator";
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
import type { CompletedRun } from "../run/run-test.ts";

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
  const struck = extractScript(run, options).faults.filter(waitsForEvent);
  return {
    ...options,
    script: { ...script, faults: [...timed, ...struck].toSorted((a, b) => a.from - b.from) },
  };
}

function extractOperations(mainPhase: readonly Operation[], concurrency: number): Script["operations"] {
  return mainPhase.flatMap(({ type, process, time, f, value }) => {
    if (type !== "invoke" || process === "nemesis") return [];
    return [{ at: time, thread: process % concurrency, f, value }];
  });
}

/**
 * Maps each scripted operation to its completion in the history. A client's nth operation matches that
 * client's nth completion.
 */
export function findCompletions(
  run: Run,
  options: TestOptions,
): ReadonlyMap<ScriptedOperation, Operation | undefined> {
  const completions = run.history.filter(({ type, process }) => type !== "invoke" && process !== "nemesis");
  const byThread = Map.groupBy(completions, ({ process }) => Number(process) % countClients(options));
  const operations = (options.script?.operations ?? []).toSorted((a, b) => a.at - b.at);
  return new Map(operations.map((operation) => [operation, byThread.get(operation.thread)?.shift()]));
}

/** Returns the time of the last event that the failure's report cites. */
export function findFailureTime({ outcome }: CompletedRun): Nanoseconds {
  const end = outcome.events.at(-1)?.at ?? 0;
  if (outcome.kind === "crashed") return end;
  const { run, findings } = outcome.judged;
  const times = (findings[0]?.story.steps ?? []).map(({ at, arrives }) => arrives ?? at);
  return times.length === 0 ? (run.history.at(-1)?.time ?? end) : Math.max(...times);
}

/**
 * Returns the scripted start time of each operation cited by the first finding. We match a client's nth
 * invocation to its nth scripted operation. Matching by time would fail, because operations start slightly
 * late in real time.
 */
export function findCitedTimes({ outcome, options }: CompletedRun): ReadonlySet<number> {
  if (outcome.kind === "crashed") return new Set();
  const { history } = outcome.judged.run;
  const { operations } = extractScript(outcome.judged.run, options);
  const findThread = ({ process }: Operation): number => Number(process) % countClients(options);
  const times = new Set<number>();
  for (const index of outcome.judged.findings[0]?.operations ?? []) {
    const cited = history[index];
    if (cited === undefined || cited.process === "nemesis") continue;
    const thread = findThread(cited);
    // List the thread's invocations up to and including `cited`. The last invocation belongs to the cited
    // operation, even if `cited` is a completion.
    const invocations = history.filter(
      (op) => op.index <= index && op.type === "invoke" && findThread(op) === thread,
    );
    const scripted = operations.filter((operation) => operation.thread === thread)[invocations.length - 1];
    if (scripted !== undefined) times.add(scripted.at);
  }
  return times;
}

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
    for (const line of mergeTargets(
      sortByHealingOrder(run, group).flatMap((fault) => toUntimedLines(fault, nodes)),
    )) {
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
