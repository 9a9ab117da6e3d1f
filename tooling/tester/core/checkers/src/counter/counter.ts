/**
 * The two verdicts on g-counter and pn-counter.
 *
 * Our verdict follows the definition in reads.ts. Maelstrom (MAELSTROM.md 10.5) checks only the final reads.
 * Each must equal the sum of all acknowledged adds plus some subset of the `:info` adds. Maelstrom ignores
 * adds that never completed, and accepts a history with no final read.
 */
import {
  type Call,
  completeOpenCalls,
  type Datum,
  type DatumRecord,
  EdnList,
  followCalls,
  isMarkedFinal,
  type Operation,
  pairCalls,
  type Run,
} from "@gossip-glomers/trace";
import { operationRecord } from "../datum/operation-record.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { mergeValidity, selectVerdict, type Verdict } from "../verdict.ts";
import {
  type BoundedRead,
  type CounterRead,
  findImpossibleReads,
  findStaleReads,
  type JudgedRead,
  judgeFinalReads,
  listPossibleAdds,
  sumFinalAdds,
} from "./reads.ts";
import { isPossibleSum, type Sums } from "./sums.ts";
import { deltaOfCall, isInteger, totalOf } from "./values.ts";

export interface CounterAnalysis {
  readonly kind: "counter";
  /** The successful reads, in the order of their completions. */
  readonly reads: readonly CounterRead[];
  /** The reads that are marked as final, whether or not they succeeded. */
  readonly finalCalls: readonly Call[];
  readonly finalReads: readonly JudgedRead[];
  /** The adds of unknown outcome. */
  readonly indeterminate: readonly Operation[];
  /** Non-final reads whose value is not the sum of any subset of the adds. */
  readonly impossible: readonly BoundedRead[];
  /** Reads that miss acknowledged adds. Empty unless `findStaleReads` ran (see `forbidsStaleReads`). */
  readonly stale: readonly BoundedRead[];
  /**
   * Whether the caller requested the stale-read check. A bare history without final reads gets this check
   * even if it was not requested.
   */
  readonly forbidsStaleReads: boolean;
  /** Whether we checked that at least one read includes all acknowledged adds. */
  readonly isChecked: boolean;
  /** True for our verdict. False for Maelstrom's, which ignores `impossible` and `isChecked`. */
  readonly isByDefinition: boolean;
}

/**
 * @returns Maelstrom's `errors`, `final-reads` and `acceptable`
 * @throws {MalformedOperationError} if the value of an add or a final read is not an integer
 */
export function checkCounter(
  run: Run,
  { maelstromCompat = false, origin = "glomers", forbidsStaleReads = false }: Partial<CheckOptions> = {},
): Verdict<CounterAnalysis> {
  const definition = judgeByDefinition(run.history, { origin, forbidsStaleReads });
  const maelstrom = judgeAsMaelstrom(run.history, definition.analysis);
  return selectVerdict({ definition, maelstrom }, maelstromCompat);
}

function judgeByDefinition(
  history: readonly Operation[],
  { origin, forbidsStaleReads }: Required<Pick<CheckOptions, "origin" | "forbidsStaleReads">>,
): Verdict<CounterAnalysis> {
  const calls = pairCalls(history);
  const adds = listPossibleAdds(calls);
  const readCalls = calls.filter(({ invocation }) => invocation.f === "read");
  const finalCalls = readCalls.filter(isMarkedFinal);
  const finalReads = judgeFinalReads(adds, listSuccessful(finalCalls));
  const earlierReads = listSuccessful(readCalls.filter((call) => !isMarkedFinal(call)));
  const impossible = findImpossibleReads(adds, earlierReads);

  // Treat a bare history without final reads as a Jepsen test. In a `glomers` or Maelstrom run, missing final
  // reads only mean that the run was cut short.
  const isJepsenTest = origin === "bare history" && finalCalls.length === 0;
  const boundedReads = forbidsStaleReads || isJepsenTest ? earlierReads : [];
  const refuted = new Set(impossible.map(({ read }) => read));
  const stale = findStaleReads(adds, boundedReads).filter(({ read }) => !refuted.has(read));
  const isChecked =
    finalReads.length > 0 || boundedReads.some(({ completion }) => isInteger(completion.value));

  const wrongEarlier = [...impossible, ...stale].map(({ read }) => read);
  const valid = mergeValidity([
    wrongEarlier.length === 0,
    isChecked ? true : "unknown",
    ...finalReads.map((read) => read.valid),
  ]);
  const { indeterminate, sums } = sumCompletedAdds(completeOpenCalls(history));
  const reads = listSuccessful(readCalls);
  return {
    valid,
    result: buildResult(finalReads, wrongEarlier, sums),
    analysis: {
      kind: "counter",
      reads,
      finalCalls,
      finalReads,
      indeterminate,
      impossible,
      stale,
      forbidsStaleReads,
      isChecked,
      isByDefinition: true,
    },
  };
}

/** The verdict is unknown if there are too many sums to enumerate. */
function judgeAsMaelstrom(
  history: readonly Operation[],
  byDefinition: CounterAnalysis,
): Verdict<CounterAnalysis> {
  const { indeterminate, sums } = sumCompletedAdds(history);
  const finalReads = history
    .filter(({ f, type, final }) => f === "read" && type === "ok" && final === true)
    .map(
      (read): JudgedRead => ({
        read,
        sums,
        valid: sums.isComplete ? isPossibleSum(sums, totalOf(read)) : "unknown",
      }),
    );
  const isChecked = finalReads.length > 0;
  return {
    valid: sums.isComplete ? finalReads.every((read) => read.valid === true) : "unknown",
    result: buildResult(finalReads, [], sums),
    analysis: { ...byDefinition, finalReads, indeterminate, stale: [], isChecked, isByDefinition: false },
  };
}

/** Returns the reads in the order of their completions. */
function listSuccessful(calls: readonly Call[]): readonly CounterRead[] {
  const reads: CounterRead[] = [];
  for (const { invocation, completion } of calls) {
    if (completion?.type === "ok") reads.push({ invocation, completion });
  }
  return reads.sort((a, b) => a.completion.index - b.completion.index);
}

/** Computes the counter's possible final totals. */
function sumCompletedAdds(history: readonly Operation[]): {
  readonly indeterminate: readonly Operation[];
  readonly sums: Sums;
} {
  let acknowledged = 0;
  const indeterminate: Operation[] = [];
  const optionalDeltas: number[] = [];
  followCalls(
    history,
    (invocation) => invocation,
    (completion, invocation = completion) => {
      if (completion.f !== "add" || completion.type === "fail") return;
      const delta = deltaOfCall({ invocation, completion });
      if (completion.type === "ok") {
        acknowledged += delta;
      } else {
        indeterminate.push(completion);
        optionalDeltas.push(delta);
      }
    },
  );
  return { indeterminate, sums: sumFinalAdds(acknowledged, optionalDeltas) };
}

function buildResult(
  finalReads: readonly JudgedRead[],
  wrongEarlier: readonly Operation[],
  sums: Sums,
): DatumRecord {
  const wrongFinal = finalReads.filter(({ valid }) => valid === false).map(({ read }) => read);
  const wrong = [...wrongEarlier, ...wrongFinal];
  const acceptable = sums.isComplete ? sums.ranges : [];
  return {
    errors: wrong.length === 0 ? null : new EdnList(wrong.map(operationRecord)),
    "final-reads": new EdnList(finalReads.map(({ read }) => read.value)),
    acceptable: new EdnList(acceptable.map(({ lowest, highest }): Datum => [lowest, highest])),
  };
}
