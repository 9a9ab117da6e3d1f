/**
 * Reads Linux's CPU time statistics. See proc(5), and the kernel's documents sched-stats and sched-bwc.
 * Threads and processes may end at any moment, so a file that cannot be read counts as empty.
 */
import { dirname, join } from "node:path";
import { NS_PER_MS } from "@gossip-glomers/trace";
import { listNames, readIfPresent } from "@gossip-glomers/trace/file-system";

export interface ThreadTimes {
  readonly ranMs: number;
  /** The time for which the thread was ready to run, but had no processor. */
  readonly waitedMs: number;
}

/**
 * The statistics of a process and its descendants. Each time is a total since the thread or process started.
 */
export interface TreeReading {
  /** The living threads, by id. */
  readonly threads: ReadonlyMap<string, ThreadTimes>;
  /** The total CPU time of all threads and child processes, including those that have exited. */
  readonly ranMs: number;
  /**
   * Whether the tree is only a client, such as `docker` or `ssh`, for a program whose processes we cannot
   * see.
   */
  readonly isProxy: boolean;
}

export interface SchedulerReading {
  /** The number of processors that we may use, and their idle time. */
  readonly processors: number;
  readonly idleMs: number;
  /** The CPU time that glomers and the nodes have lost to cgroup throttling. */
  readonly throttledMs: number;
  /** The thread that delivers the messages. */
  readonly ownThread: ThreadTimes;
  /** The process trees, keyed by the PID of their root process. */
  readonly trees: ReadonlyMap<number, TreeReading>;
}

interface ProcessStatus {
  readonly name: string;
  readonly parent: number;
  readonly session: number;
  readonly ranMs: number;
}

/** `USER_HZ` is 100 on every architecture that Node supports. */
const MS_PER_TICK = 10;

const PROXY_NAMES: ReadonlySet<string> = new Set(["docker", "podman", "nerdctl", "ssh"]);

export class Scheduler {
  readonly #proc: string;
  readonly #processorNames: ReadonlySet<string>;
  readonly #quotaFiles: readonly string[];
  /** Processes that belong to no tree. A machine has hundreds, so each is examined only once. */
  #unrelatedPids: ReadonlySet<number> = new Set();
  #leaderCount = 0;

