/** Measures the CPU time and peak memory of a Node process, including its threads and the copies that it starts. */
import { readFileSync } from "node:fs";

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMegabytes: number;
}

/**
 * A module to preload with `--import`. On exit, the process appends its usage to the file that the variable
 * `USAGE_FILE` names, as does each child that inherits the option.
 */
export const REPORT_USAGE: string = `data:text/javascript,${encodeURIComponent(`
  import { appendFileSync } from "node:fs";
  import { isMainThread } from "node:worker_threads";
  const report = () => appendFileSync(process.env.USAGE_FILE, JSON.stringify(process.resourceUsage()) + " ");
  if (isMainThread) process.on("exit", report);
`)}`;

/** Adds up the reports in a file. Returns null if there is none, because the process was killed. */
export function readUsage(usageFile: string): Usage | null {
  const reports = readFileSync(usageFile, "utf8").trimEnd();
  if (reports === "") return null;
  let cpuSeconds = 0;
  let peakMegabytes = 0;
  for (const report of reports.split(" ")) {
    const usage: NodeJS.ResourceUsage = JSON.parse(report);
    cpuSeconds += (usage.userCPUTime + usage.systemCPUTime) / 1e6;
    peakMegabytes += (usage.maxRSS * 1024) / 1e6;
  }
  return { cpuSeconds, peakMegabytes };
}

export function formatUsage({ cpuSeconds, peakMegabytes }: Usage): string {
  return `${cpuSeconds.toFixed(2).padStart(6)} s ${peakMegabytes.toFixed(0).padStart(5)} MB`;
}
