/** Points the author of a Go program to `sweep`, because one passing run says little about races. */
import { type Subject, shellQuote } from "@gossip-glomers/engine";

export const SWEEP_OFFER = "Search for races and deadlocks, with many seeds and random faults";

export function buildSweepCommand(
  workload: string,
  { file, args }: Pick<Subject, "file" | "args">,
  cliName: string,
): string {
  const words = ["sweep", "-w", workload, "--module", file];
  if (args.length > 0) words.push("--", ...args);
  return [cliName, ...words.map(shellQuote)].join(" ");
}
