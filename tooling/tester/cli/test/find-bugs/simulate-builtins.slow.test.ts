/** Under `simulate`, Node's modules are simulated for the nodes and real for the test. */
import { randomBytes, randomInt, randomUUID, webcrypto } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import util, { types } from "node:util";
import { echo, type Node } from "@gossip-glomers/protocol";
import { redirectBuiltins } from "@gossip-glomers/simulator/node";
import { expect, onTestFinished, test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";

const OPTIONS = { workload: "echo", nodes: [1], seeds: [1], timeLimit: 1 } as const;

// Yjs does this as it loads.
const getRandomValues = webcrypto.getRandomValues.bind(webcrypto);

async function runInInit<T>(act: (node: Node) => T, seed = 1): Promise<T | undefined> {
  let result: T | undefined;
  function server(node: Node): void {
    node.on(echo.echo, (request) => request);
    node.onInit(() => {
      result = act(node);
      return result;
    });
  }
  await simulate(server, { ...OPTIONS, seeds: [seed] });
  return result;
}

test("node:timers/promises waits on the node's clock", async () => {
  const elapsedMs = await runInInit(async ({ runtime }) => {
    const start = runtime.now();
    await sleep(3000);
    return runtime.now() - start;
  });
  expect(elapsedMs).toBeCloseTo(3000, -1);
});

test.each<[string, () => unknown]>([
  ["randomUUID", () => randomUUID()],
  ["randomBytes", () => randomBytes(16)],
  ["randomInt", () => randomInt(2 ** 40)],
  ["a stored getRandomValues", () => getRandomValues(new Uint32Array(4))],
])("%s follows the seed", async (_, draw) => {
  const first = await runInInit(draw);
  expect(await runInInit(draw)).toEqual(first);
  expect(await runInInit(draw, 2)).not.toEqual(first);
});

test("a node can call a function that a package added to a module before simulate loaded", async () => {
  const extended = Object.assign(util, { addedByPackage: () => "added" });
  onTestFinished(() => void Reflect.deleteProperty(util, "addedByPackage"));
  redirectBuiltins();
  expect(await runInInit(() => extended.addedByPackage())).toBe("added");
});

test("the test keeps real timers and randomness after a server throws", async () => {
  function server(): void {
    throw new Error("broken");
  }
  async function drawAfterThrow(): Promise<string> {
    await expect(simulate(server, OPTIONS)).rejects.toThrow("broken");
    return sleep(0, randomUUID());
  }
  expect(await drawAfterThrow()).not.toBe(await drawAfterThrow());
});

test("a failure shows the warning about an invalid option", async () => {
  const server = (node: Node) => node.every(1000, () => {}, { jitter: 100 });
  await expect(simulate(server, OPTIONS)).rejects.toThrow("jitter of node.every");
});

test("the test's dates still have Date as their constructor", () => {
  expect(new Date().constructor).toBe(Date);
  expect(types.isProxy(Date)).toBe(false);
});

test("an error in a node's tick fails the simulation, and not the test's process", async () => {
  const fail = (): never => {
    throw new RangeError("in a tick");
  };
  await expect(runInInit(() => process.nextTick(fail))).rejects.toThrow("in a tick");
});
