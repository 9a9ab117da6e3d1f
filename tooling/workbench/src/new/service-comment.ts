/** Shows the JSON of a key-value store in the nodes of the challenges that use one. */
import type { ServiceName, WorkloadName } from "@gossip-glomers/protocol";
import { formatExamples, serviceReferences } from "@gossip-glomers/protocol/reference";

/** The service that the pages of each workload's challenge introduce. */
export const SERVICE_OF_WORKLOAD: { readonly [workload in WorkloadName]?: ServiceName } = {
  "g-counter": "seq-kv",
  kafka: "lin-kv",
};

/** @param marker - starts a line comment in the node's language */
export function renderServiceComment(service: ServiceName, marker: string): string {
  const examples = serviceReferences[service].rpcs.flatMap(formatExamples);
  const lines = [
    `Nodes can share state in the key-value store "${service}". README.md shows the library's client for it.`,
    "These are the bodies of its messages:",
    "",
    ...examples.map((example) => `  ${example}`),
    "",
    "`glomers workloads seq-kv` and `glomers workloads lin-kv` print what each store guarantees.",
  ];
  return lines.map((line) => `${`${marker} ${line}`.trimEnd()}\n`).join("");
}
