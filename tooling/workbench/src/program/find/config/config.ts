/** `glomers.json`: the table from part to program, as its owner has written it down. */
import {
  CHALLENGES,
  type Challenge,
  getOfficialOptions,
  OptionError,
  type Subject,
} from "@gossip-glomers/engine";
import { closest, distance } from "fastest-levenshtein";
import type { Goal } from "../discovery/name-fit.ts";
import { listKeyRows } from "./part-keys.ts";

export const CONFIG_FILE = "glomers.json";

export interface ConfigEntry {
  readonly options: Subject;
  readonly line: number;
}

export interface Config {
  /** By the keys as they are written, which `part-keys.ts` reads. */
  readonly parts: ReadonlyMap<string, ConfigEntry>;
  /** Whether the entries are a workspace's packages, which run as with `--solutions`. */
  readonly isSolutions: boolean;
}

/** The key with the fewest rows wins: `3e+f`, then `3e`, then `3c–3e`, then `3`. */
export function findEntry({ parts }: Config, id: string): ConfigEntry | undefined {
  const keys = [...parts.keys()].filter((key) => listKeyRows(key).includes(id));
  const [narrowest] = keys.sort((a, b) => listKeyRows(a).length - listKeyRows(b).length);
  return narrowest === undefined ? undefined : parts.get(narrowest);
}

/** A goal without a row stands for all official rows of its workload, which may be none. */
export function listGoalRows({ row, workload }: Goal): readonly Challenge[] {
  if (row !== null) return CHALLENGES.filter(({ id }) => id === row);
  return CHALLENGES.filter(
    (other) => other.limit !== null && getOfficialOptions(other).workload === workload,
  );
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
