/** Explains a wrong total of a counter that the nodes replicate among themselves, without a service. */
import type { Run } from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { findIdlePeriod, sendsOnlyOnInput } from "../evidence/idle-periods.ts";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { type Add, listAdds, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import { findMergeModel, type MergeModel, readCarriedNumber } from "./merge-models.ts";
import { explainConcurrentAdds, explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { explainUnawaitedRequests } from "./unawaited-requests.ts";
import type { WrongRead } from "./wrong-read.ts";

export function explainReplicatedCounter(run: Run, read: WrongRead): Cause | undefined {
  const nodes = listCounterNodes(run);
  if (nodes.length === 1) {
    return explainKilledNode(run, nodes) ?? explainPartialSum(run, read) ?? explainConcurrentAdds(run, read);
  }
  const model = findMergeModel(run, read);
  return (
    explainIsolatedNodes(run, read.node, phrase("advice-every-node-needs-every-add")) ??
    explainKilledNode(run, [read.node]) ??
    (model && explainLostDeltas(run, read, model)) ??
    explainUnawaitedRequests(run, read) ??
    explainUnreachableAdd(run, read) ??
    (model && explainMerge(run, read, model)) ??
    explainPartialSum(run, read)
  );
}

function explainMerge(run: Run, read: WrongRead, model: MergeModel): Cause | undefined {
  const advice = adviseOnMerge(run, read, model);
  if (advice === undefined) return undefined;
  return cause({ kind: "total-matches-merge", node: read.node, total: read.total, ...model }, advice);
}

/** Returns undefined if the model is a correct counter, so that the mistake must be in what was sent. */
function adviseOnMerge(run: Run, { total }: WrongRead, { rule, target }: MergeModel): Phrase | undefined {
  const adds = listAdds(run);
  const hasDecrements = adds.some(({ delta }) => delta < 0);
  if (target === "total") {
    if (rule !== "add") return phrase("advice-keep-sums-per-node");
    return hasDecrements || total > sumDeltas(adds) ? phrase("advice-count-each-add-once") : undefined;
  }
  if (rule === "add") return phrase("advice-do-not-add-totals");
  // Counts that can fall must be replaced, and the model cannot see by which rule the node picks the newer one.
  if (rule === "replace") return hasDecrements ? undefined : phrase("advice-older-entry-replaces-newer");
  return hasDecrements ? phrase("advice-count-decrements-separately") : undefined;
}

/** Recognises deltas that were sent once and lost, if they are exactly what the total lacks. */
function explainLostDeltas(run: Run, { node, total }: WrongRead, model: MergeModel): Cause | undefined {
  if (model.rule !== "add") return undefined;
  const lost = [];
  for (const message of run.messages.values()) {
    if (message.dest !== node || !isBetweenNodes(message) || run.deliveries.has(message.id)) continue;
    const delta = readCarriedNumber(model, message) ?? 0;
    if (delta !== 0) lost.push({ message, delta });
  }
  const [first] = lost;
  if (first === undefined || total + sumDeltas(lost) !== sumDeltas(listAdds(run))) return undefined;
  const { id, src } = first.message;
  const reason = run.drops.get(id)?.reason ?? null;
  return cause(
    { kind: "delta-lost", node: src, to: node, delta: first.delta, reason, messages: [id] },
    phrase("advice-resend-and-count-once"),
  );
}

/** Recognises an add that did not happen before the read, in Lamport's sense: no chain of messages links them. */
function explainUnreachableAdd(run: Run, read: WrongRead): Cause | undefined {
  const journal = Journal.of(run);
  const delivered = [...run.messages.values()]
    .filter((message) => isBetweenNodes(message) && journal.arrivalPosition(message) < read.replyPosition)
    .sort((a, b) => journal.arrivalPosition(a) - journal.arrivalPosition(b));

  for (const node of listCounterNodes(run)) {
    const lastAdd = listAddsAt(run, node).findLast(({ delta }) => delta !== 0);
    if (lastAdd === undefined) continue;
    const reachedAt = new Map<string, TracePosition>([[node, lastAdd.arrival]]);
    for (const message of delivered) {
      const isSentAfterward =
        journal.sendPosition(message) > (reachedAt.get(message.src) ?? Number.POSITIVE_INFINITY);
      if (isSentAfterward && !reachedAt.has(message.dest))
        reachedAt.set(message.dest, journal.arrivalPosition(message));
    }
    if (reachedAt.has(read.node)) continue;
    const timer = explainInputDrivenTimer(journal, lastAdd, read);
    if (timer !== undefined) return timer;

    const wasMessageLost = [...reachedAt].some(([sender, since]) =>
      journal
        .sentBetween(sender, since, read.replyPosition)
        .some((message) => isBetweenNodes(message) && run.drops.has(message.id)),
    );
    return cause(
      {
        kind: "add-never-reached",
        node,
        to: read.node,
        delta: lastAdd.delta,
        messages: [lastAdd.request.id],
      },
      phrase("advice-send-every-add-to-all", { wasMessageLost }),
    );
  }
  return undefined;
}

/** Recognises a node that looks at the clock only when a message arrives, so that its last adds stay with it. */
function explainInputDrivenTimer(journal: Journal, add: Add, read: WrongRead): Cause | undefined {
  const { node, delta, arrival, request } = add;
  const idle = findIdlePeriod(journal, node, arrival);
  if (idle === undefined || !sendsOnlyOnInput(journal, node)) return undefined;
  // The next input must set off the gossip. Otherwise the node may as well be waiting for a full batch.
  const gossip = journal
    .sentBy(node)
    .filter((message) => isBetweenNodes(message) && journal.sendPosition(message) > arrival)
    .filter((message) => journal.requestOf(message) === undefined);
  const toReader = gossip.find(({ dest }) => dest === read.node);
  if (toReader === undefined || gossip.some((message) => journal.sendPosition(message) < idle.end))
    return undefined;
  return {
    claims: [
      {
        kind: "add-held-while-idle",
        node,
        delta,
        duration: idle.duration,
        messages: [request.id, toReader.id],
      },
      { kind: "sends-only-on-input", node },
    ],
    advice: phrase("advice-use-real-timer"),
  };
}
