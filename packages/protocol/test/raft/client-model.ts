/**
 * Checks each reply against a reference server, which executes every request once, in commit order. A request
 * commits between its invocation and its reply, so matching replies prove linearizability.
 */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { RpcError } from "@gossip-glomers/protocol";
import type { AnyBody, SentMessage } from "@gossip-glomers/protocol/testing";
import type { Command } from "../../examples/raft/messages.ts";
import { type Operation, SingleServer } from "./workloads.ts";

const REFUSED_CODE = RpcError.temporarilyUnavailable("").code;
const INDEFINITE_CODES: readonly unknown[] = [RpcError.timeout("").code, RpcError.crash("").code];

export interface Call {
  readonly client: string;
  readonly serial: number;
  readonly nodeId: string;
  readonly op: Operation;
  status: "pending" | "answered" | "refused" | "indefinite";
  /** The single server's reply, once the request is committed. */
  expected?: AnyBody;
}

export class ClientModel {
  /** Polls may lag, unless every node has had time to catch up. */
  allowsStalePolls = true;
  readonly #server = new SingleServer();
  /** A call's index is its serial number. */
  readonly #callsByClient = new Map<string, Call[]>();

  /** Uses the first idle client, because a client sends one request at a time. */
  invoke(nodeId: string, op: Operation): Call {
    for (let number = 1; ; number++) {
      const client = `c${number}`;
      const calls = this.#callsByClient.get(client) ?? [];
      if (calls.at(-1)?.status === "pending") continue;
      const call: Call = { client, serial: calls.length, nodeId, op, status: "pending" };
      this.#callsByClient.set(client, [...calls, call]);
      return call;
    }
  }

  listPending(): Call[] {
    return [...this.#callsByClient.values()].flat().filter(({ status }) => status === "pending");
  }

  observeCrash(nodeId: string): void {
    for (const call of this.listPending()) {
      if (call.nodeId === nodeId) call.status = "indefinite";
    }
  }

  observeCommit(command: Command): void {
    const { client, serial }: { client: string; serial: number } = JSON.parse(command);
    const calls = this.#callsByClient.get(client) ?? [];
    const call = calls[serial];
    assert(call !== undefined, `no client sent ${command}`);
    assert(call.status !== "refused", `${command} was committed after a definite error`);
    const isRepeatedOrOvertaken = calls.slice(serial).some(({ expected }) => expected !== undefined);
    if (!isRepeatedOrOvertaken) call.expected = this.#server.execute(call.op);
  }

  observeReply({ dest, body }: SentMessage): void {
    const { in_reply_to: serial, msg_id: _msgId, text: _text, ...reply } = body;
    const call = this.#callsByClient.get(dest)?.[Number(serial)];
    const problem = `${JSON.stringify(body)} is a wrong reply to ${JSON.stringify(call)}`;
    assert(call?.status === "pending", problem);
    if (INDEFINITE_CODES.includes(reply.code)) {
      call.status = "indefinite";
    } else if (reply.code === REFUSED_CODE) {
      call.status = "refused";
      assert(call.expected === undefined, problem);
    } else {
      call.status = "answered";
      const isValid = this.#listValidReplies(call).some((valid) => isDeepStrictEqual(valid, reply));
      assert(isValid, problem);
    }
  }

  #listValidReplies({ op, expected }: Call): AnyBody[] {
    if (expected !== undefined) return [expected];
    if (op.type !== "poll") return [];
    return this.allowsStalePolls ? this.#server.listStalePolls(op.offsets) : [this.#server.execute(op)];
  }
}
