/** What happened in a run, as the script by which it happens again. */

import type { Run } from "@gossip-glomers/checkers";
import { grudgeIn, shownCut, sidesOf, type TestOptions } from "@gossip-glomers/engine";
import type { Datum, Nanoseconds, Operation } from "@gossip-glomers/history";
import { milliseconds, type Script, type ScriptedFault, seconds } from "@gossip-glomers/simulator";
import type { RunResult } from "../run/run-case.ts";

/** Which operation of the nemesis ends which other one, and what that does. */
const COURSES: ReadonlyMap<string, { readonly end: string; readonly verb: ScriptedFault["verb"] }> = new Map([
  ["start-partition", { end: "stop-partition", verb: "cut" }],
  ["start-one-way", { end: "stop-one-way", verb: "cut" }],
  ["pause", { end: "resume", verb: "pause" }],
  ["kill", { end: "start", verb: "kill" }],
]);

/**
 * What chance has done to single messages, as faults: a link loses what is sent in that millisecond, and so on. It is told only of
 * small runs; in large ones nobody would find the one that matters.
 */
export function accidentsIn(run: Run, latencyMs: number): readonly ScriptedFault[] {
  const begin = run.history[0]?.time ?? 0;
  // What is still under way then has been held up until then, at least.
  const end = (run.events.at(-1)?.at ?? 0) + milliseconds(latencyMs);
  const arrivals = new Map<number, Nanoseconds[]>();
  for (const event of run.events) {
    if (event.kind === "recv") arrivals.set(event.id, [...(arrivals.get(event.id) ?? []), event.at]);
  }
  return [...run.messages.values()].flatMap(({ id, src, dest, at }): ScriptedFault[] => {
    if (at < begin) return [];
    // A timer that is due just when a fault begins was set before it, and comes first.
    const middle = at - begin;
    const half = milliseconds(0.5);
    const moment = { from: Math.max(0, middle - half), to: middle + half, whom: [`${src}->${dest}`] };
    if (run.drops.get(id)?.reason === "loss") return [{ ...moment, verb: "lose" }];
    const [first = end, second] = arrivals.get(id) ?? [];
    const delayMs = Math.round((first - at) / 1e6) - latencyMs;
    return [
      ...(second === undefined ? [] : [{ ...moment, verb: "repeat" as const }]),
      ...(delayMs > 0 ? [{ ...moment, verb: "delay" as const, delayMs }] : []),
    ];
  });
}

/** Operations and faults of the main phase; what comes after it is not for a script to say. */
export function scriptOf(run: Run, { nodes, timeLimitSeconds, concurrency, script }: TestOptions): Script {
  const begin = run.history[0]?.time ?? 0;
  const end = begin + seconds(timeLimitSeconds);
  const main = run.history.filter(({ time }) => time < end);
  return {
    faults: [
      ...faultsIn(main, begin, nodes),
      // These are told in no words but the script's.
      ...(script?.faults ?? []).filter(
        ({ verb }) => verb === "lose" || verb === "delay" || verb === "repeat",
      ),
    ],
    operations:
      script !== null && script.operations.length > 0
        ? script.operations
        : main.flatMap(({ type, process, time, f, value }) =>
            type !== "invoke" || process === "nemesis"
              ? []
              : [{ at: time - begin, thread: process % concurrency, f, value }],
          ),
  };
}

/**
 * At which times of the script the operations stand that the first finding names. In real time they begin a little later than the script
 * says, so each is found by its place among those of its client.
 */
export function timesNamed({ ending, options }: RunResult): ReadonlySet<number> {
  if (ending.kind === "crashed") return new Set();
  const { history } = ending.judged.run;
  const { operations } = scriptOf(ending.judged.run, options);
  const threadOf = ({ process }: Operation): number => Number(process) % options.concurrency;
  return new Set(
    ending.judged.findings[0]?.operations.flatMap((index) => {
      const named = history[index];
      if (named === undefined || named.process === "nemesis") return [];
      const begun = history.filter(
        (one) => one.index <= index && one.type === "invoke" && threadOf(one) === threadOf(named),
      );
      const match = operations.filter(({ thread }) => thread === threadOf(named))[begun.length - 1];
      return match === undefined ? [] : [match.at];
    }),
  );
}

function faultsIn(
  main: readonly Operation[],
  begin: Nanoseconds,
  nodes: readonly string[],
): readonly ScriptedFault[] {
  // Each is there twice, when it begins and when it is done.
  const deeds = main.filter(({ process }) => process === "nemesis");
  const faults: ScriptedFault[] = [];
  for (let index = 1; index < deeds.length; index += 2) {
    const [asked, done] = [deeds[index - 1], deeds[index]];
    const course = COURSES.get(done?.f ?? "");
    if (asked === undefined || done === undefined || course === undefined) continue;
    const whom = victimsIn(done.value, nodes);
    const over = deeds.find(({ f }, later) => later > index && f === course.end);
    const to = over === undefined ? Number.POSITIVE_INFINITY : over.time - begin;
    if (whom.length > 0 && to > asked.time - begin)
      faults.push({ from: asked.time - begin, to, verb: course.verb, whom });
  }
  return faults;
}

/** `{"n1" :killed}` → n1; `[:isolated {"n0" #{"n1"}}]` → n1->n0, or the side that was cut off. */
function victimsIn(value: Datum, nodes: readonly string[]): readonly string[] {
  if (value instanceof Map) return [...value.keys()].map(String);
  const unheard = grudgeIn(value) ?? new Map<string, ReadonlySet<string>>();
  const { sides, cutOff } = shownCut({ sides: sidesOf(nodes, unheard), unheard });
  if (sides.length === 2) return cutOff;
  return [...unheard].flatMap(([receiver, sources]) =>
    [...sources].map((source) => `${source}->${receiver}`),
  );
}
