import { echo } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { WallClock } from "../clock/wall-clock.ts";
import { limit, mix, once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { eachThread } from "../generator/threads.ts";
import { milliseconds, seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { runSimulation } from "./run-simulation.ts";
import {
  afterInit,
  countUp,
  createEchoWorkload,
  echoNode,
  formatFaults,
  formatHistory,
  prepareScenario,
  runScenario,
  standardErrors,
} from "./scenario.fixture.ts";

test("a correct node gives ok completions and no faults", async () => {
  const { run, trace, host } = await runScenario({ behaviour: echoNode, workload: createEchoWorkload(2) });

  expect(formatHistory(run.history)).toEqual([
    "0.000 0 invoke echo 0",
    '0.000 0 ok echo {"type":"echo_ok","echo":0,"in_reply_to":1}',
    "0.000 0 invoke echo 1",
    '0.000 0 ok echo {"type":"echo_ok","echo":1,"in_reply_to":2}',
  ]);
  expect(run.faults).toEqual([]);
  expect(run.interrupted).toBe(false);
  expect(host.killed).toEqual(["n0"]);

  // The trace links each operation to its messages. Ids 0 and 1 were init and its reply.
  const [, completion] = trace.filter((event) => event.kind === "op");
  expect(completion).toMatchObject({ client: "c2", node: "n0", request: 2, reply: 3 });
});

test("the first operation waits for the ready barrier, which follows init", async () => {
  const seen: string[] = [];
  const { run } = await runScenario({
    behaviour: (request, self) => {
      seen.push(String(request.type));
      echoNode(request, self);
    },
    workload: createEchoWorkload(1),
    config: { ready: async () => void seen.push("ready") },
  });
  expect(seen).toEqual(["init", "ready", "echo"]);
  expect(run.history).toHaveLength(2);
});

test("init precedes all other messages, and has its keys in Maelstrom's order", async () => {
  const { trace } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1),
    config: { nodes: ["n0", "n1"], concurrency: 1 },
  });
  const sent = trace.filter((event) => event.kind === "send");
  expect(sent.slice(0, 4).map(({ src, dest, body }) => `${src} → ${dest} ${JSON.stringify(body)}`)).toEqual([
    'c0 → n0 {"type":"init","node_id":"n0","node_ids":["n0","n1"],"msg_id":1}',
    'c1 → n1 {"type":"init","node_id":"n1","node_ids":["n0","n1"],"msg_id":1}',
    'n0 → c0 {"type":"init_ok","in_reply_to":1}',
    'n1 → c1 {"type":"init_ok","in_reply_to":1}',
  ]);
  // c2 and c3 were opened for the setup, which echo does not need.
  expect(sent[4]?.src).toBe("c4");
});

test("a timeout completes as info after 5 s, and replaces the process and its client", async () => {
  const { run, trace } = await runScenario({
    behaviour: afterInit(() => {}),
    workload: createEchoWorkload(3),
    config: { timeLimit: seconds(12) },
  });

  expect(formatHistory(run.history)).toEqual([
    "0.000 0 invoke echo 0",
    "5.000 0 info echo 0 :net-timeout",
    "5.000 1 invoke echo 1",
    "10.000 1 info echo 1 :net-timeout",
    "10.000 2 invoke echo 2",
    "15.000 2 info echo 2 :net-timeout",
  ]);
  expect(run.history.at(-1)?.time).toBe(seconds(15));
  const clients = trace.flatMap((event) => (event.kind === "send" && event.dest === "n0" ? [event.src] : []));
  expect(clients).toEqual(["c0", "c2", "c3", "c4"]);
});

