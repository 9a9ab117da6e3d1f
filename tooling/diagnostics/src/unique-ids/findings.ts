/** Explains duplicate ids, and ids that Maelstrom cannot compare. */
import type { UniqueIdsAnalysis, Validity } from "@gossip-glomers/checkers";
import { lazily, type Operation, type Run } from "@gossip-glomers/history";
import { operationMessageIds } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { explainDuplicate } from "./duplicate-cause.ts";
import { explainIdScheme } from "./id-scheme.ts";
import { indexIssuedIds } from "./issued-ids.ts";

/** Two operations prove a duplicate, and a third shows that it recurs. */
const MAX_SHOWN_OPERATIONS = 3;

/** If the verdict is unknown, only the reason for that is reported. */
export function explainUniqueIds(run: Run, analysis: UniqueIdsAnalysis, valid: Validity): readonly Finding[] {
  const duplicates = valid === "unknown" ? [] : explainDuplicates(run, analysis);
  const { incomparable } = analysis;
  return incomparable === null ? duplicates : [...duplicates, ...explainIncomparable(run, incomparable)];
}

function explainDuplicates(run: Run, { duplicates, acknowledged }: UniqueIdsAnalysis): readonly Finding[] {
  const getIds = lazily(() => indexIssuedIds(run, acknowledged));
  const getSchemeCause = lazily(() => explainIdScheme(getIds()));
  const findCause = (operations: readonly Operation[]): Cause => {
    const [first, second] = operations.map((operation) => getIds().byOperation.get(operation));
    if (first === undefined || second === undefined) return { claims: [] };
    return explainDuplicate(run, getIds(), { first, second }, getSchemeCause());
  };
  // An id becomes a duplicate when it is returned for the second time.
  const sorted = duplicates.toSorted((a, b) => (a[1]?.index ?? 0) - (b[1]?.index ?? 0));
  const cases = sorted.map((operations) => () => buildDuplicateCase(run, operations, findCause(operations)));
  return buildFindings(run, "duplicate-id", "error", cases);
}

/** @param operations all that returned the id */
function buildDuplicateCase(
  run: Run,
  operations: readonly Operation[],
  { claims, advice }: Cause,
): FindingCase {
  const shown = operations.slice(0, MAX_SHOWN_OPERATIONS);
  const issuers = operations.flatMap(({ index }) => run.operationEvents.get(index)?.node ?? []);
  const nodes = [...new Set(issuers)].sort();
  const value = historyValue(operations[0]?.value ?? null);
  return buildCase({
    headline: { kind: "duplicate-id", nodes, value, count: operations.length },
    claims,
    advice,
    // The first reply was right, and the second made the duplicate.
    steps: shown.flatMap((operation, index) => [
      requestStep(run, operation),
      replyStep(run, operation, { isWrong: index > 0, isGuilty: index === 1 }),
    ]),
    at: operations[1]?.time ?? 0,
    // Of several nodes, none is to blame more than the others.
    node: nodes.length === 1 ? (nodes[0] ?? null) : null,
    operations: shown.map(({ index }) => index),
    messages: shown.flatMap(({ index }) => operationMessageIds(run, index)),
  });
}

/** Maelstrom sorts all ids to report their range, and crashes on mixed types, and on any two maps. */
function explainIncomparable(run: Run, operations: readonly [Operation, Operation]): readonly Finding[] {
  const values = operations.map(({ value }) => historyValue(value));
  return buildFindings(run, "incomparable-ids", "warning", [
    {
      headline: phrase("ids-have-no-order", { values }),
      because: [phrase("advice-ids-of-one-type")],
      steps: operations.flatMap((operation) => [requestStep(run, operation), replyStep(run, operation)]),
      at: operations[1].time,
      operations: operations.map(({ index }) => index),
    },
  ]);
}
