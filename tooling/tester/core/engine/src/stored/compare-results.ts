/**
 * Compares our results for a run with its stored results: the overall verdict, and every figure that is
 * determined by the history (or by the journal, for `:net`).
 */
import {
  comparableKafkaResult,
  comparableLinKvResult,
  compareKinds,
  identityOf,
  isSameDatum,
  mergeValidity,
  type Validity,
} from "@gossip-glomers/checkers";
import { type Phrase, phrase } from "@gossip-glomers/diagnostics";
import { type Datum, type DatumRecord, isRecord, itemsOf, Keyword, printEdn } from "@gossip-glomers/trace";
import { isTransactional } from "../workloads/registry.ts";
import { stripTimeFields } from "./time-fields.ts";

export interface Difference {
  /** The path in results.edn, such as `workload.stable-latencies.0.5`. */
  readonly field: string;
  /** Null also stands for an absent field. */
  readonly ours: Datum;
  readonly stored: Datum;
}

/** A difference that has a known reason, and does not count as a disagreement. */
export interface ExpectedDifference extends Difference {
  readonly reason: Phrase;
}

export interface Comparison {
  readonly differences: readonly Difference[];
  readonly expected: readonly ExpectedDifference[];
}

type AnyDifference = Difference | ExpectedDifference;

/**
 * The known reasons why stored results may differ from ours. Maelstrom's analysis depends on the machine, and
 * its early versions detected fewer anomalies.
 *
 * If one result of a checker is valid and the other is invalid, that always counts as a disagreement. For
 * differences in transactional anomaly kinds, see `compareKinds` in `checkers`.
 */
export const EXPECTED_DIFFERENCES: Readonly<
  Record<"plotsFailed" | "checkerGaveUp" | "olderElle" | "droppedTimeout", Phrase>
> = {
  plotsFailed: phrase("excuse-no-graphs"),
  checkerGaveUp: phrase("excuse-gave-up"),
  olderElle: phrase("excuse-older-elle"),
  droppedTimeout: phrase("excuse-elle-timeout"),
};

export interface ComparisonOptions {
  readonly workload: string;
  /** Whether the history has timestamps. */
  readonly timed: boolean;
  /** Whether an earlier release stored the results, and may have counted the final phase. We exclude it. */
  readonly hasOtherFigures?: boolean;
}

export function compareResults(
  ours: DatumRecord,
  stored: DatumRecord,
  options: ComparisonOptions,
): Comparison {
  const found: (readonly AnyDifference[])[] = [];
  for (const part of options.hasOtherFigures === true ? ["availability"] : ["stats", "availability", "net"]) {
    const ourPart = ours[part];
    const storedPart = stored[part];
    // A section may be missing if the run has no journal, or comes from an early Maelstrom version.
    if (ourPart !== undefined && storedPart !== undefined) found.push(diff(part, ourPart, storedPart));
  }
  // The examples of an exception contain Java stack traces, so only the counts are comparable.
  if (options.timed && stored.exceptions !== undefined) {
    found.push(diff("exceptions", countExceptions(ours), countExceptions(stored)));
  }
  if (isRecord(stored.workload)) found.push(compareWorkload(ours, stored, options));
  found.push(compareVerdict(ours, stored));

  const all = found.flat();
  return {
    differences: all.filter((difference) => !isExpected(difference)),
    expected: all.filter(isExpected),
  };
}

/** Whether the difference is only that a stored verdict, or that of one checker, is `:unknown`. */
export function isMissingVerdict({ field, stored }: Difference): boolean {
  return field.endsWith("valid?") && stored instanceof Keyword;
}

function isExpected(difference: AnyDifference): difference is ExpectedDifference {
  return "reason" in difference;
}

/** Returns the leaves at which two values differ, in the order of our keys. */
function diff(field: string, ours: Datum, stored: Datum): readonly Difference[] {
  const ourEntries = toEntryMap(ours);
  const storedEntries = toEntryMap(stored);
  if (ourEntries === null || storedEntries === null) {
    return isSameDatum(ours, stored) ? [] : [{ field, ours, stored }];
  }
  const keys = new Set([...ourEntries.keys(), ...storedEntries.keys()]);
  return [...keys].flatMap((key) =>
    diff(`${field}.${key}`, ourEntries.get(key) ?? null, storedEntries.get(key) ?? null),
  );
}

/** Converts a map or record to a `Map` with string keys. Returns null for any other datum. */
function toEntryMap(datum: Datum): ReadonlyMap<string, Datum> | null {
  if (datum instanceof Map) {
    return new Map(
      [...datum].map(([key, value]) => [key instanceof Keyword ? key.name : printEdn(key), value]),
    );
  }
  return isRecord(datum) ? new Map(Object.entries(datum).map(([key, value]) => [key, value ?? null])) : null;
}

