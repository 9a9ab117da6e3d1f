/**
 * A client on the simulated network (MAELSTROM.md 7.1). It has at most one request in flight, and ignores
 * every message except the reply to it.
 */
import {
  type ExactJson,
  type ExactRecord,
  isExactRecord,
  type Nanoseconds,
  printExactJson,
  withField,
} from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "../clock/clock.ts";
import type { Envelope } from "../network/message.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";
import type { FailedRequestLog } from "./failed-requests.ts";

/** The node did not reply in time, so it is unknown whether the request took effect. */
export class RpcTimeout extends Error {
  override readonly name: string = "RpcTimeout";
  readonly timeout: Nanoseconds;

  constructor(node: string, request: ExactJson, timeout: Nanoseconds) {
    super(
      `Client read timeout: ${node} did not reply to ${printExactJson(request)} within ${timeout / 1e6} ms; ` +
        "reply with an error if an operation can take longer",
    );
    this.timeout = timeout;
  }
}

/** The client was closed while a request was in flight. */
export class ClientClosed extends Error {
  override readonly name: string = "ClientClosed";

  constructor(address: string) {
    super(`${address} was closed while it waited for an answer, because the test is over`);
  }
}

/** The network's message ids of a request and its reply. */
export interface RpcIds {
  readonly request?: number;
  readonly reply?: number;
}

interface PendingRequest {
  readonly node: string;
  readonly body: ExactRecord;
  readonly msgId: number;
  readonly deadline: Scheduled;
  readonly ids: { readonly request: number };
  readonly resolve: (reply: ExactRecord) => void;
  readonly reject: (error: Error) => void;
}

export class NetworkClient {
  readonly address: string;
  readonly #network: SimulatedNetwork;
  readonly #clock: Clock;
  readonly #failedRequests: FailedRequestLog | undefined;
  #lastMsgId = 0;
  #lastRequest: ExactRecord = {};
  #pending: PendingRequest | null = null;
  #firstRpc: RpcIds = {};

  constructor(address: string, network: SimulatedNetwork, clock: Clock, failedRequests?: FailedRequestLog) {
    this.address = address;
    this.#network = network;
    this.#clock = clock;
    this.#failedRequests = failedRequests;
    network.attach(address, (message) => this.#receive(message));
  }

  /** The body of the most recent request, including its `msg_id`. */
  get lastRequest(): ExactRecord {
    return this.#lastRequest;
  }

  /**
   * Sends `body` with the next `msg_id` and returns the reply, unvalidated.
   * @throws {RpcTimeout} if no reply arrives within `timeout`
   * @throws {ClientClosed} if the client is closed first
   */
  request(node: string, body: ExactRecord, timeout: Nanoseconds): Promise<ExactRecord> {
    this.#lastMsgId += 1;
    const msgId = this.#lastMsgId;
    const sent = withField(body, "msg_id", msgId);
    this.#lastRequest = sent;
    const request = this.#network.send({ src: this.address, dest: node, body: sent });
    const ids = { request };
    if (this.#firstRpc.request === undefined) this.#firstRpc = ids;
    return new Promise((resolve, reject) => {
      const deadline = this.#clock.schedule(this.#clock.now() + timeout, () => {
        this.#pending = null;
        this.#failedRequests?.noteTimeout(node, body);
        reject(new RpcTimeout(node, sent, timeout));
      });
      this.#pending = { node, body, msgId, deadline, ids, resolve, reject };
    });
  }

  /**
   * Returns the message ids of the first RPC since the previous call of this method. An operation's first RPC
   * identifies it in the trace; later ones, such as the commit after a poll, are follow-ups.
   */
  takeRpcIds(): RpcIds {
    const ids = this.#firstRpc;
    this.#firstRpc = {};
    return ids;
  }

  /** Detaches from the network. A reply sent after this goes to an unknown address. */
  close(): void {
    this.#network.detach(this.address);
    const pending = this.#pending;
    this.#pending = null;
    pending?.deadline.cancel();
    pending?.reject(new ClientClosed(this.address));
  }

  #receive({ id, body }: Envelope): void {
    const pending = this.#pending;
    if (pending === null || !isExactRecord(body) || body.in_reply_to !== pending.msgId) return;
    this.#pending = null;
    pending.deadline.cancel();
    this.#failedRequests?.noteReply(pending.node, pending.body, body);
    if (this.#firstRpc === pending.ids) {
      this.#firstRpc = { request: pending.ids.request, reply: id };
    }
    pending.resolve(body);
  }
}
