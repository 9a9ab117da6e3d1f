import type { Workload } from "@gossip-glomers/engine/data";
import { resolveWorkload } from "./resolve-workload.ts";

/** A workload, and the value of `-w` that named it. */
export interface NamedWorkload {
  readonly reference: string;
  readonly workload: Workload;
}

/** Returns null if the option was not given. */
export async function resolveNamedWorkload(
  reference: string | null,
  directory: string,
): Promise<NamedWorkload | null> {
  return reference === null ? null : { reference, workload: await resolveWorkload(reference, directory) };
}
