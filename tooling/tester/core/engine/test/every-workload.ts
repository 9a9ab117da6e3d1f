/**
 * Runs every workload under faults, on nodes that use timers, randomness and a service. `browser.slow.test.ts`
 * bundles this file for a browser.
 */

import { kv, type Node } from "@gossip-glomers/protocol";
import { printEdn, traceHeaderLine, traceLine } from "@gossip-glomers/trace";
import { inVirtualTime, parseTestArguments, runAndJudge, workloadNames } from "../src/index.ts";
import { unreplicatedNodes } from "./unreplicated-nodes.ts";

const OPTIONS =
  "--node-count 3 --time-limit 6 --rate 20 --concurrency 2n --latency 30 --latency-dist exponential --nemesis partition --nemesis-interval 2 " +
  "--faults kill,pause --loss 0.05 --duplicate 0.05 --reorder 20 --recovery 2";

/** Returns each workload's serialized trace, results and findings. */
export async function runEveryWorkload(): Promise<{ readonly [workload: string]: readonly string[] }> {
  const runs: { [workload: string]: readonly string[] } = {};
  for (const workload of workloadNames) {
    const server = (node: Node): void => {
      unreplicatedNodes[workload](node);
      node.every(300, () => {
        const value = `${node.id} ${node.runtime.random()}`;
        node.rpc("seq-kv", kv.write, { key: "ä", value }).catch(() => {});
        for (const peer of node.peers) node.rpc(peer, kv.read, { key: value }).catch(() => {});
      });
    };
    const options = parseTestArguments(["-w", workload, ...OPTIONS.split(" "), "--module", "any"]);
    const outcome = await runAndJudge({ options, seed: 7, environment: inVirtualTime(server) });
    if (outcome.kind === "crashed") throw new Error(`${workload}: ${outcome.reason}`);
    const { judged, events } = outcome;
    runs[workload] = [
      traceHeaderLine(judged.header),
      ...events.map(traceLine),
      printEdn(judged.results),
      JSON.stringify(judged.findings),
    ];
  }
  return runs;
}