function countExceptions(results: DatumRecord): DatumRecord {
  const { "valid?": valid, exceptions } = getPart(results, "exceptions");
  const counts = new Map<Datum, Datum>();
  for (const entry of itemsOf(exceptions) ?? []) {
    const { class: className = null, count = null } = isRecord(entry) ? entry : {};
    counts.set(printEdn(className), count);
  }
  return { "valid?": valid, counts };
}

function compareWorkload(
  ours: DatumRecord,
  stored: DatumRecord,
  { workload, timed, hasOtherFigures = false }: ComparisonOptions,
): readonly AnyDifference[] {
  const { "valid?": ourVerdict = null, ...ourFigures } = getPart(ours, "workload");
  const { "valid?": storedVerdict = null, ...storedFigures } = getPart(stored, "workload");
  const verdictDifferences = diff("workload.valid?", ourVerdict, storedVerdict);
  if (hasGivenUp(stored.workload))
    return markExpected(verdictDifferences, EXPECTED_DIFFERENCES.checkerGaveUp);
  // A checker that failed has incomplete figures.
  if (ourFigures.error !== undefined || storedFigures.error !== undefined) return verdictDifferences;
  if (isTransactional(workload)) {
    return [
      ...verdictDifferences,
      ...compareTransactional(ourFigures, storedFigures, isFromPlainJepsen(stored)),
    ];
  }

  // Another Jepsen test composes its own checkers, so a figure that only one side has is no disagreement.
  const isCompared = (name: string): boolean =>
    !isFromPlainJepsen(stored) || (name in ourFigures && name in storedFigures);
  function normalize(figures: DatumRecord): DatumRecord {
    const entries = Object.entries(keepDeterministic(workload, figures));
    const deterministic = Object.fromEntries(entries.filter(([name]) => isCompared(name)));
    return timed && !hasOtherFigures ? deterministic : stripTimeFields(deterministic);
  }
  return [...verdictDifferences, ...diff("workload", normalize(ourFigures), normalize(storedFigures))];
}

/** Keeps the part of a `:workload` result that depends on the history alone, and not on the machine. */
function keepDeterministic(workload: string, result: DatumRecord): DatumRecord {
  // Jepsen lists the errors in hash order.
  if (workload === "echo")
    return { ...result, errors: (itemsOf(result.errors) ?? []).toSorted(compareByIdentity) };
  if (workload === "lin-kv") return comparableLinKvResult(result);
  return workload === "kafka" ? comparableKafkaResult(result) : result;
}

/** An arbitrary order that does not depend on the order of a map's keys. */
function compareByIdentity(a: Datum, b: Datum): number {
  return `${identityOf(a)}` < `${identityOf(b)}` ? -1 : 1;
}

/** Matches the anomaly kinds that are found by a cycle search. */
const CYCLE_KIND = /^(G0|G1c|G-|G2|PL-|strong-|cycle-search)/;

/**
 * Compares with Elle's results by anomaly kind. The cycles themselves, and their number, depend on where a
 * search happened to start.
 *
 * @param isPlainJepsen - whether the stored results are from a Jepsen test other than Maelstrom
 */
function compareTransactional(
  ours: DatumRecord,
  stored: DatumRecord,
  isPlainJepsen: boolean,
): readonly AnyDifference[] {
  const ourKinds = listSortedNames(ours["anomaly-types"]);
  const storedKinds = listSortedNames(stored["anomaly-types"]);
  const differences: AnyDifference[] = [];
  for (const { kind, isOurs, expectedBecause } of compareKinds(ourKinds, storedKinds)) {
    const field = "workload.anomaly-types";
    const difference = isOurs ? { field, ours: kind, stored: null } : { field, ours: null, stored: kind };
    const kindReason = expectedBecause === null ? null : phrase(`excuse-kind-${expectedBecause}`);
    const reason = kindReason ?? (isPlainJepsen && isOurs ? EXPECTED_DIFFERENCES.olderElle : null);
    differences.push(reason === null ? difference : { ...difference, reason });
  }
  // Stop here if the anomaly kinds differ. The counts and the violated models depend on those kinds.
  if (differences.length > 0) return differences;

  for (const kind of ourKinds) {
    if (CYCLE_KIND.test(kind)) continue;
    const field = `workload.anomalies.${kind}`;
    const difference = { field, ours: countCases(ours, kind), stored: countCases(stored, kind) };
    if (difference.ours !== difference.stored) differences.push(difference);
  }
  for (const name of ["not", "also-not"]) {
    const ourModels = listSortedNames(ours[name]);
    const storedModels = listSortedNames(stored[name]);
    if (ourModels.join() === storedModels.join()) continue;
    const difference = { field: `workload.${name}`, ours: ourModels, stored: storedModels };
    const isDroppedTimeout = storedKinds.length === 0 && storedModels.length > 0;
    const reason = EXPECTED_DIFFERENCES.droppedTimeout;
    differences.push(isDroppedTimeout ? { ...difference, reason } : difference);
  }
  return differences;
}