test("threads use the nodes round-robin, and a retired process grows by the concurrency", async () => {
  const { trace, run } = await runScenario({
    behaviour: afterInit((request, self) => {
      if (self.name === "n0") self.reply({ type: "echo_ok", echo: request.echo ?? null });
    }),
    workload: createEchoWorkload(1, { generator: () => eachThread(limit(2, countUp("echo"))) }),
    config: { nodes: ["n0", "n1"], concurrency: 4 },
  });
  const completed = trace.flatMap((event) =>
    event.kind === "op" && event.op.type !== "invoke"
      ? [`${event.op.process} ${event.node} ${event.op.type}`]
      : [],
  );
  expect(completed.sort()).toEqual([
    "0 n0 ok",
    "0 n0 ok",
    "1 n1 info",
    "2 n0 ok",
    "2 n0 ok",
    "3 n1 info",
    "5 n1 info",
    "7 n1 info",
  ]);
  expect(run.history.filter((op) => op.type === "info").every((op) => op.time >= seconds(5))).toBe(true);
});

test("a definite error completes as fail, and an indefinite one as info", async () => {
  const codes = [11, 13, 22, 1000, 0];
  const { run } = await runScenario({
    behaviour: afterInit((request, self) =>
      self.reply({ type: "error", code: codes[Number(request.echo)] ?? 14, text: "no", leader: "n7" }),
    ),
    workload: createEchoWorkload(codes.length),
  });
  expect(formatHistory(run.history).filter((line) => !line.includes("invoke"))).toEqual([
    '0.000 0 fail echo 0 [:temporarily-unavailable "no"]',
    '0.000 0 info echo 1 [:crash "no"]',
    '0.000 1 fail echo 2 [:precondition-failed "no"]',
    '0.000 1 info echo 3 [:unknown "no"]',
    '0.000 2 info echo 4 [:timeout "no"]',
  ]);
});

test("an idempotent operation completes as fail on any error, and keeps its process", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) => {
      if (request.echo === 0) self.reply({ type: "error", code: 13 });
    }),
    workload: createEchoWorkload(2, { errors: standardErrors("echo") }),
  });
  expect(formatHistory(run.history)).toEqual([
    "0.000 0 invoke echo 0",
    "0.000 0 fail echo 0 [:crash null]",
    "0.000 0 invoke echo 1",
    "5.000 0 fail echo 1 :net-timeout",
  ]);
});

test("without an error handler, as in g-set and the counters, every error is an exception", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) => {
      if (request.echo === 0) self.reply({ type: "error", code: 11, text: "busy" });
    }),
    workload: createEchoWorkload(2, { errors: { kind: "none" } }),
  });
  const [, rejected, , timedOut] = run.history;
  expect(rejected).toMatchObject({
    type: "info",
    error: "indeterminate: temporarily-unavailable (11): busy",
    exception: { class: "clojure.lang.ExceptionInfo", message: "temporarily-unavailable (11): busy" },
  });
  expect(timedOut?.type).toBe("info");
  expect(timedOut?.exception?.message).toMatch(/^Client read timeout: n0 did not reply to .* within 5000 ms/);
});

test("a reply with an extra key completes as info with an exception", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) =>
      self.reply({ type: "echo_ok", echo: request.echo ?? null, served_by: self.name }),
    ),
    workload: createEchoWorkload(1),
  });
  const [, op] = run.history;
  expect(op?.type).toBe("info");
  expect(op?.exception?.class).toBe("clojure.lang.ExceptionInfo");
  const message = op?.exception?.message ?? "";
  expect(op?.error).toBe(`indeterminate: ${message}`);
  expect(message).toContain("Malformed RPC response. n0 was sent the request");
  expect(message).toContain('{"echo":0,"type":"echo","msg_id":1}');
  expect(message).toContain('{"type":"echo_ok","echo":0,"served_by":"n0","in_reply_to":1}');
  expect(message).toContain("/served_by");
});

test("a late reply to a replaced client is a node fault", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) =>
      self.after(request.echo === 0 ? 6000 : 0, () =>
        self.reply({ type: "echo_ok", echo: request.echo ?? null }),
      ),
    ),
    workload: createEchoWorkload(4, { generator: () => limit(40, countUp("echo")) }),
    config: { rate: 2 },
  });
  expect(formatHistory(run.history).slice(0, 2)).toEqual([
    "0.000 0 invoke echo 0",
    "5.000 0 info echo 0 :net-timeout",
  ]);
  expect(formatFaults(run)).toEqual(["6.000 n0 late-reply"]);
  expect(run.history.filter((op) => op.type === "ok")).toHaveLength(39);
});

