/** `glomers.json`: the user's mapping from parts to programs. */
import { getOfficialOptions, PARTS, type Part } from "@gossip-glomers/challenges";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import { closest, distance } from "fastest-levenshtein";
import type { Goal } from "../discovery/name-fit.ts";
import { listKeyParts } from "./part-keys.ts";

export const CONFIG_FILE = "glomers.json";

export interface ConfigEntry {
  readonly options: Subject;
  readonly line: number;
}

export interface Config {
  /** Keyed exactly as in the file. `part-keys.ts` parses the keys. */
  readonly parts: ReadonlyMap<string, ConfigEntry>;
  /**
   * Whether the entries are packages in a workspace. If so, they run as if the user had passed `--solutions`.
   */
  readonly isSolutions: boolean;
}

/**
 * Returns the most specific entry for a part. For example, the key `3e+f` beats `3e`, which beats `3c–3e`,
 * which beats `3`.
 */
export function findEntry({ parts }: Config, id: string): ConfigEntry | undefined {
  const keys = [...parts.keys()].filter((key) => listKeyParts(key).includes(id));
  const [narrowest] = keys.sort((a, b) => listKeyParts(a).length - listKeyParts(b).length);
  return narrowest === undefined ? undefined : parts.get(narrowest);
}

/** Returns the goal's part, or all official parts of its workload (possibly none) if it names no part. */
export function listGoalParts({ part, workload }: Goal): readonly Part[] {
  if (part !== null) return PARTS.filter(({ id }) => id === part);
  return PARTS.filter((other) => other.limit !== null && getOfficialOptions(other).workload === workload);
}

export function createConfigError(line: number, problem: string): OptionError {
  return new OptionError(`${CONFIG_FILE}:${line}: ${problem}`);
}

/** Returns undefined if even the nearest word differs in most of its letters. */
export function findNearestWord(word: string, known: readonly string[]): string | undefined {
  if (known.length === 0) return undefined;
  const wanted = word.toLowerCase();
  const nearest = closest(wanted, known);
  return distance(wanted, nearest) <= Math.ceil(word.length / 2) ? nearest : undefined;
}