function listSortedNames(datum: Datum | undefined): readonly string[] {
  const items = datum instanceof Set ? [...datum] : (itemsOf(datum) ?? []);
  return items.map((item) => (item instanceof Keyword ? item.name : String(item))).sort();
}

/** Returns the number of cases of an anomaly kind, or its value if that is not a list. */
function countCases(result: DatumRecord, kind: string): Datum {
  const cases = getPart(result, "anomalies")[kind] ?? null;
  return itemsOf(cases)?.length ?? cases;
}

/** The parts of Maelstrom's results that only draw graphs. */
const PLOT_PARTS: readonly string[] = ["perf", "timeline"];

/**
 * Compares the overall verdicts. A difference is expected in three cases:
 *
 * - Maelstrom failed to draw its graphs, but its other checkers agree with us.
 * - Maelstrom's workload checker gave up, and either we found an anomaly or the other checkers agree with us.
 * - A Jepsen test has further checkers of its own, such as a search of its logs, and the others agree with
 *   us.
 */
function compareVerdict(ours: DatumRecord, stored: DatumRecord): readonly AnyDifference[] {
  const differences = diff("valid?", ours["valid?"] ?? null, stored["valid?"] ?? null);
  const ourVerdict = toValidity(ours["valid?"]);
  const havePlotsFailed = PLOT_PARTS.some((name) => !hasPassed(stored, name));
  if (havePlotsFailed && ourVerdict === mergeVerdictsExcept(stored, PLOT_PARTS)) {
    return markExpected(differences, EXPECTED_DIFFERENCES.plotsFailed);
  }
  const isExplainedByGivingUp =
    hasGivenUp(stored.workload) &&
    (ourVerdict === false || ourVerdict === mergeVerdictsExcept(stored, ["workload"]));
  if (isExplainedByGivingUp) return markExpected(differences, EXPECTED_DIFFERENCES.checkerGaveUp);
  if (differences.length === 0) return differences;

  // Find the stored checkers that did not pass, and that we do not run.
  const checkers = Object.keys(stored).filter((name) => ours[name] === undefined && !hasPassed(stored, name));
  // Require a stored part named `workload`. Without it, one of `checkers` may be the history's own checker
  // under another name, and a disagreement with that checker is real.
  const areFurtherCheckers = checkers.length > 0 && isFromPlainJepsen(stored) && isRecord(stored.workload);
  if (areFurtherCheckers && ourVerdict === mergeVerdictsExcept(stored, checkers))
    return markExpected(differences, phrase("excuse-other-checkers", { checkers }));
  const reasons = checkers.flatMap((name) =>
    diff(`${name}.valid?`, null, getPart(stored, name)["valid?"] ?? null),
  );
  return [...differences, ...reasons];
}

/** Whether results are from a Jepsen test other than Maelstrom. */
function isFromPlainJepsen(results: DatumRecord): boolean {
  return results.net === undefined && results.availability === undefined;
}

/** A part without a verdict counts as passed. */
function hasPassed(results: DatumRecord, name: string): boolean {
  return (getPart(results, name)["valid?"] ?? true) === true;
}

function getPart(results: DatumRecord, name: string): DatumRecord {
  const part = results[name];
  return isRecord(part) ? part : {};
}

/** Merges the verdicts of the stored parts, except the excluded ones. */
function mergeVerdictsExcept(stored: DatumRecord, excludedParts: readonly string[]): Validity {
  const names = Object.keys(stored).filter((name) => !excludedParts.includes(name));
  const verdicts = names.map((name) => getPart(stored, name)["valid?"]);
  return mergeValidity(verdicts.filter((verdict) => verdict !== undefined).map(toValidity));
}

/** Whether Maelstrom's checker ran out of time or memory. */
function hasGivenUp(part: Datum | undefined): boolean {
  if (!isRecord(part) || typeof part["valid?"] === "boolean") return false;
  return /OutOfMemory|:cause :timeout|TimeoutException/.test(printEdn(part));
}

function toValidity(datum: Datum | undefined): Validity {
  return typeof datum === "boolean" ? datum : "unknown";
}

function markExpected(differences: readonly Difference[], reason: Phrase): readonly ExpectedDifference[] {
  return differences.map((difference) => ({ ...difference, reason }));
}
