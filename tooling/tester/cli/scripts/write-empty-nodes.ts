/**
 * `write-empty-nodes.ts LANGUAGE PATH` writes each node of `glomers new --empty`, so that the linters see it. `%` in the
 * path stands for the workload. It needs no build.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { TemplateName } from "@gossip-glomers/programs/templates";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { renderEmptyNode } from "../src/new/empty-node.ts";
import { REQUESTS } from "../src/new/requests.ts";

const [language, pattern] = process.argv.slice(2) as [TemplateName, string];

for (const workload of Object.keys(REQUESTS) as WorkloadName[]) {
  const path = pattern.replace("%", workload);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, renderEmptyNode(language, workload), { mode: 0o755 });
}
