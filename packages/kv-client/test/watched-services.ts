/** Services that record the effects of each request in a history, and that sometimes fail. */
import { isDeepStrictEqual as isEqual } from "node:util";
import type { Json } from "@gossip-glomers/protocol";
import type { SentMessage, TestRuntime, World } from "@gossip-glomers/protocol/testing";
import {
  linKvInMemory,
  linTsoInMemory,
  lwwKvInMemory,
  type Service,
  type ServiceBody,
  seqKvInMemory,
} from "../src/testing/index.ts";
import type { Call, Content, History } from "./history.ts";
import type { KvScenario } from "./scenario.ts";

const REFUSAL = { type: "error", code: 11 };
const INDEFINITE_ERROR = { type: "error", code: 13 };

export class WatchedServices {
  readonly #scenario: KvScenario;
  readonly #history: History;
  readonly #dice: TestRuntime;
  readonly #store: Service;
  readonly #oracle = linTsoInMemory();
  #mustServeLatest = false;

  constructor(scenario: KvScenario, history: History, dice: TestRuntime) {
    this.#scenario = scenario;
    this.#history = history;
    this.#dice = dice;
    const draw = (count: number): number =>
      this.#mustServeLatest ? count - 1 : Math.floor(dice.random() * count);
    const stores = {
      "lin-kv": linKvInMemory(),
      "seq-kv": seqKvInMemory(draw, scenario.lostStates),
      "lww-kv": lwwKvInMemory(draw),
    };
    this.#store = stores[scenario.store];
  }

  getLatest(key: Json): Content {
    return this.#history.versions.findLast((version) => isEqual(version.key, key))?.content;
  }

  /** Executes a request of `call`, and sends the reply. */
  serve(world: World, { src, dest, body }: SentMessage, call: Call): void {
    const request: ServiceBody = JSON.parse(JSON.stringify(body));
    const hasFailed = this.#dice.random() < this.#scenario.errorRate;
    const isExecuted = !hasFailed || this.#dice.random() < 0.5;
    let reply: ServiceBody | undefined = REFUSAL;
    if (isExecuted)
      reply = dest === "lin-tso" ? this.#oracle(src, request) : this.#execute(request, call, world.now);
    if (isExecuted && hasFailed) reply = INDEFINITE_ERROR;
    call.hasServiceFailed ||= hasFailed;
    world.send({
      src: dest,
      dest: src,
      body: { ...reply, type: String(reply?.type), in_reply_to: Number(body.msg_id) },
    });
  }

  #execute(request: ServiceBody, call: Call, now: number): ServiceBody | undefined {
    const { key } = call;
    const reply = this.#store(call.nodeId, request);
    const isAccepted = reply?.type === "write_ok" || reply?.type === "cas_ok";
    if (!isAccepted || !isEqual(request.key, key)) return reply;
    const stored = request.type === "write" ? request.value : request.to;
    call.effects.push({ at: now, previous: this.getLatest(key), stored });
    // Read the value back, because seq-kv may acknowledge a write but skip it when a stale state already
    // holds that value.
    const content = this.#scenario.store === "seq-kv" ? this.#readLatest(key) : stored;
    this.#history.versions.push({ key, content, since: now });
    return reply;
  }

  #readLatest(key: Json): Content {
    this.#mustServeLatest = true;
    const reply = this.#store("observer", { type: "read", key });
    this.#mustServeLatest = false;
    return reply?.value;
  }
}
