/**
 * The notation of `--at` and `--script`. Each line is one fault or one operation at a fixed time:
 *
 *     5-8s     kill n1               n1 is killed at 5 s, and restarts at 8 s without its state
 *     5-6s     kill n1 after send    the same for 1 s, but it waits for n1's next send; or `before write`, …
 *     5-6s     kill n1 before send vote_ok 2    it waits for the second message of that type
 *     5-8s     power-loss n1         a kill that also loses writes that were not synced
 *     5-8s     clock n1 -2s +10%     n1's wall clock jumps back by 2 s, and runs 10 % fast; either is optional
 *     5-12s    pause n0              n0 is suspended
 *     3s       cut n0 n2             n0 and n2 are partitioned from the others until the recovery phase
 *     3s       cut n0->n1            a one-way partition: n1 receives nothing from n0
 *     3-4s     lose n0->n1           messages from n0 to n1 are dropped
 *     0-9s     delay n0->n1 300ms    they are delayed, so that others can overtake them
 *     1-2s     repeat n0             messages to and from n0 are duplicated
 *     1-2s     repeat n0->n1 3s      each copy arrives 3 s after its original
 *     0.5s     n0 broadcast 7        an operation on n0; a script with operations replaces the generator
 *     0.5s     n0/2 read             an operation by the second client of n0
 *
 * Times count from the start of the main phase. Values are EDN, as in history.edn.
 */

import type { Script, ScriptedFault, ScriptedOperation } from "@gossip-glomers/simulator";
import { milliseconds, seconds } from "@gossip-glomers/simulator/vocabulary";
import {
  type ClockSkew,
  CRASH_EVENTS,
  CRASH_SIDES,
  type CrashPoint,
  type Datum,
  EdnSyntaxError,
  isDefaultNodeName,
  printEdn,
  readEdn,
} from "@gossip-glomers/trace";
import { MAX_CLIENTS } from "../options/limits.ts";
import { InvalidValue } from "../options/parsers.ts";
import type { Workload } from "../workloads/workload.ts";

type FaultVerb = ScriptedFault["verb"];

/** Process faults target only nodes. Network faults may also target links. */
const TARGET_BY_VERB: { readonly [verb in FaultVerb]: "process" | "network" } = {
  kill: "process",
  pause: "process",
  cut: "network",
  lose: "network",
  repeat: "network",
  delay: "network",
  "power-loss": "process",
  clock: "process",
};
const FAULT_VERBS = Object.keys(TARGET_BY_VERB) as readonly FaultVerb[];
const NETWORK_VERBS = FAULT_VERBS.filter((verb) => TARGET_BY_VERB[verb] === "network");

/** Captures a number and an optional unit. */
const TIME = String.raw`(\d+(?:\.\d+)?)\s*(ms|s)?`;
/** Captures a start time, an optional end time, the first word, and the rest of the line. */
const LINE = new RegExp(String.raw`^${TIME}(?:\s*-\s*${TIME})?\s+(\S+)\s*(.*)$`);
const DELAY = new RegExp(`^${TIME}$`);

/**
 * Captures the words of a crash point such as `before send vote_ok 2`. The message type and the count are
 * optional.
 */
const CRASH_POINT = /^(\S+) (\S+)(?: (?!\d+$)(\S+))?(?: ([1-9]\d*))?$/;
/** Captures a signed number and its unit. */
const CLOCK_ERROR = /^([+-]\d+(?:\.\d+)?)(ms|s|%)$/;
/** One year, so that a skewed clock still shows a date after 1970. */
const MAX_OFFSET_MS = 365 * 86_400_000;

/** The options that a script is validated against. */
export interface ScriptContext {
  readonly workload: Workload;
  readonly nodes: readonly string[];
  readonly timeLimitSeconds: number;
}

/**
 * Blank lines and lines that begin with `#` are skipped.
 * @throws {InvalidValue} for the first invalid line, which the message quotes
 */
export function parseScript(lines: readonly string[], context: ScriptContext): Script {
  const faults: ScriptedFault[] = [];
  const operations: ScriptedOperation[] = [];
  for (const rawLine of lines) {
    const line = rawLine.trim();
    if (line === "" || line.startsWith("#")) continue;
    try {
      const parsed = parseLine(line, context);
      if ("verb" in parsed) faults.push(parsed);
      else operations.push(parsed);
    } catch (error) {
      throw error instanceof InvalidValue ? new InvalidValue(`${error.message}; it is: ${line}`) : error;
    }
  }
  return { faults, operations };
}

