/**
 * The building blocks of the final phase. After the recovery, clients read all data back from every node.
 * They retry each request until it gets an acceptable reply, or until a deadline (the *patience*) has passed.
 * Even a correct node may need retries, for example if the first request triggers an election.
 *
 * The phase consists of stages that run one after another, and each workload lists its own. The simulator
 * calls a request with its retries a `Question`. `checkFinalPhase` in `checkers` judges the replies by the
 * same rules.
 */
import {
  type Cluster,
  type FinalPhaseRules,
  findClient,
  isAnswered,
  isExemptRefusal,
  listFinalCalls,
} from "@gossip-glomers/checkers";
import {
  askQuestions,
  type CompletedOperation,
  type FinalStage,
  type OpSpec,
  type Question,
  type RecoveryProbe,
  seconds,
} from "@gossip-glomers/simulator/workloads";
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import type { WorkloadOptions } from "./workload-options.ts";

/**
 * Clients retry for at least this long, even with a short `--recovery`. Otherwise a single 5 s timeout could
 * mark a node as dead.
 */
const MIN_PATIENCE_SECONDS = 10;

/** Here, `concurrency` includes the clients that this phase adds, so every node has at least one. */
export type FinalOptions = Pick<
  WorkloadOptions,
  "nodes" | "concurrency" | "recoverySeconds" | "maxTxnLength" | "ownKeys" | "hasShortEnding"
>;

export interface FinalPhase extends FinalPhaseRules {
  listStages(options: FinalOptions): readonly FinalStage[];
  /** Ends the recovery period early. Without a probe, the run waits the full period. */
  readonly probeRecovery?: RecoveryProbe;
  /**
   * Whether to keep the run's latency in this phase. Set it if the phase affects metrics that a challenge
   * limits.
   */
  readonly keepsLatency?: boolean;
}

/** Returns how long the final phase retries a request. */
export function computePatience(recoverySeconds: number): Nanoseconds {
  return seconds(Math.max(recoverySeconds, MIN_PATIENCE_SECONDS));
}

/** An operation, or a function that makes a new one for each attempt. */
export type FinalRequest = OpSpec | Question["createOp"];

/**
 * Creates a stage in which clients send their final requests. Skips clients that gave up in an earlier stage,
 * because they would only time out again.
 *
 * @param listRequests - returns the requests of each client. Client i belongs to node i mod n.
 */
export function createStage(
  rules: FinalPhaseRules,
  options: FinalOptions,
  listRequests: (history: readonly Operation[]) => readonly (readonly FinalRequest[])[],
): FinalStage {
  return (history) => {
    const { isSettledBy, hasGivenUp } = reviewStages(rules, options, history);
    const toQuestion = (request: FinalRequest): Question => ({
      createOp: (attempts, random) => ({
        ...(typeof request === "function" ? request(attempts, random) : request),
        final: true,
      }),
      isSettledBy,
    });
    const questions = listRequests(history).map((requests, client) =>
      hasGivenUp(client) ? [] : requests.map(toQuestion),
    );
    return askQuestions(questions, computePatience(options.recoverySeconds));
  };
}

interface Review {
  /** Whether an attempt got an acceptable reply, so that the client can stop retrying. */
  isSettledBy(attempt: CompletedOperation): boolean;
  /** Whether a client's last request never got an acceptable answer. */
  hasGivenUp(client: number): boolean;
}

/** Builds the predicates that the next stage needs, from the history of the earlier stages. */
export function reviewStages(
  rules: FinalPhaseRules,
  options: FinalOptions,
  history: readonly Operation[],
): Review {
  const { concurrency } = options;
  const earlier = listFinalCalls(history);
  const findOmission = rules.inspectAnswers?.(history, toCluster(options));
  function isSettledBy(attempt: CompletedOperation): boolean {
    if (isAnswered(attempt.completion, rules)) return findOmission?.(attempt) === undefined;
    return isExemptRefusal(attempt, listFinalCalls(history), { ...rules, concurrency });
  }
  return {
    isSettledBy,
    hasGivenUp(client) {
      const last = earlier.findLast(({ invocation }) => findClient(invocation, concurrency) === client);
      return last !== undefined && !isSettledBy(last);
    },
  };
}

export function toCluster({ concurrency, nodes }: FinalOptions): Cluster {
  return { concurrency, nodeCount: nodes.length };
}

/** Calls `transform` for the first client of each node. */
export function mapNodes<T>({ nodes }: FinalOptions, transform: (client: number) => T): T[] {
  return nodes.map((_, client) => transform(client));
}

/** Creates a final phase in which every client performs just one operation, `op`. */
export function askEveryClient(op: OpSpec): FinalPhase {
  return {
    listStages: (options) => [
      createStage({}, options, () => Array.from({ length: options.concurrency }, () => [op])),
    ],
  };
}

/** Returns the lowest integer above all numeric keys. */
export function findUnusedKey(keys: readonly unknown[]): number {
  let unused = 0;
  for (const key of keys) {
    if (typeof key === "number") unused = Math.max(unused, Math.floor(key) + 1);
  }
  return unused;
}

export function splitIntoChunks<T>(items: readonly T[], size: number): T[][] {
  const count = Math.ceil(items.length / size);
  return Array.from({ length: count }, (_, chunk) => items.slice(chunk * size, (chunk + 1) * size));
}
