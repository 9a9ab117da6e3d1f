import type { WorkloadName } from "@gossip-glomers/protocol";

/**
 * Returns the name under which the library exports a workload. This is normally the camel-case name, but
 * `linKv` already names the service client.
 */
export function getContractName(workload: WorkloadName): string {
  if (workload === "lin-kv") return "linKvWorkload";
  return workload.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
}
