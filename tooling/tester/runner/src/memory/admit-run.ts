/**
 * Checks that a stored run fits in memory, before a command reads it. `check` has its own mechanism for this.
 */
import { OptionError } from "@gossip-glomers/engine/data";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { type Admission, admitHistory } from "./admit-history.ts";
import { findMemoryLimits } from "./limits.ts";
import { expectLargeInput } from "./memory-guard.ts";

/** Counts an unreadable run as fitting, because reading it gives a better error. */
export function measureRun(folder: string): Promise<Admission> {
  return admitHistory(folder, findMemoryLimits()).catch(() => ({ kind: "fits", chunks: null }));
}

/** @throws {OptionError} naming the limit, if the run is certainly too large */
export async function admitRun(folder: string, directory: string, measured?: Admission): Promise<void> {
  const admission = measured ?? (await measureRun(folder));
  if (admission.kind === "refused") {
    throw new OptionError(`${displayPath(folder, directory)} is too large: ${admission.reason}`);
  }
  if (admission.kind === "uncertain") await expectLargeInput();
}
