/**
 * A benchmark preloads this module into `glomers` to limit and measure the CPU time of all its threads. After
 * `BENCH_CPU_SECONDS`, it interrupts the command as Ctrl-C would. On exit, it reports the CPU seconds used.
 */
import { writeSync } from "node:fs";
import { isMainThread } from "node:worker_threads";

const POLL_INTERVAL_MS = 100;
/** The file descriptor of the extra pipe that measure-search.ts opens. */
const REPORT_FD = 3;

function readCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

if (isMainThread) {
  const timer = setInterval(() => {
    if (readCpuSeconds() < Number(process.env.BENCH_CPU_SECONDS)) return;
    clearInterval(timer);
    process.kill(process.pid, "SIGINT");
  }, POLL_INTERVAL_MS);
  timer.unref();
  process.on("exit", () => writeSync(REPORT_FD, String(readCpuSeconds())));
}
