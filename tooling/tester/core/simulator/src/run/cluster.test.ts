import { message } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { SetupError } from "./cluster.ts";
import type { SimulationConfig } from "./config.ts";
import { runSimulation } from "./run-simulation.ts";
import {
  afterInit,
  type Behaviour,
  createEchoWorkload,
  echoNode,
  type FakeHost,
  prepareScenario,
  runScenario,
} from "./scenario.fixture.ts";
import type { Workload } from "./workload.ts";

/** Runs a scenario that must fail before its first operation, and returns the error and the host. */
async function expectSetupError(
  behaviour: Behaviour,
  config: Partial<SimulationConfig> = {},
  workload: Workload = createEchoWorkload(1),
): Promise<{ error: SetupError; host: FakeHost }> {
  const prepared = prepareScenario({ behaviour, workload, config });
  const error = await runSimulation(prepared.config).then(
    () => null,
    (reason: unknown) => reason,
  );
  if (!(error instanceof SetupError)) throw new Error(`expected a SetupError, got ${error}`);
  expect(prepared.trace.filter((event) => event.kind === "op")).toEqual([]);
  return { error, host: prepared.host };
}

test("an error reply to init is quoted, and every node is killed", async () => {
  const { error, host } = await expectSetupError(
    (request, self) => {
      if (self.name !== "n1") return echoNode(request, self);
      self.reply({ type: "error", code: 13, text: "cannot start" });
    },
    { nodes: ["n0", "n1", "n2"] },
  );
  expect(error.message.split("\n")).toEqual([
    'n1 replied to init with {"type":"error","code":13,"text":"cannot start","in_reply_to":1}',
  ]);
  expect(error.failure).toMatchObject({ node: "n1", problem: "wrong-type", type: "init" });
  expect(host.killed.sort()).toEqual(["n0", "n1", "n2"]);
});

test.each([
  ["another type", { type: "echo_ok", echo: 1 }],
  ["the type in another case", { type: "INIT_OK" }],
  ["no type", {}],
])("rejects a reply to init with %s", async (_, body) => {
  const { error } = await expectSetupError((_, self) => self.reply(body));
  expect(error.message).toContain("n0 replied to init with {");
});

test("accepts an extra key in init_ok", async () => {
  const { run } = await runScenario({
    behaviour: (request, self) =>
      request.type === "init" ? self.reply({ type: "init_ok", version: 3 }) : echoNode(request, self),
    workload: createEchoWorkload(1),
  });
  expect(run.history).toHaveLength(2);
});

test("a node has 10 s to reply to init", async () => {
  const { error } = await expectSetupError(() => {});
  expect(error.message).toContain("n0 did not reply to init within 10 s");
  expect(error.failure).toMatchObject({ problem: "timeout", type: "init", msgId: 1 });

  const late = await runScenario({
    behaviour: (request, self) => self.after(9_900, () => echoNode(request, self)),
    workload: createEchoWorkload(0),
  });
  expect(late.run.interrupted).toBe(false);
});

test("an exit before init_ok fails the setup without waiting for the timeout", async () => {
  const { error } = await expectSetupError((_, self) => {
    self.exit(1);
  });
  expect(error.message).toContain("n0 exited with code 1 before it replied to init");
  expect(error.failure).toEqual({ node: "n0", problem: "exit" });
});

test("the setup error includes the warning about the node's program", async () => {
  const programWarning = "node.js has no shebang line.";
  const { config, host } = prepareScenario({
    behaviour: (_, self) => self.exit(2),
    workload: createEchoWorkload(1),
  });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => ({
    ...(await host.start(node, network, events)),
    programWarning,
  });
  await expect(runSimulation({ ...config, host: { start } })).rejects.toThrow(
    `before it replied to init\n${programWarning}`,
  );
});

test("the setup error quotes output that lacks its newline", async () => {
  const { config, host } = prepareScenario({ behaviour: () => {}, workload: createEchoWorkload(1) });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => ({
    ...(await host.start(node, network, events)),
    unfinishedLine: '{"src":"n0"}',
  });
  await expect(runSimulation({ ...config, host: { start } })).rejects.toThrow(
    /within 10 s\nIts last output has no newline, .* The output: "\{\\"src\\":\\"n0\\"\}"$/,
  );
});

test.each([
  ['{"src":"n0","dest":"c1","body":{"in_reply_to":1}}', ["unterminated-reply"]],
  ['{"src":"n0","dest":"c1","body":{"in_reply', []],
  ['{"src":"n0","dest":"n1","body":{"in_reply_to":1}}', []],
])("the unfinished line %s at the end of a run gives the faults %j", async (unfinishedLine, expected) => {
  const { config, host } = prepareScenario({ behaviour: echoNode, workload: createEchoWorkload(1) });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => ({
    ...(await host.start(node, network, events)),
    unfinishedLine: node === "n0" ? unfinishedLine : undefined,
  });
  const { faults } = await runSimulation({ ...config, host: { start } });
  expect(faults.map(({ fault }) => fault.fault)).toEqual(expected);
});

