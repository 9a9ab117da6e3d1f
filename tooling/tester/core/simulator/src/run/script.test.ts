/** Tests scripted faults and operations in whole runs. */
import { expect, test } from "vitest";
import { once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { eachThread } from "../generator/threads.ts";
import { seconds } from "../vocabulary.ts";
import {
  afterInit,
  type Behaviour,
  countUp,
  createEchoWorkload,
  echoNode,
  runScenario,
} from "./scenario.fixture.ts";
import type { ScriptedFault } from "./script.ts";

const nodes = ["n0", "n1", "n2"];
const never = Number.POSITIVE_INFINITY;

function fault(from: number, to: number, verb: ScriptedFault["verb"], ...targets: string[]): ScriptedFault {
  const base = { from: seconds(from), to: seconds(to), verb, targets };
  return verb === "delay" ? { ...base, delayMs: 300 } : base;
}

/**
 * Runs for 20 s with five requests per second and node, or with one request at each of `operations` (in
 * seconds).
 */
function runScript(
  faults: ScriptedFault[],
  behaviour: Behaviour = echoNode,
  operations: readonly number[] = [],
) {
  const workload = createEchoWorkload(0, {
    generator: () => countUp("echo"),
    finalGenerator: () => eachThread(once(repeat(() => ({ f: "echo", value: 0, final: true })))),
  });
  const requests = operations.map((at) => ({ at: seconds(at), thread: 0, f: "echo", value: 7 }));
  const config = {
    nodes,
    concurrency: 3,
    rate: 15,
    timeLimit: seconds(20),
    script: { faults, operations: requests },
  };
  return runScenario({ behaviour, workload, seed: 3, config });
}

test("overlapping faults start and stop at their times, and recovery heals every kind", async () => {
  const { run } = await runScript([
    fault(5, 8, "kill", "n1"),
    fault(5, 12, "pause", "n0"),
    fault(3, never, "cut", "n0", "n2"),
  ]);
  // Keep the invocations, and skip their completions.
  const invocations = run.history
    .filter(({ process }) => process === "nemesis")
    .filter((_, index) => index % 2 === 0);
  expect(invocations.map(({ time, f }) => `${time / 1e9} ${f}`)).toEqual([
    "3 start-partition",
    "5 kill",
    "5 pause",
    "8 start",
    "12 resume",
    "20 stop-partition",
    "20 resume",
    "20 start",
  ]);
});

test("scripted operations replace the workload's, except for the final ones", async () => {
  const { run } = await runScript([], echoNode, [0.5, 2]);
  const requests = run.history.filter(({ type, final }) => type === "invoke" && final === undefined);
  expect(requests.map(({ time, value }) => [time / 1e9, value])).toEqual([
    [0.5, 7],
    [2, 7],
  ]);
  expect(run.history.at(-1)?.time).toBe(seconds(12));
});

test("a fault on one link drops, duplicates or delays only that link's messages", async () => {
  // A node that gets a request sends a message to every peer.
  const gossiping = afterInit((request, self) => {
    if (request.type === "gossip") return;
    self.reply({ type: "echo_ok", echo: request.echo ?? null });
    for (const peer of nodes) if (peer !== self.name) self.send(peer, { type: "gossip" });
  });
  const listReceivers = async (...faults: ScriptedFault[]) => {
    const { trace } = await runScript(faults, gossiping, [1]);
    const destById = new Map<number, string>();
    const receivers: string[] = [];
    for (const event of trace) {
      if (event.kind === "send" && event.src === "n0" && nodes.includes(event.dest)) {
        destById.set(event.id, event.dest);
      }
      if (event.kind !== "recv" || event.at >= seconds(5)) continue;
      const dest = destById.get(event.id);
      if (dest !== undefined) receivers.push(dest);
    }
    return receivers;
  };
  expect(await listReceivers()).toEqual(["n1", "n2"]);
  expect(await listReceivers(fault(0, 2, "cut", "n0->n1"))).toEqual(["n2"]);
  expect(await listReceivers(fault(0, 2, "lose", "n0->n2"))).toEqual(["n1"]);
  expect(await listReceivers(fault(0, 2, "repeat", "n0->n1"))).toEqual(["n1", "n2", "n1"]);
  expect(await listReceivers(fault(0, 2, "delay", "n0->n1"))).toEqual(["n2", "n1"]);
  expect(await listReceivers(fault(2, 3, "cut", "n0"))).toEqual(["n1", "n2"]);
});
