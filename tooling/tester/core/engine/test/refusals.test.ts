/** In lin-kv, a refusal stands in for a success, unless the request type also fails on a working node. */
import { type Json, linKvWorkload, type Node, RpcError } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";

const KEY_DOES_NOT_EXIST = 20;
const CRASH = 13;
const UNAVAILABLE = 11;

/** The error code for a read or cas of an existing key. Null means that the node never replies. */
type Failure = number | null;

/** A read or cas is refused if its key is missing, and otherwise fails. */
function createStore(failure: Failure): (node: Node) => void {
  return (node) => {
    const keys = new Set<Json>();
    function fail({ key }: { key: Json }): Promise<never> {
      if (!keys.has(key)) throw new RpcError(KEY_DOES_NOT_EXIST, "no such key");
      if (failure !== null) throw new RpcError(failure, "failed");
      return new Promise(() => {});
    }
    node.serve(linKvWorkload, { read: fail, cas: fail, write: ({ key }) => void keys.add(key) });
  };
}

async function judge(failure: Failure, args: string, ...script: readonly string[]) {
  const argv = `-w lin-kv --module any --concurrency 2n ${args}`.split(" ");
  const options = parseTestArguments([...argv, ...script.flatMap((line) => ["--at", line])]);
  const { results } = await runAndJudge({
    options,
    seed: 1,
    environment: inVirtualTime(createStore(failure)),
  });
  return results["valid?"];
}

const ONE_NODE = "--node-count 1 --time-limit 5";
const REFUSED_CAS = "0s n0 cas [9 [0 1]]";
const WRITE = "1s n0 write [1 0]";

test.each([null, CRASH, UNAVAILABLE])(
  "a store whose read and cas fail with %s is invalid",
  async (failure) => {
    expect(await judge(failure, `${ONE_NODE} --rate 10`)).toBe(false);
    expect(await judge(failure, ONE_NODE, REFUSED_CAS, WRITE, "2s n0 cas [1 [0 1]]")).toBe(false);
  },
);

test("rightly refused cas requests count as successes, but the final phase sends one that must succeed", async () => {
  expect(await judge(CRASH, `${ONE_NODE} --no-final-phase`, REFUSED_CAS, WRITE)).toBe(true);
  expect(await judge(CRASH, ONE_NODE, REFUSED_CAS, WRITE)).toBe(false);
});
