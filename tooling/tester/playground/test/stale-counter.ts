import { getStep } from "../src/lessons/steps.ts";
import { createWorkspace, type Workspace } from "../src/workspace/workspace.ts";

/** Repeats ids, because it overwrites the counter after a wait. */
export const STALE_COUNTER: Workspace = {
  ...createWorkspace(getStep("2")),
  options: "-w unique-ids --node-count 1 --time-limit 2 --rate 100 --latency 10 --concurrency 8",
  code: `import { linKv } from "@gossip-glomers/kv-client";
import { type Node, uniqueIds } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  const kv = linKv<number>(node);
  let counter = 0;
  async function checkpoint(): Promise<void> {
    const reached = counter;
    await kv.write(node.id, reached);
    counter = reached + 1;
  }
  node.onInit(() => {
    node.every(250, checkpoint);
  });
  node.serve(uniqueIds, {
    generate() {
      counter += 1;
      return { id: node.id + "-" + counter };
    },
  });
}
`,
};
