/** A short ending saves messages, but keeps the main phase and still reads every key. */

import { type Json, linKvWorkload, message, type Node, RpcError } from "@gossip-glomers/protocol";
import { itemsOf, type Operation, type Run } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";

const OPTIONS =
  "-w lin-kv --module any --node-count 3 --concurrency 10n --own-keys --rate 50 --time-limit 2 --recovery 10";

const heartbeat = message<Record<string, never>>("heartbeat");

/** Each node in `serving` has a store of its own, and the others refuse requests. */
async function run(hasShortEnding: boolean, serving: readonly string[], ...args: string[]): Promise<Run> {
  function server(node: Node): void {
    const values = new Map<Json, Json>();
    function getValues(): Map<Json, Json> {
      if (!serving.includes(node.id)) throw RpcError.temporarilyUnavailable("not the leader");
      return values;
    }
    node.on(heartbeat, () => {});
    node.every(200, () => node.send("n0", heartbeat, {}));
    node.serve(linKvWorkload, {
      read: ({ key }) => ({ value: getValues().get(key) ?? null }),
      write: ({ key, value }) => void getValues().set(key, value),
      cas: ({ key, to }) => void getValues().set(key, to),
    });
  }
  const options = { ...parseTestArguments([...OPTIONS.split(" "), ...args]), hasShortEnding };
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged.run;
}

const ALL_NODES = ["n0", "n1", "n2"];

const listMainPhase = ({ history }: Run) => history.filter(({ final }) => final !== true);
const listFinalReads = ({ history }: Run) =>
  history.filter(({ final, type, f }) => final === true && type === "ok" && f === "read");
const findFinalStartSeconds = ({ history }: Run) => (history.find(({ final }) => final)?.time ?? 0) / 1e9;
const collectKeys = (ops: readonly Operation[]) => new Set(ops.map(({ value }) => itemsOf(value)?.[0]));

test("the main phase is unchanged, and the ending is shorter", async () => {
  const full = await run(false, ALL_NODES, "--faults", "straggle", "--brief-faults");
  const short = await run(true, ALL_NODES, "--faults", "straggle", "--brief-faults");
  expect(listMainPhase(short)).toEqual(listMainPhase(full));
  expect(findFinalStartSeconds(short)).toBeLessThan(findFinalStartSeconds(full) - 5);
  expect(listFinalReads(short).length).toBeLessThan(listFinalReads(full).length / 2);
});

test.each([[ALL_NODES], [["n1"]]])("every key is read if the nodes %j serve requests", async (serving) => {
  const short = await run(true, serving);
  const used = short.history.filter(({ final, type }) => final !== true || type === "ok");
  expect(collectKeys(listFinalReads(short))).toEqual(collectKeys(used));
});

test("every node reads a key that had an indeterminate update", async () => {
  const short = await run(true, ALL_NODES, "--at", "0.5-0.7s kill n1");
  const lost = short.history.filter(({ type, process }) => type === "info" && process !== "nemesis");
  const [key] = collectKeys(lost);
  expect(listFinalReads(short).filter(({ value }) => itemsOf(value)?.[0] === key)).toHaveLength(3);
});

test("the final phase waits for delayed messages", async () => {
  const short = await run(true, ALL_NODES, "--at", "1-1.5s delay n1->n0 5000ms");
  expect(findFinalStartSeconds(short)).toBeGreaterThan(6.5);
});
