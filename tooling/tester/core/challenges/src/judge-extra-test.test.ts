import { inVirtualTime, runAndJudge } from "@gossip-glomers/engine";
import { parseTestArguments } from "@gossip-glomers/engine/data";
import { gCounter, linKvWorkload, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { judgeExtraTest } from "./judge-extra-test.ts";

/** After two seconds, every `add` calls seq-kv and then hangs. */
function hangAfterSeqKv(node: Node): void {
  let value = 0;
  node.serve(gCounter, {
    async add({ delta }) {
      if (node.runtime.now() >= 2000) {
        await node.rpc("seq-kv", linKvWorkload.write, { key: 0, value: 0 });
        await new Promise(() => {});
      }
      value += delta;
    },
    read: () => ({ value }),
  });
}

test("a request that hangs in the final phase does not fail an extra test if it waits for a stale seq-kv", async () => {
  const args =
    "-w g-counter --module any --node-count 1 --concurrency 2n --rate 50 --time-limit 4 --recovery 1";
  const options = parseTestArguments(args.split(" "));
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(hangAfterSeqKv) });
  expect(judgeExtraTest(outcome, { ...options, seqKv: "oldest" })).toBe("waits for seq-kv");
  expect(judgeExtraTest(outcome, { ...options, seqKv: "wrapping" })).toBe("failed");
});
