/**
 * Finds the stored runs that the checkers are tested against: a sample in `corpus/`, and all runs in the
 * folder `GLOMERS_CORPUS`. Adding a run's folder adds a test.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import type { RequiredAvailability } from "../src/availability/availability.ts";

export const SAMPLE: string = join(import.meta.dirname, "corpus");

/** The folder of the full corpus, or an empty string. */
export const CORPUS: string = process.env.GLOMERS_CORPUS ?? "";

export interface CorpusRun {
  /** For instance `echo/006` or `defects/echo--wrong-echo`. */
  readonly name: string;
  readonly directory: string;
  readonly availability: RequiredAvailability;
  readonly consistencyModels: readonly string[];
}

/** Returns the runs of a workload that have a history and results. A run that crashed has no results. */
export function corpusRuns(workload: string): readonly CorpusRun[] {
  const roots = [SAMPLE, CORPUS].filter((root) => existsSync(root));
  const runs = new Map<string, CorpusRun>();
  for (const run of roots.flatMap((root) => runsIn(root, workload))) {
    if (!runs.has(run.name)) runs.set(run.name, run);
  }
  return [...runs.values()];
}

function runsIn(root: string, workload: string): readonly CorpusRun[] {
  const index = readFileSync(join(root, "INDEX.md"), "utf8");
  const numbered = listIfPresent(join(root, workload)).map((entry) =>
    corpusRun(root, join(workload, entry), indexRow(index, workload, entry)),
  );
  const defects = listIfPresent(join(root, "defects"))
    .filter((entry) => entry.startsWith(`${workload}--`))
    .map((entry) => corpusRun(root, join("defects", entry), metaArguments(join(root, "defects", entry))));
  return [...numbered, ...defects].filter(({ directory }) =>
    ["history.edn", "results.edn"].every((file) => existsSync(join(directory, file))),
  );
}

function listIfPresent(directory: string): readonly string[] {
  return existsSync(directory) ? listFolder(directory).sort() : [];
}

/** Returns a run's row in INDEX.md, which contains its command line. */
function indexRow(index: string, workload: string, run: string): string {
  const section = index.split(/^## /m).find((text) => text.startsWith(`${workload}\n`)) ?? "";
  return section.split("\n").find((line) => line.startsWith(`| ${run} |`)) ?? "";
}

/** Returns the command line from a defect's meta.json. */
function metaArguments(directory: string): string {
  const path = join(directory, "meta.json");
  if (!existsSync(path)) return "";
  const meta: { readonly arguments: readonly string[] } = JSON.parse(readFileSync(path, "utf8"));
  return meta.arguments.join(" ");
}

function parseAvailability(text: string | undefined): RequiredAvailability {
  if (text === undefined) return null;
  return text === "total" ? text : Number(text);
}

function corpusRun(root: string, name: string, commandLine: string): CorpusRun {
  const availability = /--availability ([\w.]+)/.exec(commandLine)?.[1];
  const model = /--consistency-models ([\w+.-]+)/.exec(commandLine)?.[1];
  return {
    name,
    directory: join(root, name),
    availability: parseAvailability(availability),
    consistencyModels: [model ?? "strict-serializable"],
  };
}
