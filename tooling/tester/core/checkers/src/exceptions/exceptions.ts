/** Jepsen's `unhandled-exceptions`: errors that a client did not expect (MAELSTROM.md 7.2 and 17.1). */
import {
  type Datum,
  type DatumRecord,
  EdnList,
  EdnSymbol,
  type Operation,
  type Run,
} from "@gossip-glomers/trace";
import { operationRecord } from "../datum/operation-record.ts";
import type { Verdict } from "../verdict.ts";

export interface ExceptionsAnalysis {
  readonly kind: "exceptions";
  /** The operations that ended in an exception, in history order. */
  readonly operations: readonly Operation[];
}

/** Counts exceptions by class, most frequent first, with the first of each as an example. Always valid. */
export function checkExceptions(run: Run): Verdict<ExceptionsAnalysis> {
  const operations = run.history.filter(({ exception }) => exception !== undefined);
  const byClass = Map.groupBy(operations, ({ exception }) => exception?.class ?? "");
  const result = byClass.size === 0 ? {} : { exceptions: exceptionsDatum(byClass) };
  return { valid: true, result, analysis: { kind: "exceptions", operations } };
}

function exceptionsDatum(byClass: ReadonlyMap<string, readonly Operation[]>): Datum {
  const groups = [...byClass].toSorted(([, a], [, b]) => b.length - a.length);
  const records = groups.map(([className, operations]): DatumRecord => {
    const [first] = operations;
    const example = first === undefined ? null : operationRecord(first);
    return { count: operations.length, class: new EdnSymbol(className), example };
  });
  return new EdnList(records);
}
