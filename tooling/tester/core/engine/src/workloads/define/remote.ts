/**
 * Runs a defined workload's clients in another thread.
 *
 * A test passes its workload to `simulate` as an object, and functions cannot be sent to a worker. During a
 * run, only `generate` and `final` are needed, so the worker calls those two remotely. The test's thread
 * judges the run.
 */
import { freezeDeeply } from "@gossip-glomers/checkers";
import { Random } from "@gossip-glomers/simulator/workloads";
import type { Workload } from "../workload.ts";
import type { Call } from "./calls.ts";
import { createClients } from "./clients.ts";
import { createFinalPhase } from "./final-phase.ts";
import type { CallList, ClientDefinition, RequestContext, ValidRequest } from "./requests.ts";

interface RemoteTurn extends Pick<RequestContext, "client" | "index"> {
  readonly randomKey: Random["key"];
  /**
   * The id of the longest prefix of the client's calls that was sent earlier, or null. Sending all calls each
   * time would take quadratic time.
   */
  readonly prefixId: number | null;
  /** The remaining calls, oldest first. Each ends a prefix, and both threads number these consecutively. */
  readonly newCalls: readonly Call[];
}

/** All arguments and results survive `structuredClone`. */
type WorkloadService = {
  describe(): Omit<ClientDefinition, "generate" | "final"> & { readonly hasFinal: boolean };
  generate(turn: RemoteTurn): ValidRequest;
  final: NonNullable<ClientDefinition["final"]>;
};

type CallService = <Method extends keyof WorkloadService>(
  method: Method,
  ...args: Parameters<WorkloadService[Method]>
) => ReturnType<WorkloadService[Method]>;

/** Creates the service for one `connectWorkload`, in the thread that defined the workload. */
export function serveWorkload({ generate, final, ...data }: ClientDefinition): WorkloadService {
  const prefixes: CallList[] = [];
  return {
    describe: () => ({ ...data, hasFinal: final !== null }),
    generate({ randomKey, client, index, prefixId, newCalls }) {
      let calls = prefixId === null ? null : (prefixes[prefixId] ?? null);
      for (const call of newCalls) {
        calls = { last: freezeDeeply(call), earlier: calls };
        prefixes.push(calls);
      }
      return generate({ random: Random.fromKey(randomKey), client, index, calls });
    },
    final: (history, clientCount) => final?.(freezeDeeply(history), clientCount) ?? [],
  };
}

/** Returns a workload that can be simulated, but not judged. */
export function connectWorkload(call: CallService): Workload {
  const { hasFinal, ...data } = call("describe");
  const encodeTurn = createTurnEncoder();
  const definition: ClientDefinition = {
    ...data,
    generate: (turn) => call("generate", encodeTurn(turn)),
    final: hasFinal ? (history, clientCount) => call("final", history, clientCount) : null,
  };
  function refuse(): never {
    throw new TypeError(`${data.name}: this thread has only the workload's clients; this is a bug`);
  }
  return {
    kind: "workload",
    name: data.name,
    functions: [...data.messages.keys()],
    createClients: ({ latencyMs }) => createClients(definition, latencyMs),
    finalPhase: createFinalPhase(definition),
    checksLinearizability: false,
    createChecker: refuse,
    validateOperation: refuse,
    listConflictingOperations: refuse,
  };
}

function createTurnEncoder(): (turn: RequestContext) => RemoteTurn {
  const prefixIds = new Map<CallList | null, number>();
  return ({ random, client, index, calls }) => {
    const unsent: CallList[] = [];
    let prefix = calls;
    while (prefix !== null && !prefixIds.has(prefix)) {
      unsent.push(prefix);
      prefix = prefix.earlier;
    }
    unsent.reverse();
    for (const list of unsent) prefixIds.set(list, prefixIds.size);
    const newCalls = unsent.map(({ last }) => last);
    return { randomKey: random.key, client, index, prefixId: prefixIds.get(prefix) ?? null, newCalls };
  };
}