  /** @param root - the folder that contains `proc` and `sys` */
  constructor(root = "/") {
    this.#proc = join(root, "proc");
    this.#processorNames = parseAllowedProcessors(readIfPresent(`${this.#proc}/self/status`));
    this.#quotaFiles = listQuotaFiles(
      readIfPresent(`${this.#proc}/self/cgroup`),
      join(root, "sys/fs/cgroup"),
    );
  }

  /**
   * Returns null if the system does not provide scheduler statistics.
   *
   * @param leaders - processes that each lead a session. The list only grows from call to call.
   */
  read(leaders: readonly number[]): SchedulerReading | null {
    const ownThread = readThread(`${this.#proc}/thread-self`);
    if (ownThread === null || this.#processorNames.size === 0) return null;
    const trees = new Map<number, TreeReading>();
    for (const [leader, members] of this.#findMembers(leaders)) trees.set(leader, this.#readTree(members));
    return {
      processors: this.#processorNames.size,
      idleMs: this.#readIdleMs(),
      throttledMs: this.#quotaFiles.reduce((sum, file) => sum + parseThrottledMs(readIfPresent(file)), 0),
      ownThread,
      trees,
    };
  }

  /**
   * Finds each leader's processes. Matches by session to include orphans, and by parent to include children
   * that left the session.
   */
  #findMembers(leaders: readonly number[]): ReadonlyMap<number, ReadonlyMap<number, ProcessStatus>> {
    // Clear `#unrelatedPids` when a leader is added, because the set may contain the new leader's processes.
    if (leaders.length !== this.#leaderCount) this.#unrelatedPids = new Set();
    this.#leaderCount = leaders.length;
    const pids = listNames(this.#proc).map(Number).filter(Number.isInteger);
    const statuses = new Map<number, ProcessStatus>();
    for (const pid of pids) {
      if (this.#unrelatedPids.has(pid)) continue;
      const status = parseStatus(readIfPresent(`${this.#proc}/${pid}/stat`));
      if (status !== null) statuses.set(pid, status);
    }

    const trees = new Map(leaders.map((leader) => [leader, new Map<number, ProcessStatus>()]));
    const unrelatedPids = new Set(pids);
    for (const [pid, status] of statuses) {
      let ancestor: ProcessStatus | undefined = status;
      while (ancestor !== undefined && !trees.has(ancestor.session)) ancestor = statuses.get(ancestor.parent);
      if (ancestor === undefined) continue;
      trees.get(ancestor.session)?.set(pid, status);
      unrelatedPids.delete(pid);
    }
    this.#unrelatedPids = unrelatedPids;
    return trees;
  }

  #readTree(members: ReadonlyMap<number, ProcessStatus>): TreeReading {
    const threads = new Map<string, ThreadTimes>();
    let ranMs = 0;
    let isProxy = false;
    for (const [pid, status] of members) {
      ranMs += status.ranMs;
      isProxy ||= PROXY_NAMES.has(status.name);
      for (const id of listNames(`${this.#proc}/${pid}/task`)) {
        const times = readThread(`${this.#proc}/${pid}/task/${id}`);
        if (times !== null) threads.set(id, times);
      }
    }
    return { threads, ranMs, isProxy };
  }

  /** Counts I/O wait as idle time, but not time stolen by a hypervisor. */
  #readIdleMs(): number {
    let ticks = 0;
    for (const line of readIfPresent(`${this.#proc}/stat`).split("\n")) {
      const [name = "", _user, _nice, _system, idle, ioWait] = line.split(" ");
      if (this.#processorNames.has(name)) ticks += Number(idle) + Number(ioWait);
    }
    return ticks * MS_PER_TICK;
  }
}

/** A kernel without these statistics has no such file, or reports zeros. */
function readThread(folder: string): ThreadTimes | null {
  const [ranNs = 0, waitedNs = 0, turns = 0] = readIfPresent(`${folder}/schedstat`).split(" ").map(Number);
  return turns > 0 ? { ranMs: ranNs / NS_PER_MS, waitedMs: waitedNs / NS_PER_MS } : null;
}

function parseStatus(text: string): ProcessStatus | null {
  // Find the last parenthesis, because the program's name is in parentheses and may contain any character.
  const nameEnd = text.lastIndexOf(")");
  if (nameEnd < 0) return null;
  const fields = text.slice(nameEnd + 2).split(" ");
  const [_state, parent, _group, session] = fields;
  // These are utime, stime, cutime and cstime.
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return {
    name: text.slice(text.indexOf("(") + 1, nameEnd),
    parent: Number(parent),
    session: Number(session),
    ranMs: ticks * MS_PER_TICK,
  };
}

/** Turns a list such as `0-2,8` into the names that /proc/stat has for these processors. */
function parseAllowedProcessors(status: string): ReadonlySet<string> {
  const names = new Set<string>();
  const list = /^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1];
  for (const range of list?.split(",") ?? []) {
    const [first = 0, last = first] = range.split("-").map(Number);
    for (let index = first; index <= last; index++) names.add(`cpu${index}`);
  }
  return names;
}

/**
 * Lists the `cpu.stat` files of our cgroup and its ancestors, because each level may have a quota. A
 * container may expose only the root cgroup's file.
 */
function listQuotaFiles(memberships: string, mount: string): readonly string[] {
  const files: string[] = [];
  for (const [, controllers = "", path = ""] of memberships.matchAll(/^\d+:([^:]*):(\/.*)$/gm)) {
    // In cgroups v2, there is a single hierarchy, and `controllers` is empty.
    if (controllers !== "" && !controllers.split(",").includes("cpu")) continue;
    const hierarchy = controllers === "" ? mount : join(mount, "cpu");
    for (let group = path; group !== "/"; group = dirname(group))
      files.push(join(hierarchy, group, "cpu.stat"));
    files.push(join(hierarchy, "cpu.stat"));
  }
  return files.filter((file) => readIfPresent(file).includes("throttled"));
}

/** Version 2 of cgroups counts microseconds, and version 1 nanoseconds. */
function parseThrottledMs(statistics: string): number {
  const [, unit, amount = 0] = /^throttled_(usec|time) (\d+)$/m.exec(statistics) ?? [];
  return Number(amount) / (unit === "usec" ? 1e3 : NS_PER_MS);
}