test("a reusable client ignores a late reply, and matches the reply to its next request", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) =>
      self.after(request.echo === 0 ? 6000 : 2000, () =>
        self.reply({ type: "echo_ok", echo: request.echo ?? null }),
      ),
    ),
    workload: createEchoWorkload(2, { reusableClients: true }),
  });
  expect(formatHistory(run.history)).toEqual([
    "0.000 0 invoke echo 0",
    "5.000 0 info echo 0 :net-timeout",
    "5.000 1 invoke echo 1",
    '7.000 1 ok echo {"type":"echo_ok","echo":1,"in_reply_to":2}',
  ]);
  expect(run.faults).toEqual([]);
});

test("a node's exit is recorded as a fault, and the run continues", async () => {
  const { run, trace } = await runScenario({
    behaviour: afterInit((request, self) => {
      if (request.echo === 1) {
        self.log("panic: nil map");
        self.exit(2);
      } else self.reply({ type: "echo_ok", echo: request.echo ?? null });
    }),
    workload: createEchoWorkload(3),
  });
  expect(formatHistory(run.history).slice(2)).toEqual([
    "0.000 0 invoke echo 1",
    "5.000 0 info echo 1 :net-timeout",
    "5.000 1 invoke echo 2",
    "10.000 1 info echo 2 :net-timeout",
  ]);
  expect(formatFaults(run)).toEqual(["0.000 n0 exited"]);
  expect(trace.filter((event) => event.kind === "log")).toMatchObject([
    { node: "n0", line: "panic: nil map" },
  ]);
  expect(trace.filter((event) => event.kind === "fault")).toHaveLength(1);
});

test("a message sent after the last operation is not a fault", async () => {
  const { run } = await runScenario({
    behaviour: afterInit((request, self) => {
      self.reply({ type: "echo_ok", echo: request.echo ?? null });
      self.after(1, () => self.reply({ type: "echo_ok", echo: "once more" }));
    }),
    workload: createEchoWorkload(1),
  });
  expect(run.faults).toEqual([]);
});

test("an exit that is noticed during shutdown is still a fault", async () => {
  const { config, host } = prepareScenario({ behaviour: echoNode, workload: createEchoWorkload(1) });
  const start: SimulationConfig["host"]["start"] = async (name, network, events) => ({
    ...(await host.start(name, network, events)),
    kill: async () => events.fault(name, { fault: "exited", code: 0, signal: null, stdout: [], stderr: [] }),
  });
  const run = await runSimulation({ ...config, host: { start } });
  expect(formatFaults(run)).toEqual(["0.000 n0 exited"]);
});

test("a client may complete an operation without sending a request", async () => {
  const crash = repeat(() => ({ f: "crash", value: null }));
  const { run, trace } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(0, {
      client: ({ call }) => ({
        async invoke({ f, value }) {
          if (f === "crash") return { type: "info" };
          return { type: "ok", value: (await call(echo.echo, { echo: Number(value) })).body };
        },
      }),
      generator: () => limit(3, mix(crash)),
    }),
  });
  expect(formatHistory(run.history)).toEqual([
    "0.000 0 invoke crash null",
    "0.000 0 info crash null",
    "0.000 1 invoke crash null",
    "0.000 1 info crash null",
    "0.000 2 invoke crash null",
    "0.000 2 info crash null",
  ]);
  expect(trace.filter((event) => event.kind === "send" && event.dest === "n0")).toHaveLength(1);
});

