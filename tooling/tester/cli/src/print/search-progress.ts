/** Shows on stderr that a checker's search is still running. */
import type { SearchMonitor } from "@gossip-glomers/checkers";
import type { Output } from "../terminal/context.ts";

/** Most searches end sooner, and print nothing. */
const FIRST_REPORT_AFTER_MS = 1_500;
const REPORT_INTERVAL_MS = 3_000;

/** @param now a monotonic clock in milliseconds */
export function createSearchMonitor(
  output: Pick<Output, "printError">,
  now: () => number = () => performance.now(),
): SearchMonitor {
  let startedAt: number | null = null;
  let nextReportMs = FIRST_REPORT_AFTER_MS;
  return {
    onProgress({ steps, maxSteps }) {
      startedAt ??= now();
      const elapsedMs = now() - startedAt;
      if (elapsedMs < nextReportMs) return;
      nextReportMs = elapsedMs + REPORT_INTERVAL_MS;
      const seconds = Math.round(elapsedMs / 1000);
      const percent = Math.floor((100 * steps) / maxSteps);
      output.printError(
        `Checking for ${seconds} s: this search has used ${percent} % of its step limit. Ctrl-C stops it.`,
      );
    },
  };
}
