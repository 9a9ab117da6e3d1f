/** Asks Linux's scheduler whether a silent node wanted a processor at all. See proc(5) and the kernel's sched-stats. */
import { readdirSync, readFileSync } from "node:fs";
import { listPids } from "./process-groups.ts";

/** A shorter wait leaves most of a client's timeout, so it does not explain a missing reply. */
const MAX_WAIT_NS = 2e9;

const SLEEPING = "S";

/**
 * Whether all threads in a leader's session sleep, and none has waited long for a processor. False if that is unknown.
 * A wrapper such as `timeout` leaves the process group, but not the session.
 */
export function isGroupIdle(leader: number): boolean {
  const members = listPids().filter((pid) => readStatus(`/proc/${pid}`)?.session === leader);
  try {
    return members.length > 0 && members.flatMap(listThreads).every(isThreadIdle);
  } catch {
    // A thread has just ended, or the kernel keeps no statistics.
    return false;
  }
}

function listThreads(pid: number): readonly string[] {
  return readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`);
}

function isThreadIdle(folder: string): boolean {
  const [, waitedNs] = readFileSync(`${folder}/schedstat`, "utf8").split(" ");
  return readStatus(folder)?.state === SLEEPING && Number(waitedNs) < MAX_WAIT_NS;
}

function readStatus(folder: string): { readonly state: string; readonly session: number } | null {
  try {
    const stat = readFileSync(`${folder}/stat`, "utf8");
    // The program's name comes before these fields, in parentheses, and may contain anything.
    const [, state = "", _parent, _group, session] = stat.slice(stat.lastIndexOf(")")).split(" ");
    return { state, session: Number(session) };
  } catch {
    return null;
  }
}
