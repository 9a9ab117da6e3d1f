/** Only a node that needs a service's reply is not totally available. */

import { inVirtualTime, parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { kv, type Node, txnRwRegister } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { PARTS } from "../src/challenges.ts";
import { describeProblem, examineRun } from "../src/evidence.ts";
import { planRuns } from "../src/plan.ts";

type Save = (write: () => Promise<unknown>, node: Node, count: number) => Promise<unknown>;

const ignore = (): void => {};

async function retry(write: () => Promise<unknown>): Promise<unknown> {
  return write().catch(() => retry(write));
}

async function findProblem(save: Save, seed: number): Promise<string | null> {
  const part = PARTS.find(({ id }) => id === "6b");
  const planned = part && planRuns(part).find(({ name }) => name === "no services");
  if (part === undefined || planned === undefined) throw new Error("6b has no test without services");
  function server(node: Node): void {
    let count = 0;
    const write = () => node.rpc("lin-kv", kv.write, { key: node.id, value: 1 }, { timeoutMs: 1_000 });
    node.on(txnRwRegister.txn, async ({ txn }) => {
      await save(write, node, count++);
      return { txn };
    });
  }
  const options = parseTestArguments([...planned.args, "--module", "any"]);
  const outcome = await runAndJudge({ options, seed, environment: inVirtualTime(server) });
  return describeProblem(examineRun(part, planned, { outcome, options }));
}

test.each<[string, Save, boolean]>([
  ["retries until the service answers", retry, true],
  ["returns an error without the service", (write) => write(), true],
  ["waits for the service, but not for long", (write) => write().catch(ignore), false],
  ["needs the service only at first", async (write, _, count) => count === 0 && retry(write), false],
  [
    "replies after its backup has arrived, without waiting for it",
    (write, node) => {
      void write().catch(ignore);
      return node.sleep(10);
    },
    false,
  ],
])("a node that %s", async (_, save, isDependent) => {
  for (const seed of [1, 2, 3])
    expect(await findProblem(save, seed)).toBe(isDependent ? "transactions through a service" : null);
});
