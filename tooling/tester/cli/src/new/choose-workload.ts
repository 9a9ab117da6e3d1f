/** Decides which workload `glomers new` uses. */
import { basename, resolve } from "node:path";
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import { oneOf, workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";

/** Returns the workload that has this name, or whose challenge has it, as `txn` stands for `txn-rw-register`. */
function findWorkload(name: string): WorkloadName | undefined {
  const part = PARTS.find(({ challenge }) => challenge === name);
  const workload = part === undefined ? name : getOfficialOptions(part).workload;
  return workloadNames.find((candidate) => candidate === workload);
}

/** @throws {InvalidValue} if the text names neither a workload nor a challenge */
export function parseWorkloadOrChallenge(text: string): WorkloadName {
  return findWorkload(text) ?? oneOf(workloadNames)(text);
}

/** @param folder - relative to `directory`. It may be `.` */
export function chooseWorkloadForFolder(folder: string, directory: string): WorkloadName {
  return findWorkload(basename(resolve(directory, folder))) ?? "echo";
}
