/** Generates histories of a correct compare-and-set register, for tests and benchmarks. */
import { type Datum, keyword, type Operation } from "@gossip-glomers/trace";
import { randomFrom } from "../random-from.ts";

export interface SimulationOptions {
  readonly seed: number;
  readonly operations: number;
  readonly clients: number;
  /** Values are drawn from 0 to `values` - 1. */
  readonly values: number;
  /**
   * The share of operations that end as `:info`. Of those, a third take effect on time, a third late, and a
   * third never.
   */
  readonly infoShare: number;
  /**
   * Whether failures carry Maelstrom's error names. A named error tells the checker something about the
   * register's state.
   */
  readonly hasErrorNames: boolean;
}

interface Request {
  readonly f: "read" | "write" | "cas";
  readonly from: number;
  readonly to: number;
}

type Reply = Pick<Operation, "type" | "value" | "error">;

interface Client {
  process: number;
  request: Request | null;
  reply: Reply | null;
}

/** The chance that the oldest delayed request takes effect in one step of the simulation. */
const LATE_EFFECT_CHANCE = 0.02;

export function simulateRegister(options: SimulationOptions): Operation[] {
  const random = randomFrom(options.seed);
  const randomBelow = (bound: number): number => Math.floor(random() * bound);
  const clients = Array.from(
    { length: options.clients },
    (_, process): Client => ({ process, request: null, reply: null }),
  );
  const history: Operation[] = [];
  const delayed: Request[] = [];
  let register: number | null = null;
  let invoked = 0;
  let completed = 0;

  function record(process: number, { f }: Request, reply: Reply): void {
    history.push({ index: history.length, time: history.length * 1e5, process, f, ...reply });
  }

  function apply(request: Request): Reply {
    const value = argumentOf(request);
    if (request.f === "read") return { type: "ok", value: register };
    if (request.f === "write" || register === request.from) {
      register = request.to;
      return { type: "ok", value };
    }
    if (!options.hasErrorNames) return { type: "fail", value };
    const name = register === null ? "key-does-not-exist" : "precondition-failed";
    return { type: "fail", value, error: [keyword(name), null] };
  }

  while (completed < options.operations) {
    const late = random() < LATE_EFFECT_CHANCE ? delayed.shift() : undefined;
    if (late !== undefined) apply(late);
    const client = clients[randomBelow(clients.length)];
    if (client === undefined) continue;
    const { process, request, reply } = client;
    if (request === null) {
      if (invoked === options.operations) continue;
      invoked++;
      const f = (["read", "write", "cas"] as const)[randomBelow(3)] ?? "read";
      client.request = { f, from: randomBelow(options.values), to: randomBelow(options.values) };
      record(process, client.request, { type: "invoke", value: argumentOf(client.request) });
    } else if (reply !== null) {
      record(process, request, reply);
      completed++;
      client.request = null;
      client.reply = null;
      if (reply.type === "info") client.process += clients.length;
    } else if (random() < options.infoShare) {
      const outcome = randomBelow(3);
      if (outcome === 0) apply(request);
      if (outcome === 1) delayed.push(request);
      client.reply = { type: "info", value: argumentOf(request) };
    } else {
      client.reply = apply(request);
    }
  }
  return history;
}

function argumentOf({ f, from, to }: Request): Datum {
  if (f === "read") return null;
  return f === "write" ? to : [from, to];
}
