/** Builds the data of a run's page from the judged run. */

import {
  collectRunMetrics,
  formatMetric,
  gradeRun,
  type MetricName,
  matchParts,
  type Part,
  withoutTargets,
} from "@gossip-glomers/challenges";
import { latencies, quantiles } from "@gossip-glomers/checkers";
import { expandToWholeRun, preferWholeRun } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import {
  type DatumRecord,
  findPartitions,
  listCrashes,
  NS_PER_MS,
  type Run,
  type RunCode,
  summarizePartition,
  type TraceHeader,
  traceHeaderLine,
  traceLine,
} from "@gossip-glomers/trace";
import { withRecording } from "../code/cite-lines.ts";
import { formatMs, formatSignificant, groupDigits, MS_PER_SECOND } from "../format.ts";
import type { Metric, Metrics, NodeLog, PageData, ShrunkPage } from "../page-data.ts";
import {
  countDeclaredErrors,
  countLostValues,
  countOperations,
  describeSettings,
  describeShrunkRun,
  REPLAY_NOTES,
} from "./describe-run.ts";
import { listFindings, summarizeRun } from "./run-summary.ts";

const DEBUG_NOTE =
  "This runs a single node, sends it the same messages again, and stops before the messages that led to the failure.";

/** The parts of a page that come from other files in the run's folder, and not from its trace. */
interface PageExtras {
  /** The command that runs the faulty node under a debugger. */
  readonly debugCommand?: string | null;
  readonly code?: RunCode | null;
  /** See `summarizeRun`. */
  readonly shrunk?: JudgedRun | null;
  readonly shrunkCode?: RunCode | null;
}

export function buildPageData(judged: JudgedRun, extras: PageExtras = {}): PageData {
  const { debugCommand = null, code = null, shrunk = null, shrunkCode = null } = extras;
  const { header, run, valid, again } = judged;
  const { workload, nodes, clock, seed } = header;
  const partitions = findPartitions(run, nodes).map((partition) => ({
    from: partition.from,
    to: partition.to,
    ...summarizePartition(partition.grudge, nodes),
  }));
  // Copy each finding to evaluate its getters, so that it can be posted to another thread.
  const findings = preferWholeRun(run, listFindings(judged), "screen").map((finding) => ({ ...finding }));
  return {
    workload,
    nodes,
    settings: describeSettings(header),
    // Only Maelstrom's runs lack a replay command. Hide their seed, because it is just a placeholder.
    seed: again === null ? null : seed,
    valid,
    summary: summarizeRun(judged, shrunk),
    ...(run.isUntimed && { isUntimed: true }),
    findings: withRecording(findings, code, run),
    partitions,
    kills: listCrashes(run).map(({ node, from }) => ({ node, at: from })),
    metrics: buildMetrics(judged),
    logs: listUntimedLogs(judged),
    replay: again === null ? null : { command: again, note: REPLAY_NOTES[clock] },
    debug: debugCommand === null ? null : { command: debugCommand, note: DEBUG_NOTE },
    ...(code !== null && { code }),
    ...(shrunk !== null && { shrunk: buildShrunkPage(shrunk, shrunkCode) }),
  };
}

/** Builds the page data for a shrunk run, keeping only the first case of the first finding. */
function buildShrunkPage(judged: JudgedRun, code: RunCode | null): ShrunkPage {
  const data = buildPageData(judged);
  const findings = judged.findings
    .slice(0, 1)
    .map((finding) => expandToWholeRun(judged.run, finding, "full-report") ?? finding)
    .map((finding) => ({ ...finding, story: { ...finding.story, others: [], count: 1 } }));
  return {
    caption: describeShrunkRun(judged),
    data: {
      ...data,
      findings: withRecording(findings, code, judged.run),
      ...(code !== null && { code }),
    },
    trace: [traceHeaderLine(judged.header), ...judged.run.events.map(traceLine)].join("\n"),
  };
}

function listUntimedLogs({ nodeLogs, nodeLogLengths }: JudgedRun): readonly NodeLog[] | null {
  if (nodeLogs === undefined) return [];
  if (nodeLogs.size === 0) return null;
  return [...nodeLogs]
    .filter(([, lines]) => lines.length > 0)
    .map(([node, lines]) => ({ node, lines, totalLines: nodeLogLengths?.get(node) ?? lines.length }));
}

interface MetricFormat {
  readonly name: MetricName;
  readonly label: string;
  readonly format: (value: number) => string;
}

/** The metrics that a challenge may limit, in the order of the page. */
const CHALLENGE_METRICS: readonly MetricFormat[] = [
  {
    name: "msgs/op",
    label: "Messages between nodes per operation",
    format: (value) => formatSignificant(value, 3),
  },
  {
    name: "server bytes",
    label: "Bytes between nodes",
    format: (bytes) => formatMetric("server bytes", bytes, 3),
  },
  {
    name: "median latency",
    label: "Median time from acknowledgement until every read had a value",
    format: formatMs,
  },
  {
    name: "max latency",
    label: "Maximum time from acknowledgement until every read had a value",
    format: formatMs,
  },
  { name: "worst lag", label: "Maximum poll lag", format: (seconds) => formatMs(seconds * MS_PER_SECOND) },
];

function buildMetrics(judged: JudgedRun): Metrics {
  const { header, results, run } = judged;
  const values = collectRunMetrics(judged);
  const part = selectPart(header, values);
  const rows: Metric[] = [];
  for (const { name, label, format } of CHALLENGE_METRICS) {
    const value = values.get(name);
    if (value === undefined || omitsLostValues(name, results)) continue;
    const metric = { label, text: format(value) };
    const limit = findLimit(part, name);
    rows.push(
      limit === null ? metric : { ...metric, limit: { text: format(limit), fraction: value / limit } },
    );
  }
  const hasLimits = rows.some(({ limit }) => limit !== undefined);
  const { ok, total } = countOperations(results);
  const declaredCount = countDeclaredErrors(results);
  const label = declaredCount === 0 ? "Successful operations" : "Successful operations, with declared errors";
  rows.push({ label, text: `${groupDigits(ok + declaredCount)} of ${groupDigits(total)}` });
  if (!run.isUntimed) rows.push(...buildLatencyMetrics(run));
  return { challenge: hasLimits && part !== null ? part.id : null, rows };
}

/** The time until every read had a value is measured only for the values that arrived. */
function omitsLostValues(name: MetricName, results: DatumRecord): boolean {
  return (name === "median latency" || name === "max latency") && countLostValues(results) > 0;
}

/**
 * Returns the part that matches the run's settings. If several do, like 3d and 3e, prefers the first that the
 * run passes.
 */
function selectPart(header: TraceHeader, values: ReadonlyMap<MetricName, number>): Part | null {
  const candidates = matchParts(header);
  return (
    candidates.find((part) => gradeRun(withoutTargets(part), true, values).passed) ?? candidates[0] ?? null
  );
}

function findLimit(part: Part | null, name: MetricName): number | null {
  for (const requirement of part?.limit ?? []) {
    if ("than" in requirement && requirement.measure === name) return requirement.than;
  }
  return null;
}

function buildLatencyMetrics(run: Run): readonly Metric[] {
  const latenciesMs: number[] = [];
  for (const { type, latency } of latencies(run)) {
    if (type === "ok") latenciesMs.push(latency / NS_PER_MS);
  }
  const [median, p99] = quantiles(latenciesMs, [0.5, 0.99]);
  if (median === undefined || p99 === undefined) return [];
  return [
    { label: "Median latency of successful operations", text: formatMs(median) },
    { label: "99th percentile latency of successful operations", text: formatMs(p99) },
  ];
}
