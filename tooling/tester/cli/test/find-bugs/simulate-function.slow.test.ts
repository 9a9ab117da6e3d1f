/** `simulate`, called as a user's test calls it. */

import { exec, execFile } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { phrase } from "@gossip-glomers/diagnostics";
import {
  broadcast,
  echo,
  forwardError,
  gCounter,
  type Json,
  kv,
  linKvWorkload,
  type Node,
  uniqueIds,
} from "@gossip-glomers/protocol";
import { describe, expect, it } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { sendOnceServer, server } from "../fixtures/gossip.mjs";
import { bin } from "../utils/glomers.ts";
import { ANY_NUMBER, expectShown, readFindings, toPattern } from "../utils/wording.ts";

describe("simulate", () => {
  it("passes a correct server under faults", async () => {
    await simulate(server, { workload: "broadcast", faults: ["partition", "loss"], seeds: 3 });
  });

  it("leaves the caller's unhandled rejections to the caller, and takes only the nodes'", async () => {
    const script = `
      import { echo } from "@gossip-glomers/protocol";
      import { simulate } from "@gossip-glomers/cli/simulate";
      const rejected = [];
      const reported = [];
      let isDone = false;
      function rejectInEachIteration() {
        if (isDone) return console.log(JSON.stringify({ rejected, reported }));
        rejected.push(rejected.length);
        Promise.reject(rejected.at(-1));
        setImmediate(rejectInEachIteration);
      }
      function server(node) {
        Promise.reject("setup");
        node.on(echo.echo, (request) => {
          Promise.reject("handler");
          return request;
        });
      }
      process.on("unhandledRejection", (reason) => reported.push(reason));
      rejectInEachIteration();
      await simulate(server, { workload: "echo", seeds: 2 }).catch(({ cause }) => console.error(cause));
      isDone = true;`;
    const args = ["--input-type=module", "--eval", script];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, {
      cwd: import.meta.dirname,
    });
    expect(stderr).toBe("setup\n");
    const { rejected, reported } = JSON.parse(stdout);
    expect(rejected.length).toBeGreaterThan(2);
    expect(reported).toEqual(rejected);
  });

  /** Echoes, and calls `act` for each request. */
  const echoAnd = (act: (node: Node) => unknown) => (node: Node) =>
    node.on(echo.echo, (request) => {
      act(node);
      return { echo: request.echo };
    });

  it.each<[where: string, act: (node: Node, fail: () => never) => unknown]>([
    ["a promise's callback", (node, fail) => node.sleep(1).then(fail)],
    ["a timer", (_, fail) => setTimeout(fail, 1)],
  ])("rejects with an error that a node throws in %s, and with its seed", async (_, act) => {
    const fail = (): never => {
      throw new RangeError("out of range");
    };
    const simulation = simulate(
      echoAnd((node) => act(node, fail)),
      { workload: "echo", seeds: [7] },
    );
    const seeded = expect.stringMatching(/out of range\n\n.*seeds: \[7\]/);
    await expect(simulation).rejects.toMatchObject({ name: "RangeError", message: seeded, stack: seeded });
  });

  it("passes although an RPC that nobody awaits fails", async () => {
    const readMissingKey = (node: Node) => node.rpc("lin-kv", kv.read, { key: "missing" }).then(() => {});
    await simulate(echoAnd(readMissingKey), { workload: "echo", seeds: 2 });
  });

  it("gives nodes a clock, timers and random numbers that follow the seed, and leaves the caller's alone", async () => {
    async function observe(seed: number): Promise<readonly unknown[]> {
      const seen: unknown[] = [];
      const look = () => seen.push([Date.now(), performance.now(), Math.random(), crypto.randomUUID()]);
      const startedAtMs = Date.now();
      await simulate(
        echoAnd(() => setTimeout(look, 500)),
        { workload: "echo", seeds: [seed], timeLimit: 2 },
        () => {
          expect(Date.now()).toBeGreaterThanOrEqual(startedAtMs);
        },
      );
      return seen;
    }
    const first = await observe(1);
    expect(first).not.toEqual([]);
    expect(await observe(1)).toEqual(first);
    expect(await observe(2)).not.toEqual(first);
  });

  it("gives lin-kv its two clients on each node, also under a script of faults", async () => {
    const proxy = (node: Node): void =>
      node.serve(linKvWorkload, {
        read: ({ key }) => node.rpc("lin-kv", kv.read, { key }).catch(forwardError),
        write: ({ key, value }) => node.rpc("lin-kv", kv.write, { key, value }),
        cas: ({ key, from, to }) => node.rpc("lin-kv", kv.cas, { key, from, to }).catch(forwardError),
      });
    await simulate(proxy, { workload: "lin-kv", nodes: 3, seeds: 1, script: "1-2s cut n0" }, (run) => {
      const clients = run.operations.filter(({ node }) => node !== undefined).map(({ process }) => process);
      expect(new Set(clients).size).toBe(6);
    });
  });

  it("throws the finding, the seed and a command that opens the run", async () => {
    // Only the built module can locate the `glomers` program next to it.
    const built: { readonly simulate: typeof simulate } = await import(join(bin, "../simulate/simulate.js"));
    const failing = built.simulate(sendOnceServer, {
      workload: "broadcast",
      nodes: 3,
      faults: ["partition"],
    });
    const { message } = await failing.then(
      () => expect.unreachable(),
      (error: Error) => error,
    );
    expect(message).toMatch(/\n\n.*seeds: \[\d+\]/);
    const command = message.split("\n").at(-1) ?? "";
    const env = { ...process.env, BROWSER: "none" };
    const { stdout } = await promisify(exec)(command, { env });
    const page = fileURLToPath(stdout.trim());
    const [headline = ""] = message.split("\n");
    expectShown(headline, await readFindings(dirname(page), "."), "value-missing", {
      absence: "never-received",
    });
    expect(readFileSync(page, "utf8")).toContain(headline);
    rmSync(join(page, "../../.."), { recursive: true });
  });

  it("passes each run to the callback, and adds the seed to the callback's errors", async () => {
    const options = { workload: "broadcast", nodes: 3, latency: 10, seeds: [7] } as const;
    await simulate(server, options, ({ seed, latency, operations, messages }) => {
      expect(seed).toBe(7);
      expect(latency.max).toBeLessThan(400);
      const firstBroadcast = operations.find(({ f }) => f === "broadcast");
      expect(firstBroadcast).toMatchObject({
        node: expect.stringMatching(/^n\d$/),
        request: 0,
        outcome: "ok",
      });
      expect(messages.some(({ src, dest, receivedAt }) => src === "n0" && dest === "n1" && receivedAt)).toBe(
        true,
      );
    });
    const withFailingCheck = simulate(server, options, (run) => expect(run.messagesPerOperation).toBe(0));
    await expect(withFailingCheck).rejects.toThrow(/to be \+?0[\s\S]*seeds: \[7\]/);
  });

  it("runs a script of operations and faults", async () => {
    const script = `
      0.1-0.3s cut n0
      0.2s n0 broadcast 7
      0.4s n1 read`;
    const options = { workload: "broadcast", nodes: 3, script, seeds: 1 } as const;
    await simulate(server, options, ({ operations }) => {
      expect(operations.filter(({ process }) => process !== "nemesis").map(({ f }) => f)).toEqual([
        "broadcast",
        "read",
        "read",
        "read",
        "read",
      ]);
    });
    const headline = phrase("value-missing", {
      nodes: ["n1", "n2"],
      nodeCount: 3,
      value: "7",
      absence: "never-read",
      isAcknowledged: true,
    });
    await expect(simulate(sendOnceServer, options)).rejects.toThrow(toPattern(headline));
  });

  it("fails if no operation succeeds in any run, even under faults", async () => {
    const broken = (node: Node) =>
      node.serve(uniqueIds, {
        generate: () => {
          throw new TypeError("no ids today");
        },
      });
    const options = { workload: "unique-ids", faults: ["partition"], seeds: 3, timeLimit: 3 } as const;
    const headline = phrase("never-succeeded", { type: "generate", attemptCount: ANY_NUMBER });
    await expect(simulate(broken, options)).rejects.toThrow(toPattern(headline));
  });

  it("fails nodes that share a variable of their module", async () => {
    const seen = new Set<Json>();
    let total = 0;
    const sets = (node: Node) =>
      node.serve(broadcast, {
        topology: () => {},
        broadcast: ({ message }) => void seen.add(message),
        read: () => ({ messages: [...seen] }),
      });
    const counters = (node: Node) =>
      node.serve(gCounter, {
        add: ({ delta }) => {
          total += delta;
        },
        read: () => ({ value: total }),
      });
    // Only the advice on shared state names this function.
    const advice = "`server`";
    await expect(simulate(sets, { workload: "broadcast", nodes: 3, seeds: 1 })).rejects.toThrow(advice);
    await expect(simulate(counters, { workload: "g-counter", nodes: 3, seeds: 1 })).rejects.toThrow(advice);
  });

  it("reports a server that throws during setup", async () => {
    const broken = (_: Node) => {
      throw new TypeError("no handlers today");
    };
    await expect(simulate(broken, { workload: "echo" })).rejects.toThrow("no handlers today");
  });
});
