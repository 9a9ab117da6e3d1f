/** Makes the run that a table or picture shows, and reads from it. */
import {
  type Server,
  type SimulatedMessage,
  type SimulatedRun,
  type SimulateOptions,
  simulate,
} from "@gossip-glomers/cli/simulate";

/** Runs seed 1, for the 20 s of an official test unless the options have a script. */
export async function runOnce(server: Server, options: SimulateOptions): Promise<SimulatedRun> {
  const runs: SimulatedRun[] = [];
  await simulate(server, { ...options, timeLimit: 20, seeds: [1] }, (run) => void runs.push(run));
  const [run] = runs;
  if (run === undefined) throw new Error("simulate has reported no run");
  return run;
}

export function listServerMessages({ messages }: SimulatedRun): SimulatedMessage[] {
  return messages.filter(({ src, dest }) => !src.startsWith("c") && !dest.startsWith("c"));
}

/** Follows keys and indexes into JSON. Returns undefined where the path ends early. */
export function readPath(json: unknown, ...path: readonly (string | number)[]): unknown {
  let value = json;
  for (const key of path) {
    if (typeof value !== "object" || value === null) return undefined;
    value = Reflect.get(value, key);
  }
  return value;
}

/** Returns the items of the array or object at a path, or none. */
export function listAtPath(json: unknown, ...path: readonly (string | number)[]): unknown[] {
  return Object.values(readPath(json, ...path) ?? {});
}