test("partitions alternate and are healed, and the final operations wait for recovery", async () => {
  const logged: string[] = [];
  const { run } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1, {
      generator: () => repeat(() => ({ f: "echo", value: 1 })),
      finalGenerator: ({ concurrency }, history) => {
        expect(concurrency).toBe(3);
        return eachThread(once(repeat(() => ({ f: "echo", value: history.length, final: true }))));
      },
    }),
    config: {
      nodes: ["n0", "n1", "n2"],
      concurrency: 3,
      rate: 10,
      timeLimit: seconds(20),
      partitions: { interval: seconds(2) },
      observer: { log: (line) => logged.push(line) },
    },
  });

  const nemesis = run.history.filter((op) => op.process === "nemesis");
  expect(nemesis.every((op) => op.type === "info")).toBe(true);
  expect(nemesis[0]?.time).toBe(0);
  // Starts and stops alternate, each with an invocation and a completion.
  const alternation = nemesis.slice(0, -2).map((op) => op.f);
  expect(alternation).toEqual(
    alternation.map((_, i) => (Math.floor(i / 2) % 2 === 0 ? "start-partition" : "stop-partition")),
  );
  const [invocation, completion] = formatHistory(nemesis.slice(0, 2));
  expect(invocation).toMatch(
    /^0\.000 nemesis info start-partition :(one|majority|minority-third|majorities-ring)$/,
  );
  expect(completion).toMatch(/^0\.000 nemesis info start-partition \[:isolated .*\]$/);

  const [lastStop, healed] = nemesis.slice(-2);
  expect(
    formatHistory([lastStop, healed].flatMap((op) => op ?? [])).map((line) => line.slice(line.indexOf(" "))),
  ).toEqual([" nemesis info stop-partition null", " nemesis info stop-partition :network-healed"]);
  expect(logged).toEqual(["Waiting for recovery..."]);
  const finals = run.history.filter((op) => op.final);
  expect(finals.map((op) => op.type).sort()).toEqual(["invoke", "invoke", "invoke", "ok", "ok", "ok"]);
  expect(finals[0]?.time).toBe((healed?.time ?? 0) + seconds(10));
  expect(finals[0]?.value).toBe(run.history.length - finals.length);
});

test("a workload without final operations ends after the main phase, even during a partition", async () => {
  const { run } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1, { generator: () => repeat(() => ({ f: "echo", value: 1 })) }),
    config: { rate: 5, timeLimit: seconds(3), partitions: { interval: seconds(1000) } },
  });
  expect(run.history.filter((op) => op.process === "nemesis")).toHaveLength(2);
  expect(run.history.at(-1)?.time).toBeLessThan(seconds(3));
});

test("with a rate of 0, the main phase only waits", async () => {
  const final = () => once(repeat(() => ({ f: "echo", value: 7, final: true as const })));
  const { run } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(5, { finalGenerator: final }),
    config: { rate: 0, timeLimit: seconds(4), recovery: seconds(1) },
  });
  expect(formatHistory(run.history)).toEqual([
    "5.000 0 invoke echo 7",
    '5.000 0 ok echo {"type":"echo_ok","echo":7,"in_reply_to":1}',
  ]);
});

test("the observer gets a progress report every second", async () => {
  const seen: string[] = [];
  await runScenario({
    behaviour: afterInit((request, self) => {
      if (Number(request.echo) > 0) self.reply({ type: "error", code: 14 });
    }),
    workload: createEchoWorkload(4),
    config: {
      observer: {
        progress: ({ elapsed, ok, fail, info, inFlight, partitioned }) =>
          seen.push(
            `${elapsed / 1e9} s: ${ok}/${fail}/${info}, ${inFlight} in flight${partitioned ? ", cut" : ""}`,
          ),
      },
    },
  });
  expect(seen.slice(0, 2)).toEqual(["1 s: 0/0/0, 1 in flight", "2 s: 0/0/0, 1 in flight"]);
  expect(seen).toHaveLength(5);
});

test("a run also works on a wall clock", async () => {
  const { run, host } = await runScenario({
    clock: new WallClock(),
    behaviour: echoNode,
    workload: createEchoWorkload(20),
    config: { concurrency: 3, rate: 1000, timeLimit: milliseconds(20_000) },
  });
  expect(run.history).toHaveLength(40);
  expect(run.history.filter((op) => op.type === "ok")).toHaveLength(20);
  expect(host.killed).toEqual(["n0"]);
});

test("an error in a generator ends the run, and leaves no node behind", async () => {
  const { config, host } = prepareScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1, {
      generator: () =>
        repeat(() => {
          throw new Error("unfold: no more values");
        }),
    }),
  });
  await expect(runSimulation(config)).rejects.toThrow("unfold: no more values");
  expect(host.killed).toEqual(["n0"]);
});
