/**
 * Warnings about committed offsets. Maelstrom's clients list them but never check the result (MAELSTROM.md
 * 10.7 and 16 #7), so a node may forget every commit and still pass.
 */
import type { Run } from "@gossip-glomers/history";
import type { Finding } from "../finding.ts";
import { explainLostCommits } from "./lost-commits.ts";
import { explainStaleCommits } from "./stale-commits.ts";

/** Accepts a run of any workload. Only Kafka's have consumers, which begin with an `assign`. */
export function explainCommits(run: Run): readonly Finding[] {
  if (!run.history.some(({ f }) => f === "assign")) return [];
  // A node that forgets every commit also lists stale offsets, which need not be reported again.
  const lost = explainLostCommits(run);
  return lost.length > 0 ? lost : explainStaleCommits(run);
}
