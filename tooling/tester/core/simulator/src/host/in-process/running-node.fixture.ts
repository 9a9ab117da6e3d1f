import type { RunningNode } from "./in-process-host.ts";
import { simulatedGlobals } from "./simulated-globals.ts";

/** Returns a node whose clock stands still, whose random numbers are all 0.5, and whose timers never fire. */
export function createRunningNode(
  name: string,
  delaysMs = new Set<number>(),
  log: string[] = [],
): RunningNode {
  const globals = simulatedGlobals({
    now: () => 7,
    wallTime: () => 1000,
    random: () => 0.5,
    setTimer(delayMs) {
      delaysMs.add(delayMs);
      return { cancel: () => void delaysMs.delete(delayMs) };
    },
    log: (level, line) => void log.push(`${level} ${line}`),
  });
  return { name, globals, print() {} };
}
