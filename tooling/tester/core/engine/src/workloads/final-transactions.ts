/**
 * The final phase of the transactional workloads. First, each node reads every key. Then two rounds run on
 * the idle cluster. In a round, each node writes, and then reads all the keys written in that round. In the
 * first round, each node writes one new key, which keeps the reports of most failures short. In the second,
 * it overwrites the next node's key, and writes two more new keys.
 *
 * A store may treat old keys differently from new ones, for example because of their timestamps. So for
 * registers, each node finally overwrites a few keys from the main phase, and all nodes read those.
 *
 * No key is written twice in a round, because a weak model lets replicas apply such writes in either order.
 */
import {
  type FinalPhaseRules,
  findDivergedKeys,
  inspectFinalReads,
  listSteps,
} from "@gossip-glomers/checkers";
import { type FinalStage, milliseconds, sleep } from "@gossip-glomers/simulator/workloads";
import { type Datum, itemsOf, keyword, type Operation } from "@gossip-glomers/trace";
import {
  type Ask,
  createStage,
  type FinalOptions,
  type FinalPhase,
  findUnusedKey,
  mapNodes,
  splitIntoChunks,
} from "./final-phase.ts";
import { listReads } from "./final-transaction-reads.ts";

const RULES: FinalPhaseRules = {
  allowsSingleLeader: true,
  inspectAnswers: inspectFinalReads,
  findDivergences: findDivergedKeys,
};

const ROUND_COUNT = 2;

/**
 * For each round, which of a node's keys each of its transactions writes. A node that replicates only one
 * write of a transaction, or only one transaction of a batch, loses a key in the second round.
 */
const TRANSACTIONS_BY_ROUND = [[[0]], [[0, 1], [2]]];

/**
 * A node may identify its transactions by the wall clock, which stands still in virtual time unless we wait.
 * The pause is short, so that the transactions still share a batch.
 */
const PAUSE_BETWEEN_TRANSACTIONS_NS = milliseconds(2);

/** Separates the rounds, so that nodes using last-write-wins give their writes different timestamps. */
const PAUSE_BETWEEN_ROUNDS_NS = milliseconds(100);

/** @param write - the workload's name for a write: `append` or `w` */
export function createTransactionFinalPhase(write: string): FinalPhase {
  return {
    ...RULES,
    listStages(options) {
      let mainKeys: readonly Datum[] = [];
      const readEverything = createStage(RULES, options, (history) => {
        mainKeys = listMainKeys(history);
        const keysByTransaction = splitIntoChunks(mainKeys, options.maxTxnLength);
        const spareKey = findSpareKey(findUnusedKey(mainKeys), options);
        return listReads({ keysByTransaction, write, spareKey }, options, history);
      });
      const pause: FinalStage = () => sleep(PAUSE_BETWEEN_ROUNDS_NS);
      const findFirstKey = () => findUnusedKey(mainKeys);
      return [
        readEverything,
        ...listRound(write, options, 0, findFirstKey),
        pause,
        ...listRound(write, options, 1, findFirstKey),
        ...(write === "w" ? [pause, ...listOverwrites(options, findFirstKey)] : []),
      ];
    },
  };
}

/** @param findFirstKey - returns the lowest new key, once the first stage has begun */
function listRound(
  write: string,
  options: FinalOptions,
  round: number,
  findFirstKey: () => number,
): readonly FinalStage[] {
  const roundTransactions = TRANSACTIONS_BY_ROUND[round] ?? [];
  const listNewKeys = (): readonly (readonly number[])[] => {
    const firstKey = findFirstKey();
    const firstKeys = mapNodes(options, (client) => firstKey + client);
    return firstKeys.map((key) =>
      roundTransactions.flat().map((position) => key + position * firstKeys.length),
    );
  };
  const createWrites = (positions: readonly number[]): FinalStage =>
    createStage(RULES, options, () => {
      const keysByNode = listNewKeys();
      return mapNodes(options, (client): readonly Ask[] => {
        const keys = keysByNode[(client + round) % keysByNode.length] ?? [];
        return [
          (attempts) => {
            // Write a unique value on each attempt, because checkers identify a write by its value.
            const value = 1 + round + ROUND_COUNT * attempts.length;
            return { f: "txn", value: positions.map((at) => [keyword(write), keys[at] ?? null, value]) };
          },
        ];
      });
    });
  const reads = createStage(RULES, options, (history) => {
    const keysByTransaction = splitIntoChunks(listNewKeys().flat(), 1);
    const spareKey = findSpareKey(findFirstKey(), options);
    return listReads({ keysByTransaction, write, spareKey }, options, history);
  });
  const pause: FinalStage = () => sleep(PAUSE_BETWEEN_TRANSACTIONS_NS);
  const transactions = roundTransactions.flatMap((positions) =>
    splitIntoChunks(positions, options.maxTxnLength),
  );
  // Pause only between the transactions.
  return [...transactions.flatMap((positions) => [pause, createWrites(positions)]).slice(1), reads];
}

/** @param findFirstKey - as in `listRound` */
function listOverwrites(options: FinalOptions, findFirstKey: () => number): readonly FinalStage[] {
  const nodeCount = options.nodes.length;
  let keys: readonly Datum[] = [];
  const writes = createStage(RULES, options, (history) => {
    const mainWrites = history
      .filter(({ type, final }) => type === "invoke" && final !== true)
      .flatMap((invocation) => listSteps(invocation, "write"));
    const writtenKeys = [...new Set(mainWrites.map(({ key }) => key))];
    keys = pickEvenly(writtenKeys, nodeCount * options.maxTxnLength);
    const unusedValue = findUnusedKey(mainWrites.map(({ value }) => value));
    return mapNodes(options, (client): readonly Ask[] => {
      const ownKeys = keys.filter((_, position) => position % nodeCount === client);
      const overwrite: Ask = (attempts) => ({
        f: "txn",
        value: ownKeys.map((key) => [keyword("w"), key, unusedValue + attempts.length]),
      });
      return ownKeys.length === 0 ? [] : [overwrite];
    });
  });
  const reads = createStage(RULES, options, (history) => {
    const spareKey = findSpareKey(findFirstKey(), options);
    return listReads({ keysByTransaction: splitIntoChunks(keys, 1), write: "w", spareKey }, options, history);
  });
  return [writes, reads];
}

/** Returns at most `count` items, at equal distances from the first one on. */
function pickEvenly<T>(items: readonly T[], count: number): readonly T[] {
  const distance = Math.ceil(items.length / count);
  return items.filter((_, position) => position % distance === 0);
}

/** Returns the first key after those that the rounds write. */
function findSpareKey(firstKey: number, { nodes }: FinalOptions): number {
  const keysPerNode = Math.max(...TRANSACTIONS_BY_ROUND.flat(2)) + 1;
  return firstKey + keysPerNode * nodes.length;
}

/** Returns the keys in the order of their first use. */
export function listMainKeys(history: readonly Operation[]): readonly Datum[] {
  const keys = new Set<Datum>();
  for (const { type, value, final } of history) {
    if (type !== "invoke" || final === true) continue;
    for (const step of itemsOf(value) ?? []) keys.add(itemsOf(step)?.[1] ?? null);
  }
  return [...keys];
}
