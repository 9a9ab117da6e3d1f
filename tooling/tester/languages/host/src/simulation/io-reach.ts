/**
 * The widest scope that the nodes' I/O would touch if they ran as real processes.
 *
 * - `none`: only stdin, stdout and stderr.
 * - `own`: a path in their working directory or home folder, or a listening socket.
 * - `machine`: any other path, or one in `node_modules`, where a process could modify the user's files.
 */
export type IoReach = "none" | "own" | "machine";

/**
 * Whether a path is in `node_modules`. A copy of the user's folder only links to it, so writes reach the real
 * files.
 */
export function isInPackages(path: string): boolean {
  return `${path}/`.includes("/node_modules/");
}

export function findWidestReach(reaches: readonly IoReach[]): IoReach {
  if (reaches.includes("machine")) return "machine";
  return reaches.includes("own") ? "own" : "none";
}
