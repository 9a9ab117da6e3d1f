/**
 * Explains one duplicate id. Where no mistake is recognised, the ids that the nodes issued around it show how
 * they make them.
 */
import type { Run } from "@gossip-glomers/checkers";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { type Operand, operand, type Phrase, phrase } from "../wording/phrase.ts";
import type { IssuedId, IssuedIds } from "./issued-ids.ts";

/** The first two times that an id was issued. */
export interface Duplicate {
  readonly first: IssuedId;
  readonly second: IssuedId;
}

/** @param schemeCause what `explainIdScheme` found, which holds for every duplicate of the run */
export function explainDuplicate(
  run: Run,
  ids: IssuedIds,
  duplicate: Duplicate,
  schemeCause: Cause | undefined,
): Cause {
  if (duplicate.first.node === duplicate.second.node) {
    return schemeCause ?? explainRestart(run, duplicate) ?? showIdsOfOneNode(ids, duplicate);
  }
  return explainMissingName(duplicate.first) ?? schemeCause ?? showIdsOfTwoNodes(ids, duplicate);
}

/** How usual languages print a variable that has no value. */
const PLACEHOLDER = /\b(?:null|None|undefined|NaN|nil)\b/;

/** A separator with nothing before it, as in `-17`. */
const EMPTY_PART = /(?:^|[-_:.])[-_:.]\d+$/;

/** A node that reads its name before `init` has a placeholder in its ids, or nothing. */
function explainMissingName({ value }: IssuedId): Cause | undefined {
  if (typeof value !== "string") return undefined;
  const afterInit = phrase("advice-name-known-after-init");
  const text = PLACEHOLDER.exec(value)?.[0];
  if (text !== undefined)
    return { claims: [], advice: [phrase("advice-placeholder-for-name", { text }), afterInit] };
  return EMPTY_PART.test(value)
    ? { claims: [], advice: [phrase("advice-name-is-empty"), afterInit] }
    : undefined;
}

function explainRestart(run: Run, { first, second }: Duplicate): Cause | undefined {
  const { node } = first;
  const kill = allFaultSteps(run).find(
    (step) =>
      step.role === "killed" && step.node === node && first.issuedAt < step.at && step.at < second.issuedAt,
  );
  if (kill === undefined) return undefined;
  return cause({ kind: "killed-between-ids", node, at: kill.at }, phrase("advice-add-incarnation-to-id"));
}

function showIdsOfOneNode({ byNode }: IssuedIds, { first, second }: Duplicate): Cause {
  const nodeIds = byNode.get(second.node) ?? [];
  let advice: Phrase | undefined;
  if (nodeIds.every(({ text }) => text === second.text)) advice = phrase("advice-id-never-changes");
  else if (second.requestedAt <= first.issuedAt) advice = phrase("advice-concurrent-requests-same-counter");
  const ids = listNeighbours(nodeIds, second, 3, 1);
  return cause({ kind: "ids-of-one-node", node: second.node, ids }, advice);
}

function showIdsOfTwoNodes({ byNode, repeatsWithinNode }: IssuedIds, { first, second }: Duplicate): Cause {
  const nodeIds = byNode.get(first.node) ?? [];
  const otherIds = byNode.get(second.node) ?? [];
  const neighbours = {
    kind: "ids-of-two-nodes",
    node: first.node,
    ids: listNeighbours(nodeIds, first, 1, 1),
    otherNode: second.node,
    otherIds: listNeighbours(otherIds, second, 1, 1),
  } as const;
  if (repeatsWithinNode) return cause(neighbours);
  const advice = isSameRandomSequence(nodeIds, otherIds)
    ? "advice-same-seed"
    : "advice-ids-differ-between-nodes";
  return { claims: [neighbours, { kind: "ids-repeat-only-across-nodes" }], advice: phrase(advice) };
}

/** Five random ids are in ascending order only once in 120 times. */
const COMPARED_ID_COUNT = 5;

/** Whether two nodes begin with the same ids, which do not count up. */
function isSameRandomSequence(ids: readonly IssuedId[], otherIds: readonly IssuedId[]): boolean {
  const texts = ids.slice(0, COMPARED_ID_COUNT).map(({ text }) => text);
  const isSame =
    texts.length === COMPARED_ID_COUNT && texts.every((text, index) => text === otherIds[index]?.text);
  const sorted = texts.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return isSame && sorted.some((text, index) => text !== texts[index]);
}

function listNeighbours(ids: readonly IssuedId[], id: IssuedId, before: number, after: number): Operand[] {
  const index = ids.indexOf(id);
  return ids.slice(Math.max(0, index - before), index + after + 1).map(({ value }) => operand(value));
}
