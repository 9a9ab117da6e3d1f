/** Builds the output of `glomers check --json`. */

import type { Finding } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { type CheckedRun, encodeFinding, type StoredPart, toJudgedRun } from "@gossip-glomers/engine/stored";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  wireJson,
} from "@gossip-glomers/trace";
import { shortenValue } from "../format.ts";
import { summarizeFigures } from "../summary/run-figures.ts";
import { summarizeRun } from "../summary/run-summary.ts";
import { listCheckFindings } from "./check-report.ts";
import { agreesWithStored, listDifferences } from "./stored-comparison.ts";

/** Returns what `--json` prints for one run. Users depend on these fields. */
export function checkToJson(checked: CheckedRun, shrunk: JudgedRun | null = null): ExactRecord {
  const { verdicts, workload } = checked.results;
  const omitInventedTimes = (json: ExactJson): ExactJson => (checked.isTimed ? json : omitTimes(json));
  const {
    outcome,
    part,
    headline,
    because,
    maelstrom,
    busy = null,
  } = summarizeRun(toJudgedRun(checked), shrunk);
  return shortenFields({
    valid: checked.valid,
    summary: { outcome, part, headline, because, maelstrom, busy },
    ...(verdicts === undefined ? {} : { verdicts: wireJson(verdicts) }),
    workload: omitInventedTimes(wireJson(workload ?? null)),
    measures: Object.fromEntries(summarizeFigures(toJudgedRun(checked)).measures),
    // Omit the finding of a failed part here, because the field `row` contains it.
    findings: listCheckFindings({ ...checked, part: null })
      .map(findingToJson)
      .map(omitInventedTimes),
    agrees: agreesWithStored(checked),
    differences: listDifferences(checked).map(({ field, ours, stored }) => ({
      field,
      ours: wireJson(ours),
      stored: wireJson(stored),
    })),
    ...(checked.part !== null && { row: partToJson(checked.part) }),
  });
}

/** Shortens long strings at any depth, because the results and the findings repeat a value many times. */
function shortenFields(record: ExactRecord): ExactRecord {
  const shorten = (json: ExactJson): ExactJson => {
    if (typeof json === "string") return shortenValue(json);
    if (isExactList(json)) return json.map(shorten);
    return isExactRecord(json) ? shortenFields(json) : json;
  };
  return Object.fromEntries(Object.entries(record).map(([name, field]) => [name, shorten(field)]));
}

/**
 * Returns the entry of `--json` for a run that could not be checked. It has the fields of any other entry.
 */
export function checkErrorToJson(error: string): ExactRecord {
  return {
    valid: "unknown",
    error,
    summary: null,
    workload: null,
    measures: {},
    findings: [],
    agrees: null,
    differences: [],
  };
}

function partToJson({ challenge, run, outcome, shortfalls, finding }: StoredPart): ExactJson {
  return { challenge, run, outcome, shortfalls, finding: finding === null ? null : findingToJson(finding) };
}

/**
 * Removes `at` from findings and steps, and `time` from operations. Leaves `value` alone, as it is user data.
 */
function omitTimes(json: ExactJson): ExactJson {
  if (isExactList(json)) return json.map(omitTimes);
  if (!isExactRecord(json)) return json;
  const fields = Object.entries(json).filter(([name]) => name !== "at" && name !== "time");
  return Object.fromEntries(
    fields.map(([name, field = null]) => [name, name === "value" ? field : omitTimes(field)]),
  );
}

/** Drops the fields that only triage and shrinking use, and puts the references to the trace last. */
function findingToJson(finding: Finding): ExactJson {
  const {
    at,
    node,
    operations,
    messages,
    details,
    traits: _traits,
    signature: _signature,
    ...rest
  } = finding;
  const reordered = { ...rest, at, node, operations, messages, details };
  // Findings are plain JSON. The round trip drops the fields that are undefined.
  return JSON.parse(JSON.stringify(encodeFinding(reordered)));
}
