/**
 * Compares each part of our results with those that Maelstrom stored. Transactions have their own corpus
 * test.
 */
import {
  type Datum,
  type DatumRecord,
  EdnList,
  isRecord,
  prettyEdn,
  printEdn,
  runOfHistory,
} from "@gossip-glomers/trace";
import { readHistory, readResults } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../src/counter/counter.ts";
import { checkEcho } from "../src/echo/echo.ts";
import { comparableLinKvResult } from "../src/maelstrom/comparable-results.ts";
import { checkKafka } from "../src/maelstrom/kafka.ts";
import { checkLinearizableByKey } from "../src/maelstrom/lin-kv.ts";
import { checkUniqueIds } from "../src/maelstrom/unique-ids.ts";
import { type Checker, judge, resultsDatum } from "../src/results/judge.ts";
import { checkSetFull } from "../src/set-full/set-full.ts";
import { corpusRuns } from "./corpus-runs.ts";
import { withComparableErrors } from "./kafka/comparable-errors.ts";

interface Workload {
  readonly workload: string;
  readonly check: Checker;
  /**
   * Removes the details that the history does not determine. By default, results are compared as exact text.
   */
  readonly normalize?: (result: DatumRecord) => Datum;
}

const WORKLOADS: readonly Workload[] = [
  { workload: "echo", check: checkEcho, normalize: withSortedErrors },
  { workload: "unique-ids", check: checkUniqueIds, normalize: withoutStackTrace },
  { workload: "broadcast", check: checkSetFull },
  { workload: "g-set", check: checkSetFull },
  { workload: "g-counter", check: checkCounter },
  { workload: "pn-counter", check: checkCounter },
  { workload: "lin-kv", check: checkLinearizableByKey, normalize: comparableLinKvResult },
  { workload: "kafka", check: checkKafka, normalize: withComparableErrors },
];

describe.each(WORKLOADS)("$workload", ({ workload, check, normalize }) => {
  const runs = corpusRuns(workload);

  test("the corpus has a valid and an invalid run", () => {
    const verdicts = new Set(runs.map(({ directory }) => readResults(directory)["valid?"]));
    expect([...verdicts]).toEqual(expect.arrayContaining([true, false]));
  });

  describe.each(runs)("run $name", ({ directory, availability }) => {
    const theirs = readResults(directory);
    const run = runOfHistory(readHistory(directory));
    const ours = resultsDatum(judge(run, check, { maelstromCompat: true, availability }));

    test("has the same :workload", () => {
      const actual = recordAt(ours, "workload");
      const expected = recordAt(theirs, "workload");
      if (normalize === undefined) expect(prettyEdn(actual)).toBe(prettyEdn(expected));
      else expect(normalize(actual)).toStrictEqual(normalize(expected));
    });

    test.each(["stats", "availability"])("has the same :%s", (part) => {
      if (theirs[part] !== undefined) expect(prettyEdn(ours[part] ?? null)).toBe(prettyEdn(theirs[part]));
    });

    test("has exceptions counted by class as Maelstrom counts them", () => {
      expect(countsByClass(ours.exceptions)).toStrictEqual(countsByClass(theirs.exceptions));
    });
  });
});

/** Maelstrom lists the errors of echo in the order of a hash map. */
function withSortedErrors(result: DatumRecord): Datum {
  const { errors } = result;
  return { ...result, errors: errors instanceof EdnList ? errors.items.map(printEdn).sort() : [] };
}

/** If ids cannot be compared, Maelstrom's result contains the stack trace of its checker. */
function withoutStackTrace(result: DatumRecord): Datum {
  return result.error === undefined ? prettyEdn(result) : prettyEdn({ "valid?": result["valid?"] });
}

function countsByClass(part: Datum | undefined): readonly string[] {
  const exceptions = isRecord(part) ? part.exceptions : undefined;
  const items = exceptions instanceof EdnList ? exceptions.items : [];
  return items.map((item) => {
    const { count = null, class: name = null } = isRecord(item) ? item : {};
    return `${printEdn(count)} ${printEdn(name)}`;
  });
}

function recordAt(results: DatumRecord, part: string): DatumRecord {
  const found = results[part];
  // Maelstrom puts `valid?` first for some checkers and last for others.
  const { "valid?": valid, ...fields } = isRecord(found) ? found : {};
  return { "valid?": valid, ...fields };
}