function parseLine(line: string, context: ScriptContext): ScriptedFault | ScriptedOperation {
  const match = LINE.exec(line);
  if (match === null)
    throw new InvalidValue('Must start with a time, such as "5-8s kill n1" or "0.5s n0 read"');
  const [, start = "", startUnit, end, endUnit = "s", firstWord = "", rest = ""] = match;

  // In `5-8s`, the unit applies to both times.
  const from = toNanoseconds(start, startUnit ?? endUnit);
  if (from >= seconds(context.timeLimitSeconds)) {
    throw new InvalidValue(`Must start within the time limit of ${context.timeLimitSeconds} s`);
  }

  const verb = FAULT_VERBS.find((candidate) => candidate === firstWord);
  if (verb === undefined) {
    if (end !== undefined) {
      throw new InvalidValue(`Must be one of ${FAULT_VERBS.join(", ")} if there is an end time`);
    }
    const thread = parseClient(firstWord, context.nodes);
    return { at: from, thread, ...parseOperation(rest, context.workload) };
  }

  const to = end === undefined ? Number.POSITIVE_INFINITY : toNanoseconds(end, endUnit);
  if (to <= from) throw new InvalidValue("Must end after it starts");
  const words = rest.split(/[\s,]+/).filter((word) => word !== "");
  return { from, to, verb, ...parseFaultArguments(words, verb, context.nodes) };
}

function parseFaultArguments(
  words: readonly string[],
  verb: FaultVerb,
  nodes: readonly string[],
): Omit<ScriptedFault, "from" | "to" | "verb"> {
  const lastWord = words.at(-1) ?? "";
  const endsWithDelay = DELAY.test(lastWord) && !nodes.includes(lastWord);
  if (verb === "delay" || (verb === "repeat" && endsWithDelay)) {
    const delayMs = parseDelayMs(lastWord);
    return { targets: parseTargets(words.slice(0, -1), verb, nodes), delayMs };
  }
  const firstOther = words.findIndex((word) => !nodes.includes(word));
  const named = firstOther === -1 ? words : words.slice(0, firstOther);
  const details = words.slice(named.length);
  if (verb === "clock") return { targets: parseTargets(named, verb, nodes), skew: parseClockSkew(details) };
  const hasPoint =
    (verb === "kill" || verb === "power-loss") && CRASH_SIDES.some((side) => side === details[0]);
  if (hasPoint) return { targets: parseTargets(named, verb, nodes), point: parseCrashPoint(details) };
  return { targets: parseTargets(words, verb, nodes) };
}

function parseCrashPoint(words: readonly string[]): CrashPoint {
  const [, side, eventName, type = null, occurrence = "1"] = CRASH_POINT.exec(words.join(" ")) ?? [];
  const when = CRASH_SIDES.find((candidate) => candidate === side);
  const event = CRASH_EVENTS.find((candidate) => candidate === eventName);
  if (when === undefined || event === undefined || (type !== null && event !== "send")) {
    throw new InvalidValue(
      'Must end with a send, a write or a sync, such as "before sync", "after send vote_ok" or "after write 2"',
    );
  }
  return { when, event, type, occurrence: Number(occurrence) };
}

function parseClockSkew(words: readonly string[]): ClockSkew {
  const message =
    'Must end with a jump, a drift or both, with signs, such as "clock n0 -2s" or "clock n0 +10%"';
  if (words.length === 0) throw new InvalidValue(message);
  const skew = { offsetMs: 0, driftPercent: 0 };
  for (const word of words) {
    const [, amount, unit] = CLOCK_ERROR.exec(word) ?? [];
    if (amount === undefined || unit === undefined) throw new InvalidValue(message);
    if (unit === "%") skew.driftPercent += Number(amount);
    else skew.offsetMs += toNanoseconds(amount, unit) / 1e6;
  }
  if (Math.abs(skew.offsetMs) > MAX_OFFSET_MS) throw new InvalidValue("Must jump by at most a year");
  if (Math.abs(skew.driftPercent) > 100) throw new InvalidValue("Must drift by at most 100%");
  return skew;
}

/** Whether a line from `formatScript` describes an operation rather than a fault. */
export function isOperationLine(line: string): boolean {
  const firstWord = LINE.exec(line)?.[5];
  return firstWord !== undefined && !FAULT_VERBS.some((verb) => verb === firstWord);
}

function toNanoseconds(amount: string, unit: string): number {
  return milliseconds(Number(amount) * (unit === "ms" ? 1 : 1000));
}

function parseDelayMs(word: string): number {
  const [, amount, unit = "ms"] = DELAY.exec(word) ?? [];
  if (amount === undefined) throw new InvalidValue('Must end with a delay, such as "delay n0 300ms"');
  return toNanoseconds(amount, unit) / 1e6;
}

function parseTargets(
  words: readonly string[],
  verb: FaultVerb,
  nodes: readonly string[],
): readonly string[] {
  const acceptsLinks = NETWORK_VERBS.includes(verb);
  const isTarget = (word: string): boolean => nodes.includes(word) || (acceptsLinks && isLink(word));
  if (words.length > 0 && words.every(isTarget)) return words;
  const linkHint = acceptsLinks ? `, or links such as ${nodes[0]}->${nodes[1] ?? "n1"}` : "";
  throw new InvalidValue(`Must name nodes${linkHint}; the nodes are ${nodes.join(", ")}`);
}

