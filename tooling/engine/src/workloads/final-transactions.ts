/**
 * The final phase of the transactional workloads. First, each node reads every key. Then two rounds run on
 * the idle cluster. In a round, each node writes one key, and then reads all the keys written in that round.
 * The first round uses new keys, to avoid conflicts with earlier writes. In the second round, each node
 * overwrites the next node's key.
 */
import { type FinalPhaseRules, findDivergedKeys, inspectFinalReads } from "@gossip-glomers/checkers";
import { type Datum, itemsOf, keyword, type Operation } from "@gossip-glomers/history";
import { type FinalStage, milliseconds, type OpSpec, sleep } from "@gossip-glomers/simulator/workloads";
import {
  type Ask,
  createStage,
  type FinalOptions,
  type FinalPhase,
  findUnusedKey,
  mapNodes,
  splitIntoChunks,
} from "./final-phase.ts";

const RULES: FinalPhaseRules = {
  allowsSingleLeader: true,
  inspectAnswers: inspectFinalReads,
  findDivergences: findDivergedKeys,
};

const ROUND_COUNT = 2;

/** Separates the rounds, so that nodes using last-write-wins give their writes different timestamps. */
const PAUSE_BETWEEN_ROUNDS_NS = milliseconds(100);

/** @param write - the workload's name for a write: `append` or `w` */
export function createTransactionFinalPhase(write: string): FinalPhase {
  return {
    ...RULES,
    listStages(options) {
      const readEverything = createStage(RULES, options, (history) => {
        const reads = splitIntoChunks(listMainKeys(history), options.maxTxnLength).map(createRead);
        return mapNodes(options, () => reads);
      });
      const pause: FinalStage = () => sleep(PAUSE_BETWEEN_ROUNDS_NS);
      return [readEverything, ...listRound(write, options, 0), pause, ...listRound(write, options, 1)];
    },
  };
}

function listRound(write: string, options: FinalOptions, round: number): readonly FinalStage[] {
  const listNewKeys = (history: readonly Operation[]): readonly number[] => {
    const firstKey = findUnusedKey(listMainKeys(history));
    return mapNodes(options, (client) => firstKey + client);
  };
  const writes = createStage(RULES, options, (history) => {
    const keys = listNewKeys(history);
    return mapNodes(options, (client): readonly Ask[] => {
      const key = keys[(client + round) % keys.length] ?? null;
      // Write a unique value on each attempt, because checkers identify a write by its value.
      return [
        ({ length }) => ({ f: "txn", value: [[keyword(write), key, 1 + round + ROUND_COUNT * length]] }),
      ];
    });
  });
  const reads = createStage(RULES, options, (history) => {
    const asks = listNewKeys(history).map((key) => createRead([key]));
    return mapNodes(options, () => asks);
  });
  return [writes, reads];
}

function createRead(keys: readonly Datum[]): OpSpec {
  return { f: "txn", value: keys.map((key) => [keyword("r"), key, null]) };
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
