/** Suggests `sweep` for Go and Rust programs, because one passing run says little about races. */
import { type Subject, shellQuote, toSubjectArguments } from "@gossip-glomers/engine";

export const SWEEP_OFFER = "Search for races and deadlocks, with many seeds and random faults";

/** @param isSingleNode - whether the program is written for one node, so that a cluster would fail anyway */
export function buildSweepCommand(
  workload: string,
  isSingleNode: boolean,
  { file, args, env = {} }: Pick<Subject, "file" | "args" | "env">,
  cliName: string,
): string {
  const words = ["sweep", "-w", workload, ...toSubjectArguments({ kind: "module", file, env })];
  if (isSingleNode) words.push("--node-counts", "1");
  if (args.length > 0) words.push("--", ...args);
  return [cliName, ...words.map(shellQuote)].join(" ");
}
