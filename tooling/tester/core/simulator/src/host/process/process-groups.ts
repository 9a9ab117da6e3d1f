/**
 * Tracks the process groups of all nodes, so that none outlives this process.
 *
 * Each node leads its own process group. Killing the group also kills a wrapper script's children, so they
 * cannot keep a port open. Separate groups also keep Ctrl-C from reaching the nodes. Only this process
 * receives the signal, and it then kills the nodes.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { listNames, readIfPresent } from "@gossip-glomers/trace/file-system";
import { killAfterExit } from "./cleanup-shell.ts";

const liveGroups = new Set<number>();
let isExitHookInstalled = false;

/** Tracks the group led by `pid`, and kills it when this process exits or is killed. */
export function adoptGroup(pid: number): void {
  liveGroups.add(pid);
  updateCleanupShell();
  if (isExitHookInstalled) return;
  isExitHookInstalled = true;
  process.on("exit", reapNodes);
}

/** Call this after each change of `liveGroups`, so that the shell never kills a group whose id has been reused. */
function updateCleanupShell(): void {
  killAfterExit(liveGroups, `${MARKER_VARIABLE}=${ownMarker}`);
}

/** Kills all nodes and their descendants. This runs on exit; a signal handler must call it explicitly. */
export function reapNodes(): void {
  for (const pid of liveGroups) trySignal(pid, "SIGKILL");
  // `killMarked` scans all processes and blocks for milliseconds. We therefore call it here, rather than
  // after each node is killed.
  if (isExitHookInstalled) killMarked();
}

/**
 * How long to wait for a killed group to disappear. Killing takes microseconds, but an orphan may linger as a
 * zombie. Many containers never reap zombies.
 */
const KILL_TIMEOUT_MS = 250;
const KILL_POLL_INTERVAL_MS = 2;

/** Kills the adopted group led by `pid`, and resolves when it is gone. */
export async function killGroup(pid: number): Promise<void> {
  // Never signal a group that is known to be gone: another program may have its id by now.
  for (
    let waitedMs = 0;
    waitedMs < KILL_TIMEOUT_MS && liveGroups.has(pid);
    waitedMs += KILL_POLL_INTERVAL_MS
  ) {
    // Kill repeatedly, because a process that is being forked can escape the signal.
    if (!trySignal(pid, "SIGKILL")) liveGroups.delete(pid);
    else await sleep(KILL_POLL_INTERVAL_MS);
  }
  // Any remaining members are zombies.
  liveGroups.delete(pid);
  updateCleanupShell();
}

/** Sends a signal to the adopted group led by `pid`. */
export function signalGroup(pid: number, signal: NodeJS.Signals): void {
  if (liveGroups.has(pid)) trySignal(pid, signal);
}

/** Sends a signal to a group, and returns whether it has any members. On Linux, zombies count as members. */
function trySignal(pid: number, signal: NodeJS.Signals): boolean {
  try {
    process.kill(-pid, signal);
    return true;
  } catch {
    // ESRCH: the group is empty. EPERM (macOS): it has only zombies.
    return false;
  }
}

/**
 * The environment variable that marks the descendants of this run's nodes.
 *
 * A child that calls `setsid` leaves its node's group, and is reparented when the node dies. But it inherits
 * the environment, which Linux exposes for all processes of the same user. This misses processes that replace
 * their environment, and works only on Linux.
 */
const MARKER_VARIABLE = "GLOMERS_RUN";

/** We scan several times, because a scan can miss a process that is forked meanwhile. */
const MAX_SCANS = 5;

let ownMarker: string = randomUUID();

/** Sets the marker for this process's nodes, so that a parent process can kill them with `killMarked`. */
export function markNodes(marker: string): void {
  ownMarker = marker;
}

/** Adds this process's marker to a node's environment. */
export function withMarker(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return { ...env, [MARKER_VARIABLE]: ownMarker };
}

/**
 * Kills all processes whose environment contains `marker`. The default is the marker of this process's nodes.
 */
export function killMarked(marker: string = ownMarker): void {
  for (let scan = 0; scan < MAX_SCANS; scan++) {
    const pids = findMarkedPids(marker);
    if (pids.length === 0) return;
    for (const pid of pids) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process has already exited.
      }
    }
  }
}

function findMarkedPids(marker: string): readonly number[] {
  if (process.platform !== "linux") return [];
  const entry = `${MARKER_VARIABLE}=${marker}`;
  return listPids().filter((pid) => pid !== process.pid && readEnvironment(pid).includes(entry));
}

function listPids(): readonly number[] {
  return listNames("/proc").map(Number).filter(Number.isInteger);
}

/** Returns no variables for a zombie, another user's process, or a process that has exited. */
function readEnvironment(pid: number): readonly string[] {
  return readIfPresent(`/proc/${pid}/environ`).split("\0");
}
