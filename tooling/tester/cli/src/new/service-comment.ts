/** Renders a comment with example key-value store messages, for nodes whose challenge uses a store. */
import type { ServiceName, WorkloadName } from "@gossip-glomers/protocol";
import { formatExamples, serviceReferences } from "@gossip-glomers/protocol/internal/reference";

/** The service that each workload's official challenge introduces. */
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
