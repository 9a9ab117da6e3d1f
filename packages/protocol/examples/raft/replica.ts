/**
 * A replicated state machine (§2, §8), which turns the handlers of a single node into those of a cluster.
 *
 * A node submits its client's request to the log. Once that is committed, every node applies it by running the
 * handler, and the node that was asked replies with the result.
 */
import { type Node, type RequestContext, RpcError } from "@gossip-glomers/protocol";
import type { Command } from "./messages.ts";
import { type Raft, startRaft } from "./raft.ts";
import type { Storage } from "./state.ts";

/** Maelstrom's least patient clients, those of lin-kv, give up after a second. */
const COMMIT_TIMEOUT_MS = 900;

/** The JSON content of a command. A client sends one request at a time, with rising serial numbers. */
interface Request<Input = unknown> {
  readonly client: string;
  readonly serial: number;
  readonly operation: Input & { readonly kind: string };
}

type Outcome<Output> = { readonly output: Output } | { readonly error: unknown };

type Handler<Input, Output> = (input: Input, context: RequestContext) => Promise<Output>;

export class Replica {
  readonly #node: Node;
  readonly #raft: Raft;
  readonly #appliersByKind = new Map<string, (command: Command) => void>();
  /** Every node derives the same table from the log, so all of them skip the same duplicates. */
  readonly #lastSerials = new Map<string, number>();

  constructor(node: Node, storage: Storage) {
    this.#node = node;
    this.#raft = startRaft(node, storage, (command) => this.#apply(command));
  }

  /**
   * Returns a linearizable handler: all nodes execute its requests, at most once each and in the same order.
   *
   * @param kind Names the operation in the log.
   * @param execute Must be synchronous and deterministic. An `RpcError` that it throws becomes the reply.
   */
  replicate<Input, Output>(kind: string, execute: (input: Input) => Output): Handler<Input, Output> {
    const waiting = new Map<Command, (outcome: Outcome<Output>) => void>();

    this.#appliersByKind.set(kind, (command) => {
      const { operation }: Request<Input> = JSON.parse(command);
      const outcome = attempt(() => execute(operation));
      waiting.get(command)?.(outcome);
    });

    return async (input, context) => {
      const command = encodeRequest({ ...input, kind }, context);
      if (!this.#raft.propose(command)) throw RpcError.temporarilyUnavailable("no leader is known");
      const applied = new Promise<Outcome<Output>>((resolve) => waiting.set(command, resolve));
      // A timeout is not definite, because the command may still be committed.
      const outcome = await this.#node
        .withTimeout(COMMIT_TIMEOUT_MS, applied, () => RpcError.timeout("not committed in time"))
        .finally(() => waiting.delete(command));
      if ("error" in outcome) throw outcome.error;
      return outcome.output;
    };
  }

  /**
   * Returns a handler that reads this node's state. It sees only committed writes, but may miss the latest.
   *
   * A new leader cannot commit entries from earlier terms until it commits a new entry. Without writes, the
   * old entries would stay invisible. So a term's first reads go through the log, like the no-op of §8.
   */
  readLocally<Input, Output>(kind: string, read: (input: Input) => Output): Handler<Input, Output> {
    const readThroughLog = this.replicate(kind, read);
    return async (input, context) =>
      this.#raft.hasCommittedInTerm() ? read(input) : readThroughLog(input, context);
  }

  #apply(command: Command): void {
    const { client, serial, operation }: Request = JSON.parse(command);
    // Skip a command that the network duplicated. Applying a write again would undo newer writes.
    if (serial <= (this.#lastSerials.get(client) ?? -1)) return;
    this.#lastSerials.set(client, serial);
    const apply = this.#appliersByKind.get(operation.kind);
    if (apply === undefined) throw new Error(`The log contains an unknown operation: ${command}`);
    apply(command);
  }
}

function encodeRequest(operation: Request["operation"], { src, msgId }: RequestContext): Command {
  if (msgId === undefined) throw RpcError.malformedRequest("a request needs a msg_id");
  const request: Request = { client: src, serial: msgId, operation };
  return JSON.stringify(request);
}

function attempt<Output>(execute: () => Output): Outcome<Output> {
  try {
    return { output: execute() };
  } catch (error) {
    return { error };
  }
}
