/**
 * The final phase of the transactional workloads. It checks that every write reaches every node of an idle
 * cluster:
 *
 * 1. Each node reads every key of the main phase.
 * 2. In round 0, each node writes one new key, and then reads the new keys of all nodes. Most failures occur
 *    in this simple round, which keeps their reports short.
 * 3. In round 1, each node overwrites the next node's key, and writes two more new keys. It then reads all of
 *    them.
 * 4. For registers only, each node overwrites a few keys from the main phase, and all nodes read those. A
 *    store may treat old keys differently from new ones, for example because of their timestamps.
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
  createStage,
  type FinalOptions,
  type FinalPhase,
  type FinalRequest,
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

/** Each node is assigned this many new keys. They are numbered from 0, and we call these numbers *slots*. */
const SLOTS_PER_NODE = 3;

/** A round lists the transactions that each node sends. Each transaction lists the slots that it writes. */
type Round = readonly (readonly number[])[];

const SINGLE_WRITE_ROUND: Round = [[0]];

/**
 * A node loses a key in this round if it replicates only one write per transaction, or one transaction per
 * batch.
 */
const MULTIPLE_WRITES_ROUND: Round = [[0, 1], [2]];

const ROUNDS = [SINGLE_WRITE_ROUND, MULTIPLE_WRITES_ROUND];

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

/**
 * Returns the stages of one round: the writes, and then the reads.
 *
 * @param findFirstKey - returns the lowest new key. Call it only inside a stage, once the main phase has
 * ended.
 */
function listRound(
  write: string,
  options: FinalOptions,
  round: number,
  findFirstKey: () => number,
): readonly FinalStage[] {
  const nodeCount = options.nodes.length;
  const transactions = ROUNDS[round] ?? [];
  const getKey = (firstKey: number, node: number, slot: number): number => firstKey + node + slot * nodeCount;

  function createWrites(slots: readonly number[]): FinalStage {
    return createStage(RULES, options, () => {
      const firstKey = findFirstKey();
      return mapNodes(options, (client) => {
        // Shift by one node per round, so that round 1 overwrites a key that another node wrote.
        const keys = slots.map((slot) => getKey(firstKey, (client + round) % nodeCount, slot));
        const request: FinalRequest = (attempts) => {
          // Write a unique value on each attempt, because checkers identify a write by its value.
          const value = 1 + round + ROUNDS.length * attempts.length;
          return { f: "txn", value: keys.map((key) => [keyword(write), key, value]) };
        };
        return [request];
      });
    });
  }

  const reads = createStage(RULES, options, (history) => {
    const firstKey = findFirstKey();
    const keysByNode = mapNodes(options, (node) =>
      transactions.flat().map((slot) => getKey(firstKey, node, slot)),
    );
    const keysByTransaction = splitIntoChunks(keysByNode.flat(), 1);
    return listReads(
      { keysByTransaction, write, spareKey: findSpareKey(firstKey, options) },
      options,
      history,
    );
  });

  const stages: FinalStage[] = [];
  for (const slots of transactions.flatMap((whole) => splitIntoChunks(whole, options.maxTxnLength))) {
    if (stages.length > 0) stages.push(() => sleep(PAUSE_BETWEEN_TRANSACTIONS_NS));
    stages.push(createWrites(slots));
  }
  return [...stages, reads];
}

/** Returns two stages. The first overwrites some keys of the main phase, and the second reads them. */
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
    return mapNodes(options, (client): readonly FinalRequest[] => {
      const ownKeys = keys.filter((_, position) => position % nodeCount === client);
      const overwrite: FinalRequest = (attempts) => ({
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
  return firstKey + SLOTS_PER_NODE * nodes.length;
}

/** Returns the keys of the main phase, in the order of their first use. */
export function listMainKeys(history: readonly Operation[]): readonly Datum[] {
  const keys = new Set<Datum>();
  for (const { type, value, final } of history) {
    if (type !== "invoke" || final === true) continue;
    for (const step of itemsOf(value) ?? []) keys.add(itemsOf(step)?.[1] ?? null);
  }
  return [...keys];
}
