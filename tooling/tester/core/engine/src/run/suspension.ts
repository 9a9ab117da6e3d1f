/**
 * Detects that a real-time run was suspended, for example by Ctrl-Z or a laptop's sleep. Its clock kept
 * running while no message was delivered. Requests then time out and whole phases are skipped, so the run can
 * neither pass nor fail for anything that is late or missing.
 */
import { type MachineLoad, type Nanoseconds, NS_PER_MS, type Run } from "@gossip-glomers/trace";

/** The usual timeout. We also treat a stall of this length as a suspension. Shorter stalls count as load. */
export const CLIENT_TIMEOUT_MS = 5000;

/** Returns words that complete "the run was …", or null if the run was not suspended. */
export function describeSuspension(load: MachineLoad | null | undefined): string | null {
  const stallMs = load?.latestMs ?? 0;
  return stallMs < CLIENT_TIMEOUT_MS ? null : `suspended for ${Math.round(stallMs / 1000)} s`;
}

/** Whether a node exited by itself. An exit after a suspension does not count, because its RPCs timed out. */
export function hasNodeExited(run: Run): boolean {
  const exit = run.nodeFaults.find(({ fault }) => fault.fault === "exited");
  return exit !== undefined && exit.at < findSuspensionStart(run);
}

/** Returns infinity if the run was not suspended. */
function findSuspensionStart({ machineLoad, operationEvents }: Run): Nanoseconds {
  // The samples begin with the first operation.
  const [first] = operationEvents.values();
  let at = first?.at ?? 0;
  for (const { stallMs, durationMs } of machineLoad?.samples ?? []) {
    if (stallMs >= CLIENT_TIMEOUT_MS) return at + (durationMs - stallMs) * NS_PER_MS;
    at += durationMs * NS_PER_MS;
  }
  return Number.POSITIVE_INFINITY;
}
