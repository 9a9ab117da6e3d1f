/** Formats the exit status of a node's process. */

/** A shell, such as a wrapper script, exits with 128 plus the number of the signal that ended its command. */
const CRASHES_BY_STATUS: ReadonlyMap<number, string> = new Map([
  [132, "an illegal instruction"],
  [134, "an abort"],
  [136, "an arithmetic error"],
  [139, "a segmentation fault"],
]);

/** `status 1`, or `status 139 (a shell's status for a segmentation fault)` */
export function formatExitStatus(status: number | string): string {
  const crash = CRASHES_BY_STATUS.get(Number(status));
  return crash === undefined ? `status ${status}` : `status ${status} (a shell's status for ${crash})`;
}
