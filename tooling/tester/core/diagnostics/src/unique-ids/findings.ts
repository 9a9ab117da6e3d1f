/** Explains duplicate ids, and ids that Maelstrom cannot compare. */
import type { UniqueIdsAnalysis, Validity } from "@gossip-glomers/checkers";
import { type Datum, exchangeOf, type Operation, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { explainRestart } from "../causes/restart.ts";
import { isReplierUnproven } from "../evidence/handling.ts";
import { findReplyingNode, listOperationMessageIds } from "../evidence/operations.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { nodeValue, phrase } from "../wording/phrase.ts";

/** Two operations prove a duplicate, and a third shows that it recurs. */
const MAX_SHOWN_OPERATIONS = 3;

/** If the verdict is unknown, skips duplicates and reports only incomparable ids. */
export function explainUniqueIds(run: Run, analysis: UniqueIdsAnalysis, valid: Validity): readonly Finding[] {
  const duplicates = valid === "unknown" ? [] : explainDuplicates(run, analysis);
  const { incomparable } = analysis;
  return incomparable === null ? duplicates : [...duplicates, ...explainIncomparable(run, incomparable)];
}

function explainDuplicates(run: Run, { duplicates, acknowledged }: UniqueIdsAnalysis): readonly Finding[] {
  // An id becomes a duplicate when it is returned for the second time.
  const sorted = duplicates.toSorted((a, b) => (a[1]?.index ?? 0) - (b[1]?.index ?? 0));
  const mayBeRounded = acknowledged.every(({ value }) => isLargeFloat(value));
  const cases = sorted.map((operations) => () => buildDuplicateCase(run, operations, mayBeRounded));
  return buildFindings(run, "duplicate-id", "error", cases);
}

/** Returns the nodes that sent the replies, or an empty list if any sender is uncertain. */
function listIssuers(run: Run, operations: readonly Operation[]): readonly string[] {
  if (operations.some(({ index }) => isReplierUnproven(run, exchangeOf(run, index).reply))) return [];
  return [...new Set(operations.flatMap((operation) => findReplyingNode(run, operation) ?? []))].sort();
}

/** Looks for float rounding or a restart. Ids are generated inside a node, so the trace shows little else. */
function findCause(
  run: Run,
  [first, second]: readonly Operation[],
  mayBeRounded: boolean,
): CauseWithFaults | undefined {
  if (first === undefined || second === undefined) return undefined;
  const [node, otherNode] = listIssuers(run, [first, second]);
  // Do not guess a cause if two different nodes issued the id. The program may simply omit the node name from
  // its ids. Such ids collide even without rounding.
  if (node === undefined || otherNode !== undefined) return undefined;
  if (mayBeRounded) return { facts: [phrase("ids-are-large-floats")] };
  return explainRestart(run, node, first.time, second.time);
}

/**
 * Whether the id is an integer (or digit string) above 2^53 that fits a 64-bit float exactly. Few such large
 * integers fit, so the id was probably rounded.
 */
function isLargeFloat(id: Datum): boolean {
  const digits = typeof id === "bigint" || typeof id === "number" || typeof id === "string" ? String(id) : "";
  const float = Number(digits);
  if (!/^-?\d+$/.test(digits) || !Number.isFinite(float) || Number.isSafeInteger(float)) return false;
  // A float is printed either in its shortest form or with its exact value.
  return String(float) === digits || BigInt(float) === BigInt(digits);
}

/**
 * Selects the operations to show. Prefers each node's first reply, because one node may repeat an id many
 * times before another returns it.
 */
function selectWitnesses(run: Run, operations: readonly Operation[]): readonly Operation[] {
  const byNode = Map.groupBy(operations, (operation) => findReplyingNode(run, operation));
  const firstOfEachNode = [...byNode.values()].flatMap((replies) => replies.slice(0, 1));
  const candidates = new Set([...firstOfEachNode, ...operations.slice(0, MAX_SHOWN_OPERATIONS)]);
  return [...candidates].slice(0, MAX_SHOWN_OPERATIONS).sort((a, b) => a.index - b.index);
}

/** @param operations the operations that returned the id */
function buildDuplicateCase(run: Run, operations: readonly Operation[], mayBeRounded: boolean): FindingCase {
  const shown = selectWitnesses(run, operations);
  const cause = findCause(run, shown, mayBeRounded);
  const nodeCount = listIssuers(run, operations).length;
  // The headline names only the nodes that the diagram shows.
  const nodes = nodeCount === 0 ? [] : listIssuers(run, shown);
  const count = operations.length;
  // The headline for a single node already has the count.
  const needsTotals = nodeCount > 1 && count > shown.length;
  const totals = needsTotals ? [phrase("duplicate-id-totals", { nodeCount, count })] : [];
  const value = nodeValue(run, operations[0]?.value ?? null);
  return buildCase({
    headline: phrase("duplicate-id", { nodes, value, count }),
    facts: [...totals, ...(cause?.facts ?? [])],
    // The first reply was correct, so mark only the later replies as wrong.
    steps: listWitnessSteps(run, {
      operations: shown.map((operation, index) => ({ operation, reply: { isWrong: index > 0 } })),
      cause,
    }),
    at: shown[1]?.time ?? 0,
    // Name a node only if it alone issued the id. If several did, none is more to blame than the others.
    node: nodes.length === 1 ? (nodes[0] ?? null) : null,
    operations: shown.map(({ index }) => index),
    messages: shown.flatMap(({ index }) => listOperationMessageIds(run, index)),
  });
}

/**
 * Warns about ids that crash Maelstrom when it sorts them to report their range: mixed types, or any two
 * maps.
 */
function explainIncomparable(run: Run, operations: readonly [Operation, Operation]): readonly Finding[] {
  const values = operations.map(({ value }) => nodeValue(run, value));
  return buildFindings(run, "incomparable-ids", "warning", [
    {
      headline: phrase("ids-have-no-order", { values }),
      because: [phrase("advice-ids-of-one-type")],
      steps: listWitnessSteps(run, { operations: operations.map((operation) => ({ operation })) }),
      at: operations[1].time,
      operations: operations.map(({ index }) => index),
    },
  ]);
}
