/** Generates histories by running clients against a test object that may lose or repeat its updates. */
import { keyword, type Operation } from "@gossip-glomers/trace";
import { randomFrom } from "../random-from.ts";
import type { Request, Response, TestObject } from "./models.ts";

export interface SimulationOptions {
  readonly seed: number;
  readonly operations: number;
  readonly clients: number;
  /** The probability that a client gives up on an operation, before or after its effect. */
  readonly infoRate: number;
  /** The probability that the object falls back to an earlier state before an operation. */
  readonly faultRate: number;
}

interface InFlight {
  readonly request: Request;
  response: Response | null;
}

export function simulateObject(object: TestObject, options: SimulationOptions): readonly Operation[] {
  const random = randomFrom(options.seed);
  function pick<Item>(items: readonly Item[]): Item {
    const item = items[Math.floor(random() * items.length)];
    if (item === undefined) throw new Error("nothing to pick");
    return item;
  }
  const history: Operation[] = [];
  const record = (op: Omit<Operation, "index" | "time">) =>
    history.push({ ...op, index: history.length, time: history.length });
  const states = [""];
  function apply(request: Request): Response {
    const state = random() < options.faultRate ? pick(states) : (states.at(-1) ?? "");
    const response = pick(object.respond(state, request));
    states.push(response.next);
    return response;
  }

  const inFlight = new Map<number, InFlight>();
  const abandoned: Request[] = [];
  let invoked = 0;
  while (invoked < options.operations || inFlight.size > 0) {
    const late = random() < 0.1 ? abandoned.pop() : undefined;
    if (late !== undefined) apply(late);
    const process = Math.floor(random() * options.clients);
    const call = inFlight.get(process);
    if (call === undefined) {
      if (invoked++ >= options.operations) continue;
      const request = pick(object.requests);
      inFlight.set(process, { request, response: null });
      record({ type: "invoke", process, f: request.f, value: request.input });
      continue;
    }
    const { request, response } = call;
    const completion = { process, f: request.f, value: request.input };
    if (random() < options.infoRate / 2) {
      if (response === null) abandoned.push(request);
      record({ ...completion, type: "info" });
    } else if (response === null) {
      call.response = apply(request);
      continue;
    } else if (response.error === undefined) {
      record({ ...completion, type: "ok", value: response.output });
    } else {
      record({ ...completion, type: "fail", error: keyword(response.error) });
    }
    inFlight.delete(process);
  }
  return history;
}
