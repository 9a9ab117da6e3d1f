/** Stores the results of experiments on a failed run, which cannot be derived from its trace. */
import { type Experiments, isFaultName, type Trial } from "@gossip-glomers/diagnostics";
import { type Files, joinPath, type SavedFile } from "@gossip-glomers/trace";
import { isObject, readJson } from "./json-file.ts";

const EXPERIMENTS_FILE = "experiments.json";
const TRIALS: readonly Trial[] = ["passed", "failed", "raced", "undecided"];

export function toExperimentsFile(experiments: Experiments): SavedFile {
  return { path: EXPERIMENTS_FILE, content: new TextEncoder().encode(`${JSON.stringify(experiments)}\n`) };
}

/** Returns null if the file is missing or malformed, because the report works without it. */
export function readStoredExperiments(directory: string, files: Files): Experiments | null {
  const content = readJson(joinPath(directory, EXPERIMENTS_FILE), files);
  if (!isObject(content)) return null;
  const { withoutFaults, needed, unofficial, withoutPreemption, withMuting, reproduced } = content;
  if (!isTrialOrNull(withoutFaults) || !isTrialOrNull(withoutPreemption)) return null;
  if (!Array.isArray(needed) || !needed.every(isFaultName)) return null;
  if (!Array.isArray(unofficial) || !unofficial.every(isFaultName)) return null;
  const muting = isTrialOrNull(withMuting) && withMuting !== null ? { withMuting } : {};
  const results = { withoutFaults, needed, unofficial, withoutPreemption, ...muting };
  return Array.isArray(reproduced) ? { ...results, reproduced: reproduced.map(String) } : results;
}

function isTrialOrNull(value: unknown): value is Trial | null {
  return value === null || TRIALS.some((trial) => trial === value);
}
