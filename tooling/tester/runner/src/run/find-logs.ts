import { join } from "node:path";
import type { CompletedRun } from "./run-test.ts";

/**
 * Returns the nodes' log folder, or undefined if the report should not mention it.
 *
 * @param store - the run's folder, as the user would type it
 */
export function findLogs({ subject, options, outcome }: CompletedRun, store: string): string | undefined {
  if (subject.kind !== "module" || !subject.runtime.hasConsole) return undefined;
  const hasPrinted = outcome.events.some(
    (event) => event.kind === "log" && options.nodes.includes(event.node),
  );
  return hasPrinted ? join(store, "node-logs") : undefined;
}
