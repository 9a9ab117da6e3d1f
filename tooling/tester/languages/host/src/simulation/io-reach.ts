/**
 * What the nodes' I/O would touch if they ran as real processes.
 *
 * - `none`: only stdin, stdout and stderr.
 * - `own`: a path in their working directory or home folder, or a listening socket.
 * - `machine`: any other path, or one in `node_modules`, where a process could modify the user's files.
 */
export type IoReach = "none" | "own" | "machine";

/** A copy of the user's folder links to `node_modules`, so a process would reach the real files there. */
export function isInPackages(path: string): boolean {
  return `${path}/`.includes("/node_modules/");
}

export function findWidestReach(reaches: readonly IoReach[]): IoReach {
  if (reaches.includes("machine")) return "machine";
  return reaches.includes("own") ? "own" : "none";
}
