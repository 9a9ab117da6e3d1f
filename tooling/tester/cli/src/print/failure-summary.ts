/** Groups the failures in a store by cause and symptom, and formats them as Markdown. */
import { existsSync } from "node:fs";
import { relative } from "node:path";
import type { Symptom } from "@gossip-glomers/diagnostics";
import { hasFormerDefaults, updateRepeatCommand } from "@gossip-glomers/engine/stored";
import { escapeMarkdown, fenceMarkdown, inlineCodeMarkdown } from "@gossip-glomers/report/terminal";
import { startWithThisCopy } from "@gossip-glomers/runner/cli-name";
import { type FailureRecord, readFailureRecord } from "@gossip-glomers/runner/shrink/failure-record";
import { disk, findRuns } from "@gossip-glomers/trace/store";

interface StoredFailure extends FailureRecord {
  readonly folder: string;
  /**
   * The replay command, updated for this release. We leave the original command in `again`, because it must
   * still match a shrunk run's `shrunkFrom`.
   */
  readonly command: string;
}

/**
 * Returns one section per workload, cause and symptom.
 *
 * @param root - a store, or a folder that contains several
 * @param directory - folders are shown relative to this one
 */
export function summarizeFailures(root: string, directory: string): readonly string[] {
  const groups = new Map<string, StoredFailure[]>();
  for (const folder of existsSync(root) ? findRuns(root) : []) {
    const record = readFailureRecord(folder);
    if (record === null) continue;
    const title = formatTitle(record);
    const group = groups.getOrInsertComputed(title, () => []);
    const command = updateCommand(record.again, folder);
    group.push({ ...record, command, folder: relative(directory, folder) });
  }
  return [...groups].map(([title, failures]) => formatGroup(title, failures));
}

function formatTitle({ workload, cause, symptom, signature }: FailureRecord): string {
  const title = `${workload}: ${cause}`;
  if (signature !== undefined) return `${title}, ${signature}`;
  return symptom === undefined ? title : `${title}, ${formatSymptom(symptom)}`;
}

function formatSymptom(symptom: Symptom): string {
  if (symptom.type === "property") return symptom.name;
  const { f, outcome, error } = symptom;
  if (outcome === "ok") return `${f} succeeded`;
  if (outcome === "info") return `${f} has an unknown outcome`;
  return error === null ? `${f} failed` : `${f} failed with ${error}`;
}

/** Shows one failure in full, and then lists every failing seed. */
function formatGroup(title: string, failures: readonly StoredFailure[]): string {
  const originals = failures.filter(({ seed }) => seed !== undefined);
  const shrunk = failures.filter(({ seed }) => seed === undefined);
  const unstoredSeeds = originals.flatMap((original) => original.unstoredSeeds ?? []);
  // Count a shrunk run as a separate failure only if its original run is missing from the list.
  const originalCommands = new Set<string | undefined>(originals.map(({ again }) => again));
  const standalone = shrunk.filter(({ shrunkFrom }) => !originalCommands.has(shrunkFrom));
  const count = originals.length + unstoredSeeds.length + standalone.length;

  const { headline, size, command, folder } = pickShortestCommand(shrunk.length > 0 ? shrunk : originals);
  const paragraphs = [
    `### ${escapeMarkdown(title)}`,
    escapeMarkdown(headline),
    `${escapeMarkdown(size)}, in ${inlineCodeMarkdown(folder)}. Found ${count === 1 ? "once" : `${count} times`}.`,
    fenceMarkdown(command, "sh"),
  ];
  const list = originals.map((original) => `- Seed ${original.seed}: ${inlineCodeMarkdown(original.folder)}`);
  if (unstoredSeeds.length > 0)
    list.push(`- ${unstoredSeeds.length === 1 ? "Seed" : "Seeds"} ${unstoredSeeds.join(", ")}: not stored`);
  if (list.length > 0) paragraphs.push(list.join("\n"));
  return `${paragraphs.join("\n\n")}\n`;
}

/** The failure with the shortest command is the easiest to reason about. */
function pickShortestCommand(failures: readonly StoredFailure[]): StoredFailure {
  return failures.reduce((best, failure) => (failure.again.length < best.again.length ? failure : best));
}

/** If an older release stored the run, adds the options that restore that release's defaults. */
function updateCommand(stored: string, folder: string): string {
  if (!hasFormerDefaults(folder, disk)) return stored;
  return startWithThisCopy(updateRepeatCommand(stored, folder, disk));
}
