/** Recognises a run that has the options of an official challenge, so that reports can show its limits. */
import { getOrAdd, type TraceHeader } from "@gossip-glomers/trace";
import { withDefaultLatency } from "../options/read-options.ts";
import type { TestOptions } from "../options/resolved-options.ts";
import { computeDefaultHopMs, DEFAULT_PREEMPT_MS } from "../options/test-options.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import { limitsLatency, PARTS, type Part } from "./challenges.ts";
import { getOfficialOptions } from "./official-options.ts";

/** Options that do not affect which challenge a run matches. Only older traces record `official-figures`. */
const IGNORED_OPTIONS = [
  "maelstrom-compat",
  "seq-kv",
  "even-turns",
  "start-date",
  "jitter",
  "final-phase",
  "official-figures",
];
/**
 * The challenges allow these options, but they distort the metrics that we compare with the limits. Only older
 * traces record `probe-recovery`.
 */
const DISTORTING_OPTIONS = ["preempt", "probe-recovery"];
/** Only the transactional workloads and kafka read these. */
const TRANSACTION_OPTIONS = ["key-count", "max-txn-length", "max-writes-per-key", "consistency-models"];

/**
 * Returns the parts whose official test has exactly this run's options. There can be several: 3d and 3e share
 * their options.
 */
export function matchParts(header: TraceHeader): readonly Part[] {
  // Fill in defaults for options that did not exist yet when the run was stored.
  const defaults = parseHeader("-w echo").options;
  const options = { ...defaults, ...header.options };
  // Maelstrom's default latency is 0, but virtual time has its own default. Treat the two defaults as equal.
  const isDefaultHop = options.latency === computeDefaultHopMs(Number(options.rate));
  if (header.clock === "virtual" && isDefaultHop) options.latency = 0;
  const runKey = toComparisonKey({ ...header, options });
  const isDistorted = DISTORTING_OPTIONS.some((name) => (header.options[name] ?? 0) !== 0);
  // Without jitter, the nodes' timers fire in step, and latencies can be far from Maelstrom's.
  const hasExactTimers = header.clock === "virtual" && options.jitter !== true;
  return PARTS.filter((part) => {
    const { args, limit } = part;
    if (limit === null || (isDistorted && limit.length > 0)) return false;
    if (hasExactTimers && limitsLatency(part)) return false;
    // Parsing is slow, so first rule out the obvious mismatches.
    if (!args.includes(`-w ${header.workload} `)) return false;
    if (!args.includes(`--node-count ${header.nodes.length}`)) return false;
    return toComparisonKey(parseHeader(args)) === runKey;
  });
}

/** Sets the default latency, and turns on `--jitter` if the run's latencies will be compared with limits. */
export function withVirtualTimeDefaults(given: TestOptions): TestOptions {
  const options = withDefaultLatency(given);
  if (options.jitter !== null) return options;
  const jittered = { ...options, jitter: true };
  return matchParts(buildTraceHeader(jittered, 0)).some(limitsLatency) ? jittered : options;
}

/**
 * Sets the default `--preempt` for a Go program: a short pause, or none if official performance limits apply
 * to the run.
 */
export function withDefaultPreemption(options: TestOptions): TestOptions {
  if (options.preemptMs !== null) return options;
  const hasLimits = matchParts(buildTraceHeader(options, 0)).some(({ limit }) => limit?.length !== 0);
  return { ...options, preemptMs: hasLimits ? 0 : DEFAULT_PREEMPT_MS };
}

/** Cached, because the playground matches a run after every change. */
const headersByArgs = new Map<string, TraceHeader>();

function parseHeader(args: string): TraceHeader {
  return getOrAdd(headersByArgs, args, () => buildTraceHeader(getOfficialOptions({ args }), 0));
}

function toComparisonKey({ workload, nodes, options }: TraceHeader): string {
  const usesTransactionOptions = workload === "kafka" || workload.startsWith("txn-");
  const ignored = [...IGNORED_OPTIONS, ...DISTORTING_OPTIONS];
  if (!usesTransactionOptions) ignored.push(...TRANSACTION_OPTIONS);
  const relevant = Object.entries(options).filter(([name]) => !ignored.includes(name));
  relevant.sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([workload, nodes, relevant]);
}
