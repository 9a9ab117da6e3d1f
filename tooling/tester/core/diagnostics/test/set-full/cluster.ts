/** A minimal simulator of a broadcast cluster, so that a test can write a faulty node in a few lines. */
import { randomFrom } from "@gossip-glomers/checkers/testing";
import { type Datum, keyword, type TraceEvent, wireJson } from "@gossip-glomers/trace";
import { RunBuilder } from "../run-builder.ts";

/** The nodes use these field names because the proofs' decoder knows them. */
export type Message = { readonly type: "gossip"; readonly values: number[] } | { readonly type: "ack" };

export interface Network {
  readonly peers: readonly string[];
  send(dest: string, message: Message): void;
}

export interface TestNode {
  add(value: number): void;
  receive(src: string, message: Message): void;
  read(): readonly Datum[];
  /** Called every `TIMER_TICKS`. */
  onTimer?(): void;
}

export interface Scenario {
  readonly createNode: (network: Network) => TestNode;
  /** Whether n0 is cut off from the other nodes while most values are added. */
  readonly hasPartition?: boolean;
  /** Whether n0 is killed halfway through the adds, and restarts with an empty memory. */
  readonly hasRestart?: boolean;
}

const NODES = ["n0", "n1", "n2"];
const ADD_COUNT = 40;

const TICK_MS = 10;
const LATENCY_TICKS = 4;
const TIMER_TICKS = 20;
const TICKS_PER_ADD = 7;
const PARTITION_TICKS = { start: 50, end: 270 };
const RESTART_TICK = 145;
const FINAL_READ_TICK = 500;

interface InFlight {
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly message: Message;
  readonly arrivalTick: number;
}

/** Clients add the values 0, 1, 2, … at random nodes, and read after each add. In the end they read every node. */
export function simulateCluster(scenario: Scenario, seed: number): readonly TraceEvent[] {
  const random = randomFrom(seed);
  const pickNode = () => NODES[Math.floor(random() * NODES.length)] ?? "n0";
  const cluster = new Cluster(scenario);

  let nextValue = 0;
  while (cluster.tick < FINAL_READ_TICK) {
    cluster.advance();
    if (scenario.hasRestart && cluster.tick === RESTART_TICK) cluster.restart("n0");
    if (cluster.tick % TICKS_PER_ADD === 0 && nextValue < ADD_COUNT) {
      cluster.add(pickNode(), nextValue++);
      cluster.read(pickNode());
    }
  }
  for (const name of NODES) cluster.read(name);
  return cluster.run.events;
}

class Cluster {
  readonly run = new RunBuilder();
  tick = 0;
  readonly #scenario: Scenario;
  readonly #nodes = new Map<string, TestNode>();
  readonly #inFlight: InFlight[] = [];

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    for (const name of NODES) this.#start(name);
  }

  advance(): void {
    this.tick++;
    this.run.wait(TICK_MS);
    const arriving = this.#inFlight.filter(({ arrivalTick }) => arrivalTick === this.tick);
    // All messages have the same latency, so those that arrive are at the front.
    this.#inFlight.splice(0, arriving.length);
    for (const { id, src, dest, message } of arriving) {
      this.run.deliver(id);
      this.#nodes.get(dest)?.receive(src, message);
    }
    if (this.tick % TIMER_TICKS !== 0) return;
    for (const node of this.#nodes.values()) node.onTimer?.();
  }

  add(name: string, value: number): void {
    const call = this.run.callBroadcast(name, value);
    this.#nodes.get(name)?.add(value);
    this.run.reply(call, { type: "broadcast_ok" });
  }

  read(name: string): void {
    const call = this.run.call(name, { type: "read" });
    const value = [...(this.#nodes.get(name)?.read() ?? [])];
    this.run.reply(call, { type: "read_ok", messages: wireJson(value) }, { type: "ok", value });
  }

  restart(name: string): void {
    this.run.nemesis("kill", new Map([[name, keyword("killed")]]));
    this.run.nemesis("start", new Map([[name, keyword("started")]]));
    this.#start(name);
  }

  #start(self: string): void {
    const peers = NODES.filter((name) => name !== self);
    const send = (dest: string, message: Message) => this.#send(self, dest, message);
    this.#nodes.set(self, this.#scenario.createNode({ peers, send }));
  }

  #send(src: string, dest: string, message: Message): void {
    const id = this.run.sendInFlight(src, dest, message);
    const isDuringPartition = PARTITION_TICKS.start <= this.tick && this.tick < PARTITION_TICKS.end;
    const isCut = this.#scenario.hasPartition && isDuringPartition && (src === "n0" || dest === "n0");
    if (isCut) this.run.drop(id);
    else this.#inFlight.push({ id, src, dest, message, arrivalTick: this.tick + LATENCY_TICKS });
  }
}
