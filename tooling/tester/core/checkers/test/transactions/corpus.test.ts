/** Compares the port of Elle with the results that the real Maelstrom stored, run by run and kind by kind. */
import { type Datum, EdnList, isRecord, isVector, Keyword, runOfHistory } from "@gossip-glomers/trace";
import { readHistory, readResults } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { checkListAppend, checkRwRegister } from "../../src/transactions/check.ts";
import { compareKinds } from "../../src/transactions/elle/agreement.ts";
import type { Verdict } from "../../src/verdict.ts";
import { type CorpusRun, corpusRuns } from "../corpus-runs.ts";

/** Maelstrom did not judge these runs, so only their verdicts can be compared. */
const OTHER_JUDGES: ReadonlyMap<string, string> = new Map([
  [
    "txn-list-append/005",
    "plain Jepsen with an Elle that knows neither lost-update nor cycles with more than one anti-dependency here",
  ],
  ["txn-list-append/006", "as 005"],
]);

/**
 * Runs whose stored result is valid but still lists violated models under `not`. Elle 0.1.6 timed out, and
 * Maelstrom's wrapper ignored the timeout (MAELSTROM.md 15.4). The result kept Elle's findings about stronger
 * models.
 */
const FORGOTTEN_TIMEOUT: ReadonlySet<string> = new Set([
  "txn-rw-register/003",
  "txn-rw-register/004",
  "txn-rw-register/005",
]);

const runs = [...corpusRuns("txn-list-append"), ...corpusRuns("txn-rw-register")];

describe.each(runs)("$name", (run) => {
  const verdict = judgeLikeMaelstrom(run);
  const stored = storedWorkload(run);
  const differences = compareKinds(kindsOf(verdict.result), kindsOf(stored));

  test("the verdict is Maelstrom's", () => {
    expect(verdict.valid).toBe(validityOf(stored["valid?"]));
  });

  test.skipIf(OTHER_JUDGES.has(run.name))("the kinds of anomalies are Elle's", () => {
    expect(differences.filter(({ expectedBecause }) => expectedBecause === null)).toStrictEqual([]);
  });

  const sameKinds = differences.length === 0;
  test.runIf(sameKinds && !FORGOTTEN_TIMEOUT.has(run.name))("the models ruled out are Elle's", () => {
    expect(namesIn(verdict.result.not)).toStrictEqual(namesIn(stored.not));
    expect(namesIn(verdict.result["also-not"])).toStrictEqual(namesIn(stored["also-not"]));
  });

  test.runIf(sameKinds)("anomalies that need no search have as many cases", () => {
    for (const kind of kindsOf(verdict.result)) {
      if (!kind.startsWith("G0") && !kind.startsWith("G1c") && !/^G[-2]/.test(kind)) {
        expect([kind, casesOf(verdict.result, kind)]).toStrictEqual([kind, casesOf(stored, kind)]);
      }
    }
  });
});

test("the stronger models that a valid stored result lists under `not` are ruled out by the port too", () => {
  for (const run of runs.filter(({ name }) => FORGOTTEN_TIMEOUT.has(name))) {
    const { result } = judgeLikeMaelstrom({ ...run, consistencyModels: ["cursor-stability"] });
    const named = namesIn(storedWorkload(run).not)
      .map((name) => (name === "ROLA" ? "update-atomic" : name))
      .sort();
    expect(namesIn(result.not)).toStrictEqual(named);
    // Elle 0.1.6 ranked causal consistency above update-atomic (ROLA), so it lists more models under
    // `also-not`.
    expect(namesIn(storedWorkload(run)["also-not"])).toEqual(
      expect.arrayContaining([...namesIn(result["also-not"])]),
    );
  }
});

function judgeLikeMaelstrom({ name, directory, consistencyModels }: CorpusRun): Verdict {
  const check = name.includes("txn-list-append") ? checkListAppend : checkRwRegister;
  return check(runOfHistory(readHistory(directory)), { consistencyModels, maelstromCompat: true });
}

/** Returns the `workload` field of a stored result, or the whole result if Maelstrom's check threw. */
function storedWorkload({ directory }: CorpusRun): Readonly<Record<string, Datum | undefined>> {
  const results = readResults(directory);
  return isRecord(results.workload) ? results.workload : results;
}

function validityOf(datum: Datum | undefined): Datum | undefined {
  return datum instanceof Keyword ? datum.name : datum;
}

function kindsOf(result: Readonly<Record<string, Datum | undefined>>): readonly string[] {
  return namesIn(result["anomaly-types"]);
}

function namesIn(datum: Datum | undefined): readonly string[] {
  const items = datum instanceof EdnList ? datum.items : datum instanceof Set ? [...datum] : [];
  return items.map((item) => (item instanceof Keyword ? item.name : "?")).sort();
}

function casesOf(result: Readonly<Record<string, Datum | undefined>>, kind: string): Datum {
  const cases = isRecord(result.anomalies) ? result.anomalies[kind] : undefined;
  return cases instanceof EdnList
    ? cases.items.length
    : isVector(cases)
      ? cases.length
      : (validityOf(cases) ?? null);
}