test("if a node cannot be started, the run fails and the other nodes are killed", async () => {
  const { config, host } = prepareScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1),
    config: { nodes: ["n0", "n1"] },
  });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => {
    if (node === "n0") throw new Error("node.py is not executable; run chmod +x node.py");
    return host.start(node, network, events);
  };
  await expect(runSimulation({ ...config, host: { start } })).rejects.toThrow("chmod +x node.py");
  expect(host.killed).toEqual(["n1"]);
});

test("a node that cannot be killed is logged, and the run still returns its result", async () => {
  const logged: string[] = [];
  const { config, host } = prepareScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1),
    config: { observer: { log: (line) => logged.push(line) } },
  });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => ({
    ...(await host.start(node, network, events)),
    kill: () => Promise.reject(new Error("EPERM")),
  });
  const run = await runSimulation({ ...config, host: { start } });
  expect(run.history).toHaveLength(2);
  expect(logged).toEqual(["n0 could not be killed: Error: EPERM"]);
});

const topology = message<{ readonly topology: { readonly [node: string]: readonly string[] } }, object>(
  "topology",
);

/** A workload whose setup sends each node its neighbours, like broadcast. */
const withTopology: Workload = createEchoWorkload(1, {
  client: (connection) => ({
    async setup() {
      const neighbours = connection.nodes.filter((node) => node !== connection.node);
      await connection.call(topology, { topology: { [connection.node]: neighbours } });
    },
    invoke: async () => ({ type: "ok" }),
  }),
});

test("clients are set up once for each node, before the first operation", async () => {
  const received: string[] = [];
  const { trace } = await runScenario({
    behaviour: afterInit((request, self) => {
      received.push(`${self.name} ${JSON.stringify(request)}`);
      self.reply({ type: "topology_ok" });
    }),
    workload: withTopology,
    config: { nodes: ["n0", "n1"], concurrency: 4 },
  });
  expect(received).toEqual([
    'n0 {"topology":{"n0":["n1"]},"type":"topology","msg_id":1}',
    'n1 {"topology":{"n1":["n0"]},"type":"topology","msg_id":1}',
  ]);
  const order = trace.filter((event) => event.kind === "op" || (event.kind === "send" && event.src === "c2"));
  expect(order[0]?.kind).toBe("send");
});

test("an error reply during the workload's setup fails the run", async () => {
  const rejectsTopology = afterInit((_, self) => self.reply({ type: "error", code: 10, text: "topology?" }));
  const { error } = await expectSetupError(rejectsTopology, {}, withTopology);
  expect(error.message).toContain("n0 could not be set up for echo: not-supported (10): topology?");
  expect(error.failure).toMatchObject({ problem: "wrong-type", type: "topology" });
});

test("a timeout of the workload's setup has no advice on slow operations", async () => {
  const { error } = await expectSetupError(
    afterInit(() => {}),
    {},
    withTopology,
  );
  expect(error.failure).toMatchObject({ problem: "timeout", type: "topology" });
  expect(error.message.split("\n")[0]).toBe(
    "n0 could not be set up for echo: topology got no reply within 5000 ms",
  );
});

test("a malformed reply to the workload's setup is named in the first line", async () => {
  const echoesType = afterInit((_, self) => self.reply({ type: "topology" }));
  const { error } = await expectSetupError(echoesType, {}, withTopology);
  const [first, second] = error.message.split("\n");
  expect(first).toMatch(/its reply to topology is malformed, because \/type must be "topology_ok"$/);
  expect(second).toMatch(/^Its reply was \{.*"type":"topology"/);
});

test("if the reply to the workload's setup lacks its newline, the error blames only that", async () => {
  const { config, host } = prepareScenario({ behaviour: afterInit(() => {}), workload: withTopology });
  const start: SimulationConfig["host"]["start"] = async (node, network, events) => ({
    ...(await host.start(node, network, events)),
    unfinishedLine: '{"src":"n0"}',
  });
  await expect(runSimulation({ ...config, host: { start } })).rejects.toMatchObject({
    failure: { hasUnfinishedLine: true },
    message: expect.stringMatching(/could not be set up .*\nIts last output has no newline, [^\n]*$/),
  });
});

test("the workload's setup times out after 5 s, and fails immediately if the node exits", async () => {
  const silent = await expectSetupError(
    afterInit(() => {}),
    {},
    withTopology,
  );
  expect(silent.error.message).toContain("within 5000 ms");
  const dying = await expectSetupError(
    afterInit((_, self) => self.exit(3)),
    {},
    withTopology,
  );
  expect(dying.error.message).toContain("n0 exited with code 3 while its client was set up");
});
