/**
 * Relates a script's operations to the history of its run, and to the events that the run's first finding
 * cites.
 */
import { countClients, type TestOptions } from "@gossip-glomers/engine";
import type { ScriptedOperation } from "@gossip-glomers/simulator";
import type { Nanoseconds, Operation, Run } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { extractScript } from "./extract-script.ts";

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
