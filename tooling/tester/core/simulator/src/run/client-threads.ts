/** Runs operations on client threads, and replaces a thread's client when its process changes. */
import type { Nanoseconds, Process } from "@gossip-glomers/trace";
import { call, classifyError } from "../client/call.ts";
import type { NetworkClient } from "../client/network-client.ts";
import type { Invocation, Thread } from "../generator/generator.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";
import { seconds } from "../vocabulary.ts";
import type { OperationResult, OperationRpc } from "./history-recorder.ts";
import type { Connection, Workload, WorkloadClient } from "./workload.ts";

/** The RPC timeout for workloads that do not set their own (MAELSTROM.md 7.1). */
const DEFAULT_CALL_TIMEOUT_NS: Nanoseconds = seconds(5);

/** The dependencies of a workload's clients. */
export interface ClientContext {
  readonly workload: Workload;
  readonly nodes: readonly string[];
  readonly network: SimulatedNetwork;
  /** Attaches a network client at the next unused address. */
  readonly connect: () => NetworkClient;
}

/** A workload's client, bound to one node and to its own network address. */
export interface OpenClient {
  readonly node: string;
  readonly network: NetworkClient;
  readonly connection: Connection;
  readonly workload: WorkloadClient;
}

/** Opens a client for `node` at the next unused address. */
export function openClient(context: ClientContext, node: string): OpenClient {
  const network = context.connect();
  const { callTimeout: timeout = DEFAULT_CALL_TIMEOUT_NS, typeFirst } = context.workload;
  const connection: Connection = {
    node,
    nodes: context.nodes,
    call: (definition, payload) => call(network, node, definition, payload, timeout, typeFirst),
  };
  return { node, network, connection, workload: context.workload.client(connection) };
}

export class ClientThreads {
  readonly #context: ClientContext;
  readonly #clients = new Map<Thread, { readonly process: Process; readonly client: OpenClient }>();

  constructor(context: ClientContext) {
    this.#context = context;
  }

  /** Runs an operation on the thread's client. An error that the client throws becomes the outcome. */
  async perform(thread: number, invocation: Invocation): Promise<OperationResult> {
    const client = this.#getOrOpenClient(thread, invocation.process);
    try {
      const outcome = await client.workload.invoke(invocation);
      return { outcome, rpc: takeRpc(client) };
    } catch (error) {
      const outcome = classifyError(error, invocation.f, this.#context.workload.errors);
      return { outcome, rpc: takeRpc(client), error };
    }
  }

  /** Returns the RPC of the thread's operation in flight, or null if the thread has no client. */
  takeRpcInFlight(thread: Thread): OperationRpc | null {
    const current = this.#clients.get(thread);
    return current === undefined ? null : takeRpc(current.client);
  }

  close(): void {
    for (const { client } of this.#clients.values()) client.network.close();
    this.#clients.clear();
  }

  /**
   * Returns the thread's client, or opens a new client if the thread's process has changed.
   *
   * The old client stays open until the thread starts its next operation. A late reply to the old client
   * counts as a fault only after that client is closed (MAELSTROM.md 7.4, 4.2).
   */
  #getOrOpenClient(thread: number, process: Process): OpenClient {
    const current = this.#clients.get(thread);
    const isReusable = current?.process === process || this.#context.workload.reusableClients;
    if (current !== undefined && isReusable) return current.client;
    current?.client.network.close();
    const { nodes } = this.#context;
    const node = nodes[thread % nodes.length];
    if (node === undefined) throw new RangeError("ClientThreads: there is no node; name at least one");
    const client = openClient(this.#context, node);
    this.#clients.set(thread, { process, client });
    return client;
  }
}

function takeRpc({ node, network }: OpenClient): OperationRpc {
  return { client: network.address, node, ...network.takeRpcIds() };
}
