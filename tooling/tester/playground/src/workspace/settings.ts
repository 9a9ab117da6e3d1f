/**
 * The numbers that the user can change under "Settings", their ranges, and their effect on the other options.
 */
import { shellQuote, splitShellWords } from "@gossip-glomers/engine";
import { getDurationSeconds, getNumberOption, getOption, listNodes, withOption } from "./options.ts";
import type { RunSettings } from "./workspace.ts";

export interface Setting {
  readonly label: string;
  /** Null for the seed, which is not among the options. */
  readonly flag: string | null;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
}

const MAX_SEED = 2 ** 32 - 1;

export const SETTINGS: readonly Setting[] = [
  { label: "Nodes", flag: "--node-count", unit: "", min: 1, max: 25 },
  // A round trip must fit well within the one second after which `node.rpc` times out.
  { label: "Latency", flag: "--latency", unit: "ms", min: 0, max: 400 },
  { label: "Requests", flag: "--rate", unit: "per second", min: 1, max: 1000 },
  { label: "Duration", flag: "--time-limit", unit: "s", min: 1, max: 60 },
  { label: "Seed", flag: null, unit: "", min: 0, max: MAX_SEED },
];

/** Returns null if the options leave the setting to the engine, whose default may depend on the whole run. */
export function getSetting({ options, seed }: RunSettings, { flag }: Setting): number | null {
  if (flag === null) return seed;
  return getOption(options, flag) === null ? null : getNumberOption(options, flag, 0);
}

/** Returns null unless the text is a whole number within the setting's range. */
export function parseSetting(text: string, { min, max }: Setting): number | null {
  const value = Number(text);
  return /^\d+$/.test(text.trim()) && value >= min && value <= max ? value : null;
}

export function formatRange({ min, max, unit }: Setting): string {
  return `${min} to ${max} ${unit}`.trimEnd();
}

/** Lists the options that exceed their maximum. Only a link can contain such options. */
export function listExcessiveSettings(settings: RunSettings): readonly Setting[] {
  return SETTINGS.filter(
    (setting) => setting.flag !== null && (getSetting(settings, setting) ?? 0) > setting.max,
  );
}

export function getNextSeed(seed: number): number {
  return seed >= 0 && seed < MAX_SEED ? seed + 1 : 0;
}

/** Changes one setting, and adapts the options that depend on it. */
export function withSetting({ options, seed }: RunSettings, { flag }: Setting, value: number): RunSettings {
  if (flag === null) return { options, seed: value };
  const changed = withOption(options, flag, String(value));
  return { options: fitRecovery(fitScript(changed, options), options), seed };
}

/**
 * Gives the nodes more time before the final reads if messages take longer to cross the cluster, and vice
 * versa.
 */
function fitRecovery(options: string, previous: string): string {
  const addedSeconds = estimateCrossingSeconds(options) - estimateCrossingSeconds(previous);
  const recoverySeconds = getNumberOption(options, "--recovery", 0);
  if (addedSeconds === 0 || recoverySeconds === 0) return options;
  return withOption(options, "--recovery", String(Math.max(recoverySeconds + addedSeconds, 1)));
}

/** Estimates how long a message takes between opposite corners of the grid that `topology` suggests. */
function estimateCrossingSeconds(options: string): number {
  const hops = 2 * Math.ceil(Math.sqrt(listNodes(options).length));
  return Math.floor((hops * getNumberOption(options, "--latency", 0)) / 1000);
}

/** Matches the start and the optional end of an `--at` line, in seconds. */
const TIMES = /^([\d.]+)(?:-([\d.]+))?s(?= )/;

/** Adapts the `--at` lines to the run's nodes and duration. Otherwise, the engine would reject them. */
function fitScript(options: string, previous: string): string {
  const argv = splitShellWords(options);
  const nodes = listNodes(options);
  const durationSeconds = getDurationSeconds(options);
  const lines = argv.filter((_, index) => argv[index - 1] === "--at");
  const fits = lines.every((line) => endsWithin(line, durationSeconds));
  // Scale all lines alike, so that they keep their order.
  const factor = fits ? 1 : durationSeconds / getDurationSeconds(previous);

  const words: string[] = [];
  for (const word of argv) {
    const fitted = words.at(-1) === "--at" ? fitNodes(scaleTimes(word, factor), nodes) : word;
    if (fitted === null) words.pop();
    else words.push(fitted);
  }
  return words.map(shellQuote).join(" ");
}

function endsWithin(line: string, durationSeconds: number): boolean {
  const [, from = 0, to = from] = TIMES.exec(line) ?? [];
  return Number(from) < durationSeconds && Number(to) <= durationSeconds;
}

function scaleTimes(line: string, factor: number): string {
  const scale = (seconds: string): string => String(Number((Number(seconds) * factor).toFixed(6)));
  return line.replace(TIMES, (times) => times.replace(/[\d.]+/g, scale));
}

/**
 * Removes the missing nodes from a partition. If the rest would cut nothing, isolates the last node instead,
 * because a broken node could pass without the partition. Returns null if the line no longer applies.
 */
function fitNodes(line: string, nodes: readonly string[]): string | null {
  const hasOnlyKnownNodes = (text: string): boolean =>
    (text.match(/\bn\d+\b/g) ?? []).every((name) => nodes.includes(name));
  const [times, verb, ...targets] = line.split(" ");
  if (verb !== "cut") return hasOnlyKnownNodes(line) ? line : null;
  if (nodes.length === 1) return null;
  const kept = targets.filter(hasOnlyKnownNodes);
  const cutsNothing = kept.length === 0 || nodes.every((node) => kept.includes(node));
  const side = cutsNothing ? nodes.slice(-1) : kept;
  return [times, verb, ...side].join(" ");
}
