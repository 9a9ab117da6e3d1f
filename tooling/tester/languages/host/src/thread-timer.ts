/**
 * Measures how much time another thread of this process uses, for a watchdog. Waiting for a CPU does not
 * count, because a busy machine would make a correct node look stuck. Being blocked counts, because the
 * thread may be blocked forever.
 *
 * Only Linux exposes thread states, in /proc. Elsewhere, each sample counts as `SAMPLE_INTERVAL_MS`. Even
 * this fallback excludes time when the process is suspended or the laptop is asleep.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { basename } from "node:path";

export const SAMPLE_INTERVAL_MS = 50;

/** The unit of CPU time in /proc, USER_HZ. */
const MS_PER_TICK = 10;

/** The indexes of the fields after the thread's name, in proc_pid_stat(5). */
const STAT_FIELD = { state: 0, userTicks: 11, systemTicks: 12 } as const;

interface ThreadStatus {
  /** Whether the thread is waiting for an event, rather than for a CPU or the disk. */
  readonly isAsleep: boolean;
  readonly cpuMs: number;
}

/** Returns the operating system's id of the calling thread, or 0 if it is unknown. */
export function getThreadId(): number {
  try {
    return Number(basename(readlinkSync("/proc/thread-self")));
  } catch {
    return 0;
  }
}

export class ThreadTimer {
  readonly #threadsFolder: string;
  readonly #processesFolder: string;
  readonly #ownId = getThreadId();
  #threadCpuMs: number | null = null;
  #awaited: { readonly pid: number; readonly cpuMs: number } | null = null;
  #processCpuMs = readProcessCpuMs();

  constructor(threadsFolder = "/proc/self/task", processesFolder = "/proc") {
    this.#processesFolder = processesFolder;
    this.#threadsFolder = threadsFolder;
  }

  /**
   * Returns the milliseconds that the thread has used since the previous call. Call this once per sample
   * interval.
   * @param awaitedPid - a process that the thread is waiting for, or 0. We then measure that process instead.
   */
  measure(threadId: number, awaitedPid = 0): number {
    const usedMs = this.#measureThread(threadId);
    return this.#measureAwaited(awaitedPid) ?? usedMs;
  }

  #measureAwaited(pid: number): number | null {
    const before = this.#awaited;
    const status = pid === 0 ? null : readThread(this.#processesFolder, pid);
    this.#awaited = status === null ? null : { pid, cpuMs: status.cpuMs };
    if (status === null) return null;
    return before?.pid === pid ? status.cpuMs - before.cpuMs : 0;
  }

  #measureThread(threadId: number): number {
    const thread = readThread(this.#threadsFolder, threadId);
    if (thread === null) return SAMPLE_INTERVAL_MS;
    const processCpuMs = readProcessCpuMs();
    const usedByThreadMs = thread.cpuMs - (this.#threadCpuMs ?? thread.cpuMs);
    const usedByProcessMs = processCpuMs - this.#processCpuMs;
    this.#threadCpuMs = thread.cpuMs;
    this.#processCpuMs = processCpuMs;

    if (!thread.isAsleep) return usedByThreadMs;
    // The thread is asleep, but may be waiting for the garbage collector or for a JavaScript node's thread.
    // If another thread is awake, use the whole process's CPU time instead.
    return this.#isAnotherThreadAwake() ? Math.min(usedByProcessMs, SAMPLE_INTERVAL_MS) : SAMPLE_INTERVAL_MS;
  }

  #isAnotherThreadAwake(): boolean {
    const threadIds = readdirSync(this.#threadsFolder).map(Number);
    return threadIds.some(
      (id) => id !== this.#ownId && readThread(this.#threadsFolder, id)?.isAsleep === false,
    );
  }
}

/** Returns the CPU time that another process has used, or 0 if that is unknown. */
export function readCpuMs(pid: number): number {
  return readThread("/proc", pid)?.cpuMs ?? 0;
}

function readProcessCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Returns null if the thread is unknown or has ended. */
function readThread(folder: string, threadId: number): ThreadStatus | null {
  let stat: string;
  try {
    stat = readFileSync(`${folder}/${threadId}/stat`, "utf8");
  } catch {
    return null;
  }
  // The name is in parentheses, and may contain any character.
  const fields = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
  const ticks = Number(fields[STAT_FIELD.userTicks]) + Number(fields[STAT_FIELD.systemTicks]);
  return { isAsleep: fields[STAT_FIELD.state] === "S", cpuMs: ticks * MS_PER_TICK };
}