/** The ends of a link are not checked against the nodes, because either may be a service. */
function isLink(word: string): boolean {
  const ends = word.split("->");
  return ends.length === 2 && !ends.includes("");
}

/** Finds likely typos in a script's links: endpoints that look like node names but are not in `nodes`. */
export function findUnknownNodes({ faults }: Script, nodes: readonly string[]): readonly string[] {
  const ends = faults.flatMap(({ targets }) => targets).flatMap((target) => target.split("->"));
  return [...new Set(ends)].filter((end) => isDefaultNodeName(end) && !nodes.includes(end));
}

/**
 * Whether a network fault targets every node. Such a fault has no effect: it applies only to links between
 * the targets and the remaining nodes.
 */
export function affectsNoLink({ verb, targets }: ScriptedFault, nodes: readonly string[]): boolean {
  return (
    NETWORK_VERBS.includes(verb) && !targets.some(isLink) && nodes.every((node) => targets.includes(node))
  );
}

/** Parses `n0` or `n0/2` to a client thread. Threads are assigned to the nodes round-robin. */
function parseClient(word: string, nodes: readonly string[]): number {
  const [node = "", client = "1", ...excess] = word.split("/");
  if (!nodes.includes(node) || !/^[1-9]\d*$/.test(client) || excess.length > 0) {
    throw new InvalidValue(
      `Must be a fault (${FAULT_VERBS.join(", ")}), or an operation on a node; the nodes are ${nodes.join(", ")}`,
    );
  }
  const thread = nodes.indexOf(node) + (Number(client) - 1) * nodes.length;
  if (thread >= MAX_CLIENTS) throw new InvalidValue(`Must need at most ${MAX_CLIENTS} clients`);
  return thread;
}

function parseOperation(text: string, workload: Workload): Pick<ScriptedOperation, "f" | "value"> {
  const match = /^(\S+)\s*(.*)$/.exec(text);
  if (match === null) throw new InvalidValue("Must contain an operation");
  const [, f = "", valueText = ""] = match;
  const value = parseValue(valueText);
  workload.validateOperation(f, value);
  return { f, value };
}

function parseValue(text: string): Datum {
  if (text === "") return null;
  try {
    return readEdn(text);
  } catch (error) {
    if (!(error instanceof EdnSyntaxError)) throw error;
    throw new InvalidValue(`Must have a value as in history.edn: ${error.message}`);
  }
}

/** Formats a script as lines, ordered by time. This is the inverse of `parseScript`. */
export function formatScript({ faults, operations }: Script, nodes: readonly string[]): readonly string[] {
  const lines = [
    ...faults.map((fault) => ({ at: fault.from, text: formatFault(fault) })),
    ...operations.map((operation) => ({ at: operation.at, text: formatOperation(operation, nodes) })),
  ];
  return lines.toSorted((a, b) => a.at - b.at).map(({ text }) => text);
}

export function formatFault({ from, to, verb, targets, delayMs, point, skew }: ScriptedFault): string {
  const interval = Number.isFinite(to)
    ? `${formatSeconds(from)}-${formatSeconds(to)}s`
    : `${formatSeconds(from)}s`;
  const words = [interval, verb, ...targets];
  if (delayMs !== undefined) words.push(`${delayMs}ms`);
  if (point !== undefined) words.push(...formatCrashPoint(point));
  if (skew !== undefined) words.push(...formatClockSkew(skew));
  return words.join(" ");
}

function formatCrashPoint({ when, event, type, occurrence }: CrashPoint): readonly string[] {
  const words: string[] = [when, event];
  if (type !== null) words.push(type);
  if (occurrence > 1) words.push(String(occurrence));
  return words;
}

function formatClockSkew({ offsetMs, driftPercent }: ClockSkew): readonly string[] {
  const withSign = (amount: number): string => (amount < 0 ? String(amount) : `+${amount}`);
  const words: string[] = [];
  if (offsetMs !== 0 || driftPercent === 0) words.push(`${withSign(offsetMs)}ms`);
  if (driftPercent !== 0) words.push(`${withSign(driftPercent)}%`);
  return words;
}

function formatOperation({ at, thread, f, value }: ScriptedOperation, nodes: readonly string[]): string {
  const node = nodes[thread % nodes.length];
  const client = Math.floor(thread / nodes.length) + 1;
  const words = [`${formatSeconds(at)}s`, client > 1 ? `${node}/${client}` : node, f];
  if (value !== null) words.push(printEdn(value));
  return words.join(" ");
}

/**
 * Uses `toFixed` because `String` would print very short times as `1e-7`, and `TIME` cannot parse an
 * exponent.
 */
function formatSeconds(nanoseconds: number): string {
  return (nanoseconds / 1e9).toFixed(9).replace(/\.?0+$/, "");
}
