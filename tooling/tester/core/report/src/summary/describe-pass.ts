/** Says what a valid run established. Every claim comes from the checker's results or from the history. */

import { formatMetric, lookup, readReportedMetrics } from "@gossip-glomers/challenges";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { findPartitions, isMarkedFinal, itemsOf, pairCalls, printEdn } from "@gossip-glomers/trace";
import { capitalize, formatSignificant, joinWithAnd, pluralize } from "../format.ts";
import { describeOperations } from "./describe-run.ts";
import { countOperations, type OperationCounts } from "./run-figures.ts";

type Pass = Pick<JudgedRun, "header" | "run" | "results">;

export function describePass(pass: Pass): { readonly headline: string; readonly because: string } {
  const { header, run, results } = pass;
  const partitionCount = findPartitions(run, header.nodes).length;
  const partitions = partitionCount === 1 ? "a partition" : `${partitionCount} partitions`;
  const despite = partitionCount === 0 ? "" : `, despite ${partitions}`;

  const operations = countOperations(results, run.history);
  const { declaredErrors, info } = operations;
  const metrics = readReportedMetrics(results);
  const cost = describeMessageCost(metrics.get("msgs/op"), header.nodes.length);
  const facts = [`${capitalize(describeOperations(operations, true))}${cost}.`];
  if (declaredErrors > 0) facts.push(`${declaredErrors} correctly returned a declared error.`);
  if (info > 0) facts.push(`${pluralize(info, "operation")} had an unknown outcome.`);
  const totals = new Set(
    itemsOf(lookup(results, ["workload", "final-reads"]))?.map((total) => printEdn(total)),
  );
  if (totals.size > 0) facts.push(`The final reads returned ${joinWithAnd([...totals])}.`);
  const lag = metrics.get("worst lag");
  if (lag !== undefined) facts.push(`The maximum poll lag was ${formatMetric("worst lag", lag)}.`);
  return { headline: `${describeGuarantee(pass, operations)}${despite}.`, because: facts.join(" ") };
}

function describeGuarantee(pass: Pass, { ok, total }: OperationCounts): string {
  const { header, results } = pass;
  // With `--maelstrom-compat`, a valid run may break its workload's guarantee.
  const byDefinition = lookup(results, ["verdicts", "definition"]) ?? true;
  if (byDefinition !== true) return "Maelstrom's checkers accept the history";
  switch (header.workload) {
    case "broadcast":
    case "g-set":
      return describeFinalReads(pass);
    case "echo":
      return `Every echo ${ok === total ? "came back as it was sent" : "that came back was correct"}`;
    case "unique-ids":
      return "Every ID was unique";
    case "g-counter":
    case "pn-counter":
      return "No acknowledged add was lost";
    case "kafka":
      return "No log lost an acknowledged message";
    case "lin-kv":
      return "The history is linearizable";
    case "txn-list-append":
    case "txn-rw-register":
      return "No transaction violated the consistency model";
    default:
      return `The history satisfies the specification of ${header.workload}`;
  }
}

/**
 * Counts the values that were in every node's last final read. A valid run may lack those that were refused.
 */
function describeFinalReads({ header, run }: Pass): string {
  const sent = new Set<string>();
  const readsByNode = new Map<unknown, ReadonlySet<string>>();
  for (const call of pairCalls(run.history)) {
    const { invocation, completion } = call;
    if (invocation.f === "add" || invocation.f === "broadcast") sent.add(printEdn(invocation.value));
    if (invocation.f !== "read" || completion?.type !== "ok" || !isMarkedFinal(call)) continue;
    const reader = run.operationEvents.get(invocation.index)?.node ?? invocation.process;
    readsByNode.set(reader, new Set(itemsOf(completion.value)?.map((value) => printEdn(value))));
  }
  const reads = [...readsByNode.values()];
  if (reads.length === 0) return "No acknowledged value was lost";
  const count = [...sent].filter((value) => reads.every((read) => read.has(value))).length;
  const values = count === sent.size ? "Every value" : `${count} of ${pluralize(sent.size, "value")}`;
  if (reads.length !== header.nodes.length) return `${values} appeared in every final read`;
  if (reads.length === 1) return `${values} reached the node`;
  return `${values} reached ${reads.length === 2 ? "both" : `all ${reads.length}`} nodes`;
}

/** A clause to append to a sentence. Empty for a bare history (no messages) and a single node (no peers). */
function describeMessageCost(messagesPerOp: number | undefined, nodeCount: number): string {
  if (messagesPerOp === undefined || nodeCount === 1) return "";
  if (messagesPerOp === 0) return ", with no messages between servers";
  // Round first, because 1.001 is printed as 1.
  const rounded = Number(formatSignificant(messagesPerOp, 3));
  return `, at ${pluralize(rounded, "message")} between servers per operation`;
}
