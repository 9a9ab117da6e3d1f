/**
 * Explains one duplicate id.
 *
 * Ids are made inside a node, so the only evidence is the ids themselves. Unless a mistake is recognised, the
 * cause quotes the ids around the duplicate, which usually shows how they are made:
 *
 *     Around that id, n0 and n1 both gave out undefined-1, undefined-2.
 */
import { listCrashes, type Run } from "@gossip-glomers/history";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { type Operand, operand, phrase } from "../wording/phrase.ts";
import type { IssuedId, IssuedIds } from "./issued-ids.ts";

/** The first two times that an id was issued. */
export interface Duplicate {
  readonly first: IssuedId;
  readonly second: IssuedId;
}

/** How many ids before and after the duplicate are quoted. */
interface Window {
  readonly before: number;
  readonly after: number;
}

/** The earlier ids show a counter that wraps or stalls. */
const ONE_NODE_WINDOW: Window = { before: 3, after: 1 };

/** Two lists must fit one sentence. */
const TWO_NODE_WINDOW: Window = { before: 1, after: 1 };

/** @param schemeCause what `explainIdScheme` found, which holds for every duplicate of the run */
export function explainDuplicate(
  run: Run,
  ids: IssuedIds,
  duplicate: Duplicate,
  schemeCause: Cause | undefined,
): Cause {
  if (duplicate.first.node === duplicate.second.node) {
    return schemeCause ?? explainRestart(run, ids, duplicate) ?? showIdsOfOneNode(ids, duplicate);
  }
  return schemeCause ?? showIdsOfTwoNodes(ids, duplicate);
}

/** Recognises a counter that starts again after a restart: `n0-1`, `n0-2`, a kill, and then `n0-1`. */
function explainRestart(run: Run, { byNode }: IssuedIds, { first, second }: Duplicate): Cause | undefined {
  const { node } = first;
  const kills = listCrashes(run, node);
  const kill = kills.find(({ from }) => first.issuedAt < from && from < second.issuedAt);
  if (kill === undefined) return undefined;

  // A node that repeats ids before it is ever killed has a mistake that the restart does not explain.
  const firstKillAt = kills[0]?.from ?? kill.from;
  const earlyIds = (byNode.get(node) ?? []).filter(({ issuedAt }) => issuedAt < firstKillAt);
  if (new Set(earlyIds.map(({ text }) => text)).size < earlyIds.length) return undefined;
  return cause({ kind: "killed-between-ids", node, at: kill.from }, phrase("advice-add-incarnation-to-id"));
}

function showIdsOfOneNode({ byNode }: IssuedIds, { first, second }: Duplicate): Cause {
  const { node } = second;
  const nodeIds = byNode.get(node) ?? [];
  const claim: Claim = {
    kind: "ids-of-one-node",
    node,
    ids: listIdsAround(nodeIds, second, ONE_NODE_WINDOW),
  };

  const neverChanges = nodeIds.every(({ text }) => text === second.text);
  if (neverChanges) return cause(claim, phrase("advice-id-never-changes"));
  const didRequestsOverlap = second.requestedAt <= first.issuedAt;
  if (didRequestsOverlap) return cause(claim, phrase("advice-concurrent-requests-same-counter"));
  return cause(claim);
}

function showIdsOfTwoNodes({ byNode, repeatsWithinNode }: IssuedIds, { first, second }: Duplicate): Cause {
  const claim: Claim = {
    kind: "ids-of-two-nodes",
    node: first.node,
    ids: listIdsAround(byNode.get(first.node) ?? [], first, TWO_NODE_WINDOW),
    otherNode: second.node,
    otherIds: listIdsAround(byNode.get(second.node) ?? [], second, TWO_NODE_WINDOW),
  };
  // If a node also repeats itself, telling the nodes apart would not be enough.
  if (repeatsWithinNode) return cause(claim);
  return {
    claims: [claim, { kind: "ids-repeat-only-across-nodes" }],
    advice: phrase("advice-ids-differ-between-nodes"),
  };
}

function listIdsAround(ids: readonly IssuedId[], id: IssuedId, { before, after }: Window): Operand[] {
  const index = ids.indexOf(id);
  return ids.slice(Math.max(0, index - before), index + after + 1).map(({ value }) => operand(value));
}
