/**
 * The final phase of lin-kv. Each node writes a new key, which needs a working quorum. Then each node reads
 * every key.
 *
 * A node may be a shard that refuses the keys of other shards. So each retry of a write uses a different key,
 * and a node may refuse to read a key that another node serves.
 */
import {
  type CompletedCall,
  findClient,
  isAnswered,
  listFinalCalls,
  readErrorName,
} from "@gossip-glomers/checkers";
import type { FinalStage } from "@gossip-glomers/simulator/workloads";
import type { Datum, ExactRecord, Operation } from "@gossip-glomers/trace";
import {
  createStage,
  type FinalOptions,
  type FinalPhase,
  type FinalRequest,
  findUnusedKey,
  mapNodes,
} from "../final-phase.ts";

import { asPair, createRead, readKey } from "./values.ts";

export const linKvFinalPhase: FinalPhase = {
  allowsSingleLeader: true,
  expectedErrors: { cas: ["key-does-not-exist", "precondition-failed"] },
  isRegularFailure: (completion) =>
    completion.f === "read" && readErrorName(completion) === "key-does-not-exist",
  mayRefuse: isReadOfOtherShard,
  listStages: (options) => [
    createStage(linKvFinalPhase, options, (history) => {
      const firstKey = findUnusedKey(listKeys(history));
      return mapNodes(options, (client): readonly FinalRequest[] => [
        (attempts) => ({ f: "write", value: [firstKey + client + attempts.length, 1] }),
      ]);
    }),
    ...(options.hasShortEnding === true && options.ownKeys === true ? [readEachKeyOnce(options)] : []),
    createStage(linKvFinalPhase, options, (history) => {
      const reads = listUnreadKeys(history).map(createRead);
      return mapNodes(options, () => reads);
    }),
  ],
};

/**
 * Whether a refused request is a read of a key that belongs to another shard. That requires two things in the
 * final phase: some node has answered a read of the key, and this client has had no answer to any request for
 * the key.
 */
function isReadOfOtherShard(
  { invocation }: CompletedCall,
  finalCalls: readonly CompletedCall[],
  concurrency: number,
): boolean {
  const answers = finalCalls
    .filter((call) => readKey(call.invocation) === readKey(invocation))
    .map(({ completion }) => completion)
    .filter((completion) => isAnswered(completion, linKvFinalPhase));
  const isFromSameClient = (op: Operation) =>
    findClient(op, concurrency) === findClient(invocation, concurrency);
  return invocation.f === "read" && answers.some(({ f }) => f === "read") && !answers.some(isFromSameClient);
}

/**
 * Reads each key on only one node, to save time with the many keys of `--own-keys`. Skips keys with an
 * indeterminate update, because nodes are most likely to disagree about those. The next stage reads the
 * skipped keys on every node, and also any key whose read here got no answer.
 */
function readEachKeyOnce(options: FinalOptions): FinalStage {
  const nodeCount = options.nodes.length;
  return createStage(linKvFinalPhase, options, (history) => {
    const uncertainKeys = new Set(history.filter(({ type }) => type === "info").map(readKey));
    const reads = listKeys(history)
      .filter((key) => !uncertainKeys.has(key))
      .map(createRead);
    return mapNodes(options, (client) => reads.filter((_, index) => index % nodeCount === client));
  });
}

/** Lists the keys for which no final read has been answered. */
function listUnreadKeys(history: readonly Operation[]): readonly Datum[] {
  const reads = listFinalCalls(history).filter(
    ({ completion }) => completion.f === "read" && isAnswered(completion, linKvFinalPhase),
  );
  const answeredKeys = new Set(reads.map(({ invocation }) => readKey(invocation)));
  return listKeys(history).filter((key) => !answeredKeys.has(key));
}

/**
 * Returns a cas that must succeed. It uses a key written in the final phase, because such a key never changes
 * again.
 */
export function createMatchingCas(history: readonly Operation[]): ExactRecord | null {
  const write = history.findLast(({ type, f, final }) => type === "ok" && f === "write" && final === true);
  if (write === undefined) return null;
  const [key, value] = asPair(write.value);
  return { key, from: value, to: value };
}

/** Lists the keys in use. Omits a key if only failed operations of the final phase have used it. */
function listKeys(history: readonly Operation[]): readonly Datum[] {
  const uses = history.filter(({ type, final }) => {
    if (final !== true) return type === "invoke";
    return type === "ok" || type === "info";
  });
  return [...new Set(uses.map(readKey))];
}
