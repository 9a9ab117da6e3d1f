/** Builds the data of a run's page from the judged run. */

import { expandToWholeRun, preferWholeRun } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import {
  findPartitions,
  listCrashes,
  type RunCode,
  summarizePartition,
  traceHeaderLine,
  traceLine,
} from "@gossip-glomers/trace";
import { withRecording } from "../code/cite-lines.ts";
import type { NodeLog, PageData, ShrunkPage } from "../page-data.ts";
import { describeSettings, describeShrunkRun, REPLAY_NOTES } from "./describe-run.ts";
import { buildFigureTables } from "./figure-tables.ts";
import { summarizeFigures } from "./run-figures.ts";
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
  const figures = summarizeFigures(judged);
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
    figureTables: buildFigureTables(figures),
    uncountedOperations: figures.operations.uncounted,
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
