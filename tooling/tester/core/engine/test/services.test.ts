/** The options of a test reach the services. */
import { echo, linKvWorkload, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";

/** Writes one key to lww-kv, and returns how many of 100 reads find it. */
async function countHits(...extraArgs: readonly string[]): Promise<number> {
  let hits = 0;
  const server = (node: Node): void =>
    node.serve(echo, {
      async echo(request) {
        await node.rpc("lww-kv", linKvWorkload.write, { key: 0, value: 1 });
        for (let count = 0; count < 100; count++) {
          const reply = await node.rpc("lww-kv", linKvWorkload.read, { key: 0 }).catch(() => null);
          if (reply !== null) hits += 1;
        }
        return { echo: request.echo };
      },
    });
  const args = ["-w", "echo", "--module", "any", "--node-count", "1", "--at", '0s n0 echo "a"', ...extraArgs];
  await runAndJudge({ options: parseTestArguments(args), seed: 1, environment: inVirtualTime(server) });
  return hits;
}

test("the replicas of lww-kv converge", async () => {
  expect(await countHits()).toBeGreaterThan(90);
});

test("with --maelstrom-compat, they never do, so about half of all reads miss a write", async () => {
  expect(Math.abs((await countHits("--maelstrom-compat")) - 50)).toBeLessThan(15);
});
