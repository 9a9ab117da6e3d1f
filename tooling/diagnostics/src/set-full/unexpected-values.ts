/**
 * Warns of values that should not be in a read: no client added them, or only later, or the add failed, or
 * the read has them twice. Maelstrom's checker looks only for missing values, and so accepts all of these.
 */
import {
  type Call,
  exchangeOf,
  getOrAdd,
  type Identity,
  identityOf,
  type Run,
  type SetHistory,
  type SetRead,
} from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { claimSteps } from "../steps/claim-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { explainIndexesAsValues } from "./causes/indexes-as-values.ts";
import { explainPaddedList } from "./causes/padded-list.ts";
import type { UnexpectedValueKind } from "./claims.ts";
import { listEmbeddedNumbers } from "./node-reads.ts";

/** The first read that returned a value although it should not have. */
interface UnexpectedValue {
  readonly kind: UnexpectedValueKind;
  readonly value: Datum;
  readonly read: SetRead;
  readonly add: Call | undefined;
}

/** The order of the findings: the gravest first. */
const KINDS: readonly UnexpectedValueKind[] = [
  "value-nobody-sent",
  "read-before-sent",
  "failed-but-read",
  "duplicate-in-read",
];

/** @param missing the values that other findings report as missing */
export function explainUnexpectedValues(
  run: Run,
  history: SetHistory,
  missing: ReadonlySet<Identity>,
): readonly Finding[] {
  // A value that became a string, or part of a list, is both missing and unexpected. One finding is enough.
  const unexpected = findUnexpectedValues(history).filter(
    ({ value }) => !listEmbeddedNumbers(value).some((number) => missing.has(number)),
  );
  const inventsNumbers = unexpected.some(
    ({ kind, value }) => kind === "value-nobody-sent" && typeof value === "number",
  );

  const findings: Finding[] = [];
  for (const kind of KINDS) {
    // Clients count upwards, so a node that invents numbers also returns some that are added later.
    if (kind === "read-before-sent" && inventsNumbers) continue;
    const cases = unexpected
      .filter((found) => found.kind === kind)
      .map((found) => () => explainValue(run, history, found));
    findings.push(
      ...buildFindings(run, kind, "warning", cases, { advice: phrase("advice-maelstrom-does-not-notice") }),
    );
  }
  return findings;
}

/** Returns each value at most once for each kind. */
function findUnexpectedValues({ reads, elements }: SetHistory): readonly UnexpectedValue[] {
  const addsByElement = new Map(elements.map(({ element, add }) => [identityOf(element), add]));
  const reportedByKind = new Map<UnexpectedValueKind, Set<Identity>>();
  const unexpected: UnexpectedValue[] = [];
  for (const read of reads) {
    const seenInRead = new Set<Identity>();
    for (const value of read.values) {
      const identity = identityOf(value);
      const add = addsByElement.get(identity);
      // A value that no client added is wrong however often it occurs, so one finding covers its copies.
      const isDuplicate = add !== undefined && seenInRead.has(identity);
      const kind = isDuplicate ? "duplicate-in-read" : classifyValue(read, add);
      seenInRead.add(identity);
      if (kind === undefined) continue;

      const reported = getOrAdd(reportedByKind, kind, () => new Set<Identity>());
      if (!reported.has(identity)) unexpected.push({ kind, value, read, add });
      reported.add(identity);
    }
  }
  return unexpected;
}

/** Returns undefined if the read may contain the value. `add` is the operation that added it, if any. */
function classifyValue(read: SetRead, add: Call | undefined): UnexpectedValueKind | undefined {
  if (add === undefined) return "value-nobody-sent";
  if (read.completion.index < add.invocation.index) return "read-before-sent";
  return add.completion?.type === "fail" ? "failed-but-read" : undefined;
}

function explainValue(
  run: Run,
  { reads }: SetHistory,
  { kind, value, read, add }: UnexpectedValue,
): FindingCase {
  const { completion } = read;
  const { reply } = exchangeOf(run, completion.index);
  const node = run.operationEvents.get(completion.index)?.node ?? null;
  const isInvented = kind === "value-nobody-sent" || kind === "read-before-sent";
  const indexes =
    isInvented && reply !== undefined ? explainIndexesAsValues(run, read, reply, value) : undefined;
  const padding = node === null ? undefined : explainPaddedList(run, node, value, reads);
  const cause = indexes ?? padding;

  // If the node stored a list's indexes, the message with that list is the root cause instead of the read.
  const steps = [replyStep(run, completion, { isWrong: true, isGuilty: indexes === undefined })];
  steps.push(...claimSteps(run, cause?.claims ?? []));
  // The zeros of the padding have nothing to do with the client that added 0.
  if (add !== undefined && padding === undefined) steps.push(requestStep(run, add.invocation));
  if (add?.completion?.type === "fail") steps.push(replyStep(run, add.completion));

  return buildCase({
    headline: { kind: "unexpected-value", node, value: historyValue(value), reason: kind },
    claims: cause?.claims ?? [],
    advice: cause?.advice,
    at: completion.time,
    needsNoContext: padding !== undefined,
    steps,
  });
}
