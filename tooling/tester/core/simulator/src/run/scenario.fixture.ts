/**
 * Helpers for testing whole runs: fake nodes that are plain functions, a virtual clock, and histories as
 * text.
 *
 * The fake host is independent of `host/`, so that these tests pin down what a run requires of any host.
 */

import { echo, type Json } from "@gossip-glomers/protocol";
import { Keyword, type Operation, type TraceEvent } from "@gossip-glomers/trace";
import type { Clock } from "../clock/clock.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { limit } from "../generator/combinators.ts";
import type { Generator } from "../generator/generator.ts";
import { unfold } from "../generator/sources.ts";
import type { Host, HostEvents, HostedNode } from "../host/host.ts";
import type { Envelope } from "../network/message.ts";
import { SimulatedNetwork, UnknownAddressError } from "../network/simulated-network.ts";
import { Random } from "../random/random.ts";
import { milliseconds, seconds } from "../vocabulary.ts";
import type { SimulationConfig, SimulationResult } from "./config.ts";
import { runSimulation } from "./run-simulation.ts";
import type { ErrorHandling, Workload, WorkloadClient } from "./workload.ts";

type JsonObject = { readonly [key: string]: Json };

/** The actions available to a fake node while it handles a message. */
export interface FakeNode {
  readonly name: string;
  /** Replies to the message being handled. It may be called later, from `after`. */
  reply(body: JsonObject): void;
  send(dest: string, body: JsonObject): void;
  after(ms: number, callback: () => void): void;
  log(line: string): void;
  /** Exits, as in a crash. */
  exit(code: number): void;
}

export type Behaviour = (request: JsonObject, self: FakeNode) => void;

/** Replies to `init`, and passes all other messages to `behaviour`. */
export function afterInit(behaviour: Behaviour): Behaviour {
  return (request, self) => {
    if (request.type === "init") self.reply({ type: "init_ok" });
    else behaviour(request, self);
  };
}

export const echoNode: Behaviour = afterInit((request, self) =>
  self.reply({ type: "echo_ok", echo: request.echo ?? null }),
);

/** Runs the same behaviour as every node, and records which nodes were killed and which are paused. */
export class FakeHost implements Host {
  readonly killed: string[] = [];
  readonly paused: Set<string> = new Set();
  readonly #clock: Clock;
  readonly #behaviour: Behaviour;

  constructor(clock: Clock, behaviour: Behaviour) {
    this.#clock = clock;
    this.#behaviour = behaviour;
  }

  async start(name: string, network: SimulatedNetwork, events: HostEvents): Promise<HostedNode> {
    let isAlive = true;
    const send = (dest: string, body: JsonObject): void => {
      try {
        if (isAlive) network.send({ src: name, dest, body });
      } catch (error) {
        if (!(error instanceof UnknownAddressError)) throw error;
        const line = JSON.stringify({ src: name, dest, body });
        events.fault(name, { fault: "late-reply", line, client: dest, request: null });
      }
    };
    const deliver = ({ src, body }: Envelope): void => {
      // A real host would queue messages during a pause. These tests do not need that.
      if (!isAlive || this.paused.has(name)) return;
      if (typeof body !== "object" || body === null || Array.isArray(body)) return;
      const request = body as JsonObject;
      this.#behaviour(request, {
        name,
        send,
        reply: (body) => send(src, { ...body, in_reply_to: request.msg_id ?? null }),
        after: (ms, callback) => void this.#clock.schedule(this.#clock.now() + milliseconds(ms), callback),
        log: (line) => events.log(name, line),
        exit: (code) => {
          isAlive = false;
          events.fault(name, { fault: "exited", code, signal: null, stdout: [], stderr: [] });
        },
      });
    };
    network.attach(name, deliver);
    return {
      name,
      deliver,
      pause: () => {
        this.paused.add(name);
      },
      resume: () => {
        this.paused.delete(name);
      },
      halt: () => {
        isAlive = false;
      },
      kill: async () => {
        isAlive = false;
        network.detach(name);
        this.paused.delete(name);
        this.killed.push(name);
      },
    };
  }
}

/** A workload of `count` echoes of 0, 1, 2, … */
export function createEchoWorkload(count: number, overrides: Partial<Workload> = {}): Workload {
  return {
    name: "echo",
    reusableClients: false,
    errors: standardErrors(),
    client: ({ call }): WorkloadClient => ({
      async invoke({ value }) {
        const { body } = await call(echo.echo, { echo: Number(value) });
        return { type: "ok", value: body };
      },
    }),
    generator: () => limit(count, countUp("echo")),
    ...overrides,
  };
}

export function countUp(f: string): Generator {
  return unfold(0, (n) => [{ f, value: n }, n + 1]);
}

export function standardErrors(...idempotent: readonly string[]): ErrorHandling {
  return { kind: "standard", idempotent: new Set(idempotent) };
}

export interface Scenario {
  readonly behaviour: Behaviour;
  readonly workload: Workload;
  readonly seed?: number;
  readonly clock?: Clock;
  /** The constant latency among nodes and services. Defaults to 0. */
  readonly latencyMs?: number;
  readonly config?: Partial<SimulationConfig>;
}

export interface ScenarioResult {
  readonly run: SimulationResult;
  readonly trace: readonly TraceEvent[];
  readonly host: FakeHost;
}

/**
 * Runs a scenario. By default it has one node and one thread, and a rate so high that threads are never idle.
 */
export async function runScenario(scenario: Scenario): Promise<ScenarioResult> {
  const prepared = prepareScenario(scenario);
  return { run: await runSimulation(prepared.config), trace: prepared.trace, host: prepared.host };
}

/** Builds the configuration for a scenario, without running it. */
export function prepareScenario(scenario: Scenario): {
  config: SimulationConfig;
  trace: TraceEvent[];
  host: FakeHost;
} {
  const { behaviour, workload, seed = 1, latencyMs = 0, clock = new VirtualClock() } = scenario;
  const trace: TraceEvent[] = [];
  const sink = { write: (event: TraceEvent) => void trace.push(event) };
  const random = Random.fromSeed(seed);
  const host = new FakeHost(clock, behaviour);
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "constant", mean: latencyMs },
    random: random.split("latency"),
    trace: sink,
  });
  const config: SimulationConfig = {
    workload,
    nodes: ["n0"],
    concurrency: 1,
    rate: 1e6,
    timeLimit: seconds(60),
    clock,
    network,
    host,
    random,
    trace: sink,
    ...scenario.config,
  };
  return { config, trace, host };
}

/** Formats a history like Maelstrom's history.txt, with times: `5.000 0 info echo 0 :net-timeout`. */
export function formatHistory(history: readonly Operation[]): string[] {
  return history.map(({ time, process, type, f, value, error }) => {
    const columns = [(time / 1e9).toFixed(3), process, type, f, formatDatum(value)];
    if (error !== undefined) columns.push(formatDatum(error));
    return columns.join(" ");
  });
}

function formatDatum(datum: unknown): string {
  if (datum instanceof Keyword) return `:${datum.name}`;
  if (Array.isArray(datum)) return `[${datum.map(formatDatum).join(" ")}]`;
  return JSON.stringify(datum) ?? "nil";
}

/** Formats the node faults of a run: `6.000 n0 late-reply`. */
export function formatFaults(run: SimulationResult): string[] {
  return run.faults.map(({ at, node, fault }) => `${(at / 1e9).toFixed(3)} ${node} ${fault.fault}`);
}
