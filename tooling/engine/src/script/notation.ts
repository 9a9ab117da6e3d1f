/**
 * The notation of `--at` and `--script`. Each line is one fault or one operation at a fixed time:
 *
 *     5-8s     kill n1               n1 is killed at 5 s, and restarts at 8 s without its state
 *     5-12s    pause n0              n0 is suspended
 *     3s       cut n0 n2             n0 and n2 are partitioned from the others until the recovery phase
 *     3s       cut n0->n1            a one-way partition: n1 receives nothing from n0
 *     3-4s     lose n0->n1           messages from n0 to n1 are dropped
 *     0-9s     delay n0->n1 300ms    they are delayed, so that others can overtake them
 *     1-2s     repeat n0             messages to and from n0 are duplicated
 *     0.5s     n0 broadcast 7        an operation on n0; a script with operations replaces the generator
 *     0.5s     n0/2 read             an operation by the second client of n0
 *
 * Times count from the start of the main phase. Values are EDN, as in history.edn.
 */
import { type Datum, EdnSyntaxError, isDefaultNodeName, printEdn, readEdn } from "@gossip-glomers/history";
import type { Script, ScriptedFault, ScriptedOperation } from "@gossip-glomers/simulator";
import { milliseconds, seconds } from "@gossip-glomers/simulator/vocabulary";
import { MAX_CLIENTS } from "../options/limits.ts";
import { InvalidValue } from "../options/parsers.ts";
import type { Workload } from "../workloads/workload.ts";

type FaultVerb = ScriptedFault["verb"];

const FAULT_VERBS: readonly FaultVerb[] = ["kill", "pause", "cut", "lose", "repeat", "delay"];

/** Captures a number and an optional unit. */
const TIME = String.raw`(\d+(?:\.\d+)?)\s*(ms|s)?`;
/** Captures a start time, an optional end time, the first word, and the rest of the line. */
const LINE = new RegExp(String.raw`^${TIME}(?:\s*-\s*${TIME})?\s+(\S+)\s*(.*)$`);
const DELAY = new RegExp(`^${TIME}$`);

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
  if (verb !== "delay") return { from, to, verb, targets: parseTargets(words, verb, context.nodes) };
  const delayMs = parseDelayMs(words.at(-1) ?? "");
  return { from, to, verb, targets: parseTargets(words.slice(0, -1), verb, context.nodes), delayMs };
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
  const acceptsLinks = verb !== "kill" && verb !== "pause";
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

/** Returns the ends of a script's links that are named like nodes but are not among them: probably typos. */
export function findUnknownNodes({ faults }: Script, nodes: readonly string[]): readonly string[] {
  const ends = faults.flatMap(({ targets }) => targets).flatMap((target) => target.split("->"));
  return [...new Set(ends)].filter((end) => isDefaultNodeName(end) && !nodes.includes(end));
}

/** Returns the lines of network faults that name every node. These affect only links to the other nodes. */
export function findFaultsWithoutLinks({ faults }: Script, nodes: readonly string[]): readonly string[] {
  return faults
    .filter(({ verb, targets }) => verb !== "kill" && verb !== "pause" && !targets.some(isLink))
    .filter(({ targets }) => nodes.every((node) => targets.includes(node)))
    .map(formatFault);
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

function formatFault({ from, to, verb, targets, delayMs }: ScriptedFault): string {
  const interval = Number.isFinite(to)
    ? `${formatSeconds(from)}-${formatSeconds(to)}s`
    : `${formatSeconds(from)}s`;
  const words = [interval, verb, ...targets];
  if (delayMs !== undefined) words.push(`${delayMs}ms`);
  return words.join(" ");
}

function formatOperation({ at, thread, f, value }: ScriptedOperation, nodes: readonly string[]): string {
  const node = nodes[thread % nodes.length];
  const client = Math.floor(thread / nodes.length) + 1;
  const words = [`${formatSeconds(at)}s`, client > 1 ? `${node}/${client}` : node, f];
  if (value !== null) words.push(printEdn(value));
  return words.join(" ");
}

/** Avoids the exponent that `String` uses below a microsecond, which `TIME` does not accept. */
function formatSeconds(nanoseconds: number): string {
  return (nanoseconds / 1e9).toFixed(9).replace(/\.?0+$/, "");
}
