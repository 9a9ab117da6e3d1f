/** A step chart of a counter or a register. It shows where the nodes' reads diverge from what was written. */

import type { Story, StoryCase } from "@gossip-glomers/diagnostics";
import { computeTimeTicks, useWidth } from "@gossip-glomers/report/page";
import type { Run } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { extractSeries, type Point, separateLabels, type ValueSeries } from "./value-series.ts";

interface Props {
  readonly run: Run;
  readonly workload: string;
  readonly story: Story | StoryCase;
}

// Lengths are in pixels.
const PLOT_TOP = 28;
const PLOT_BOTTOM = 158;
const PLOT_LEFT = 14;
const LABEL_COLUMN_WIDTH = 130;
const LABEL_LINE_HEIGHT = 16;
const GRID_SPACING = 130;

/** Above this limit, a label shows a count ("4 nodes") instead of names. */
const MAX_NAMED_NODES = 3;

interface Label {
  readonly name: string;
  readonly value: number;
  readonly color: string;
}

export function ValueChart({ run, workload, story }: Props): JSX.Element | null {
  const series = useMemo(() => extractSeries(run, workload, story), [run, workload, story]);
  return series === null ? null : <Chart series={series} />;
}

function Chart({ series }: { readonly series: ValueSeries }): JSX.Element {
  const { key, writes, reads } = series;
  const isCounter = key === null;
  const [section, width] = useWidth();
  const plotRight = Math.max(width - LABEL_COLUMN_WIDTH, PLOT_LEFT);

  const points = [...writes, ...reads];
  const times = findExtent(points.map(({ at }) => at));
  const values = findExtent(points.map(({ value }) => value));
  // A register is used for only a short part of the run, so its chart starts at its first use.
  const startTime = isCounter ? 0 : times.min;
  const toX = createScale(startTime, times.max, PLOT_LEFT, plotRight);
  const toY = createScale(values.min, values.max, PLOT_BOTTOM, PLOT_TOP);
  const toStepPath = (line: readonly Point[]): string => {
    const segments = line.map(({ at, value }, index) =>
      index === 0 ? `M${toX(at)} ${toY(value)}` : `H${toX(at)}V${toY(value)}`,
    );
    return `${segments.join("")}H${plotRight}`;
  };

  const readsByNode = groupReadsByNode(series);
  const wrongReads = reads.filter(({ isWrong }) => isWrong);
  const labels = createLabels(series, readsByNode);
  const preferredYs = labels.map(({ value }) => toY(value) + 4);
  const labelYs = separateLabels(preferredYs, LABEL_LINE_HEIGHT);
  const gridLines = computeTimeTicks({ from: startTime, to: times.max }, plotRight / GRID_SPACING);
  return (
    <section ref={section}>
      <h2>{isCounter ? "Counter value" : `Key ${key}`} over time</h2>
      <p class="legend">
        Grey: {isCounter ? "the sum of acknowledged adds" : "the last acknowledged write"}. Blue: the value
        that each node returned.
        {wrongReads.length > 0 && " Red: the reply shown above."}
      </p>
      <svg
        class="value-chart"
        width={width}
        height={Math.max(PLOT_BOTTOM, ...labelYs) + 8}
        aria-hidden="true"
      >
        {gridLines.map(({ at, label }) => (
          <g key={at}>
            <path stroke="var(--hairline)" d={`M${toX(at)} ${PLOT_TOP - 8}V${PLOT_BOTTOM}`} />
            <text text-anchor="middle" x={toX(at)} y={12}>{`${label} s`}</text>
          </g>
        ))}
        <path stroke="var(--life)" stroke-width={5} d={toStepPath(writes)} />
        {[...readsByNode].map(([node, nodeReads]) => (
          <path key={node} stroke="var(--good)" stroke-width={1.5} d={toStepPath(nodeReads)} />
        ))}
        {wrongReads.map(({ at, value }, index) => (
          <circle key={index} fill="var(--bad)" cx={toX(at)} cy={toY(value)} r={4.5} />
        ))}
        {labels.map(({ name, value, color }, index) => (
          <text key={name} style={{ fill: color }} x={plotRight + 12} y={labelYs[index]}>
            {name}: {value}
          </text>
        ))}
      </svg>
    </section>
  );
}

/** The nodes are in numeric order. */
function groupReadsByNode({ reads }: ValueSeries): ReadonlyMap<string, readonly Point[]> {
  const nodes = [...new Set(reads.map(({ node }) => node))];
  nodes.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return new Map(nodes.map((node) => [node, reads.filter((read) => read.node === node)]));
}

/** Labels the end of each line, from the top down. Nodes whose last reads are equal share a label. */
function createLabels(series: ValueSeries, readsByNode: ReadonlyMap<string, readonly Point[]>): Label[] {
  const nodesByLastValue = new Map<number, string[]>();
  for (const [node, reads] of readsByNode) {
    const value = getLastValue(reads);
    nodesByLastValue.getOrInsertComputed(value, () => []).push(node);
  }
  const writesName = series.key === null ? "sum of adds" : "last write";
  const labels = [{ name: writesName, value: getLastValue(series.writes), color: "var(--soft)" }];
  for (const [value, nodes] of nodesByLastValue) {
    const name = nodes.length > MAX_NAMED_NODES ? `${nodes.length} nodes` : nodes.join(", ");
    const isWrong = series.reads.some((read) => read.isWrong && read.value === value);
    labels.push({ name, value, color: isWrong ? "var(--bad)" : "var(--good)" });
  }
  return labels.sort((a, b) => b.value - a.value);
}

function getLastValue(points: readonly Point[]): number {
  return points.at(-1)?.value ?? 0;
}

/** Returns a linear map from the domain to the range. */
function createScale(domainStart: number, domainEnd: number, rangeStart: number, rangeEnd: number) {
  const domainLength = domainEnd - domainStart || 1;
  return (value: number): number =>
    rangeStart + ((value - domainStart) / domainLength) * (rangeEnd - rangeStart);
}

/** `Math.min(...numbers)` would exceed the limit on arguments for a long uploaded run. */
function findExtent(numbers: readonly number[]): { readonly min: number; readonly max: number } {
  return { min: numbers.reduce((a, b) => Math.min(a, b)), max: numbers.reduce((a, b) => Math.max(a, b)) };
}
