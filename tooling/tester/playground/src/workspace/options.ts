/**
 * Reads and edits the options of a run.
 *
 * The options are one string, as typed after `glomers test`. Every control edits that string, so it is the
 * only source for the command that repeats the run.
 */
import { shellQuote, splitShellWords } from "@gossip-glomers/engine";
import { formatPartition, type Partition, parsePartition } from "./partition.ts";

const DEFAULT_NODE_COUNT = 5;
const DEFAULT_TIME_LIMIT_SECONDS = 60;
/** Options may come from a link, so the diagram cannot trust their node count. */
const MAX_DRAWN_NODES = 100;

export function getOption(options: string, flag: string): string | null {
  const argv = splitShellWords(options);
  const index = argv.indexOf(flag);
  return index < 0 ? null : (argv[index + 1] ?? null);
}

export function getNumberOption(options: string, flag: string, fallback: number): number {
  const value = Number(getOption(options, flag) ?? fallback);
  return Number.isFinite(value) ? value : fallback;
}

/** Returns the options with a flag set to a value, or removed if the value is null. */
export function withOption(options: string, flag: string, value: string | null): string {
  const argv = [...splitShellWords(options)];
  const replacement = value === null ? [] : [flag, value];
  const index = argv.indexOf(flag);
  if (index >= 0) argv.splice(index, 2, ...replacement);
  else argv.push(...replacement);
  return argv.map(shellQuote).join(" ");
}

export function getDurationSeconds(options: string): number {
  return getNumberOption(options, "--time-limit", DEFAULT_TIME_LIMIT_SECONDS);
}

export function listNodes(options: string): readonly string[] {
  const requested = getNumberOption(options, "--node-count", DEFAULT_NODE_COUNT);
  const count = Math.min(Math.max(requested, 1), MAX_DRAWN_NODES);
  return Array.from({ length: count }, (_, index) => `n${index}`);
}

/**
 * Returns the first partition that the diagram can draw. Skips one-way cuts, such as those in extra tests.
 */
export function getPartition(options: string): Partition | null {
  return findPartition(splitShellWords(options), listNodes(options))?.partition ?? null;
}

function findPartition(
  argv: readonly string[],
  nodes: readonly string[],
): { readonly partition: Partition; readonly index: number } | null {
  for (const [index, word] of argv.entries()) {
    const partition = argv[index - 1] === "--at" ? parsePartition(word, nodes) : null;
    if (partition !== null) return { partition, index };
  }
  return null;
}

export function withPartition(options: string, partition: Partition | null): string {
  if (partition === null || partition.links.length === 0) return withoutPartitions(options);
  const argv = splitShellWords(options);
  const nodes = listNodes(options);
  const script = formatPartition(partition, nodes);
  const shown = findPartition(argv, nodes);
  if (shown === null) return withOption(options, "--at", script);
  return argv.with(shown.index, script).map(shellQuote).join(" ");
}

/** Whether the run has any partition, including those that the controls cannot edit. */
export function hasPartitions(options: string): boolean {
  return splitShellWords(options).some((word, index, argv) => isPartitionOption(argv[index - 1], word));
}

function isPartitionOption(flag: string | undefined, value: string): boolean {
  return (flag === "--at" && /\scut\s/.test(value)) || (flag === "--nemesis" && value === "partition");
}

/** Removes all partitions. The controls edit only one, but a test may have several, or random ones. */
function withoutPartitions(options: string): string {
  const kept: string[] = [];
  for (const word of splitShellWords(options)) {
    if (isPartitionOption(kept.at(-1), word)) kept.pop();
    else kept.push(word);
  }
  return kept.map(shellQuote).join(" ");
}
