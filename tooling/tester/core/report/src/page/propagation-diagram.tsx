/** Shows how one value reached all nodes: one lane per node, with time running right, to scale. */
import { type Arrival, formatDuration, type Propagation } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_MS, type SendEvent } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { PageData, Partition } from "../page-data.ts";
import { computeTimeTicks } from "./format.ts";
import { clamp, crossPath, LOST_MESSAGE_REACH } from "./geometry.ts";
import { Hatching } from "./hatching.tsx";
import { timeToX } from "./timeline/layout.ts";
import { useWidth } from "./use-width.ts";

// All lengths are in CSS pixels.
const MARGIN = { top: 28, right: 8, bottom: 20, left: 96 };
const AXIS_BASELINE = 14;
const GRID_TOP = 22;
const TICK_SPACING = 200;
const MAX_TALL_LANES = 10;
const LANE_HEIGHT = { compact: 18, tall: 44 };
/** The fraction of a lane's height that is hatched during a partition. */
const HATCH_FRACTION = 0.6;
const LANE_LABEL = { nameOffset: 24, startOffset: 40, baseline: 5 };
/** The label "on all nodes after …" stays inside the diagram, and hides tick labels that are too close. */
const END_LABEL = { halfWidth: 82, clearance: 106 };
const HEAL_LABEL = { gap: 6, baseline: 14, lineOverhang: 18 };
const DROP_MARK = { slant: 5, size: 8, labelOffset: 14, labelBaseline: 4 };

/** The axis continues past the last arrival, so that the last node's lane shows the value too. */
const TAIL_FRACTION = 0.12;
const MIN_TAIL_NS = 0.1 * NS_PER_MS;

interface DiagramLayout {
  readonly lanes: readonly string[];
  readonly laneHeight: number;
  readonly isCompact: boolean;
  readonly width: number;
  readonly right: number;
  readonly bottom: number;
  /** The time at the right edge. */
  readonly end: Nanoseconds;
  readonly x: (at: Nanoseconds) => number;
  readonly y: (node: string) => number;
}

function layOutDiagram(
  { from, to, arrivals }: Propagation,
  nodes: readonly string[],
  width: number,
): DiagramLayout {
  const lanes = orderLanes(arrivals, nodes);
  const isCompact = lanes.length > MAX_TALL_LANES;
  const laneHeight = isCompact ? LANE_HEIGHT.compact : LANE_HEIGHT.tall;
  const right = width - MARGIN.right;
  const end = to + Math.max((to - from) * TAIL_FRACTION, MIN_TAIL_NS);
  return {
    lanes,
    laneHeight,
    isCompact,
    width,
    right,
    bottom: MARGIN.top + laneHeight * lanes.length,
    end,
    x: (at) => timeToX({ left: MARGIN.left, right }, { from, to: end }, clamp(at, from, end)),
    y: (node) => MARGIN.top + laneHeight * (lanes.indexOf(node) + 0.5),
  };
}

/**
 * Puts each node right below its sender, to keep arrows short. If the sender is the topmost of several lanes,
 * the node goes above it instead.
 */
function orderLanes(arrivals: readonly Arrival[], nodes: readonly string[]): readonly string[] {
  const reached: string[] = [];
  for (const { node, message } of arrivals) {
    const senderIndex = reached.indexOf(message.src);
    const goesAbove = senderIndex === 0 && reached.length > 1;
    reached.splice(goesAbove ? 0 : senderIndex + 1, 0, node);
  }
  // A sender may be a service. The first sender is a client, which gets no lane.
  const senders = arrivals.slice(1).map(({ message }) => message.src);
  return [...new Set([...reached, ...nodes, ...senders])];
}

interface Props {
  readonly propagation: Propagation;
  readonly data: PageData;
}

export function PropagationDiagram({ propagation, data }: Props): JSX.Element {
  const [ref, width] = useWidth();
  const layout = layOutDiagram(propagation, data.nodes, width);
  const { from, to, arrivals } = propagation;
  const { x, y } = layout;
  const origin = arrivals[0]?.node ?? "";
  const endLabelX = Math.min(x(to), width - END_LABEL.halfWidth);
  return (
    <div ref={ref}>
      <svg
        class="way"
        width={width}
        height={layout.bottom + MARGIN.bottom}
        text-anchor="middle"
        aria-hidden="true"
      >
        <TimeAxis propagation={propagation} layout={layout} maxLabelX={endLabelX - END_LABEL.clearance} />
        <Partitions propagation={propagation} layout={layout} partitions={data.partitions} />
        <Lanes layout={layout} />
        <Arrivals propagation={propagation} layout={layout} />
        <Drops propagation={propagation} layout={layout} />
        <circle cx={x(from)} cy={y(origin)} r={5.5} fill="var(--ink)" />
        <text text-anchor="end" x={MARGIN.left - LANE_LABEL.startOffset} y={y(origin) + LANE_LABEL.baseline}>
          starts at
        </text>
        <text class="completion" x={endLabelX} y={AXIS_BASELINE}>
          on all nodes after {formatDuration(to - from)}
        </text>
      </svg>
    </div>
  );
}

interface LayerProps {
  readonly propagation: Propagation;
  readonly layout: DiagramLayout;
}

/** Times are relative to the first arrival. */
function TimeAxis({ propagation: { from }, layout, maxLabelX }: LayerProps & { readonly maxLabelX: number }) {
  const ticks = computeTimeTicks({ from: 0, to: layout.end - from }, layout.width / TICK_SPACING);
  return (
    <>
      {ticks.map(({ at }) => {
        const x = layout.x(from + at);
        return (
          <g key={at}>
            <path stroke="var(--hairline)" d={`M${x} ${GRID_TOP}V${layout.bottom}`} />
            <text x={x} y={AXIS_BASELINE}>
              {at === 0 ? "0" : x < maxLabelX && formatDuration(at)}
            </text>
          </g>
        );
      })}
    </>
  );
}

function Partitions({
  propagation,
  layout,
  partitions,
}: LayerProps & { readonly partitions: readonly Partition[] }) {
  const hatchingId = useId();
  const { x, y } = layout;
  const bands = partitions.flatMap(({ from, to, cutOff }) =>
    cutOff.map((node) => `M${x(from)} ${y(node)}H${x(to)}`),
  );
  const healed = partitions.find(({ to }) => to > propagation.from && to < propagation.to);
  return (
    <>
      <Hatching id={hatchingId} />
      <path
        stroke={`url(#${hatchingId})`}
        stroke-width={layout.laneHeight * HATCH_FRACTION}
        d={bands.join("")}
      />
      {healed !== undefined && <HealMarker x={x(healed.to)} layout={layout} />}
    </>
  );
}

function HealMarker({
  x,
  layout: { width, bottom },
}: {
  readonly x: number;
  readonly layout: DiagramLayout;
}) {
  const labelOnRight = x < width / 2;
  return (
    <g>
      <path
        stroke="var(--soft)"
        stroke-dasharray="2 3"
        d={`M${x} ${GRID_TOP}V${bottom + HEAL_LABEL.lineOverhang}`}
      />
      <text
        text-anchor={labelOnRight ? "start" : "end"}
        x={labelOnRight ? x + HEAL_LABEL.gap : x - HEAL_LABEL.gap}
        y={bottom + HEAL_LABEL.baseline}
      >
        partition heals
      </text>
    </g>
  );
}

function Lanes({ layout: { lanes, isCompact, right, y } }: Pick<LayerProps, "layout">) {
  return (
    <>
      {lanes.map((node) => (
        <g key={node}>
          <text
            class={isCompact ? "name compact" : "name"}
            x={MARGIN.left - LANE_LABEL.nameOffset}
            y={y(node) + LANE_LABEL.baseline}
          >
            {node}
          </text>
          <path stroke="var(--life)" d={`M${MARGIN.left} ${y(node)}H${right}`} />
        </g>
      ))}
    </>
  );
}

/** Draws the message that first brought the value to each node, and thickens the node's lane from then on. */
function Arrivals({ propagation: { to, arrivals }, layout: { x, y, right, bottom, isCompact } }: LayerProps) {
  const arrowHeadId = useId();
  const client = arrivals[0]?.message.src;
  return (
    <>
      <marker id={arrowHeadId} orient="auto" refX="6" refY="2.5" markerWidth="6" markerHeight="5">
        <path fill="var(--good)" stroke="none" d="M0 0L6 2.5L0 5z" />
      </marker>
      <g stroke="var(--good)" stroke-width={1.5}>
        <path stroke-dasharray="2 3" d={`M${x(to)} ${GRID_TOP}V${bottom}`} />
        {arrivals.map(({ node, at, message }) => (
          <g key={node}>
            <path stroke-width={isCompact ? 3 : 5} d={`M${x(at)} ${y(node)}H${right}`} />
            {message.src !== client && (
              <path
                marker-end={`url(#${arrowHeadId})`}
                d={`M${x(message.at)} ${y(message.src)}L${x(at)} ${y(node)}`}
              />
            )}
          </g>
        ))}
      </g>
    </>
  );
}

function Drops({ propagation: { dropped }, layout: { x, y, laneHeight, isCompact } }: LayerProps) {
  const endY = ({ src, dest }: SendEvent): number =>
    y(src) + laneHeight * LOST_MESSAGE_REACH * Math.sign(y(dest) - y(src));
  const [first] = dropped;
  return (
    <>
      <g stroke="var(--bad)" stroke-width={1.5}>
        {dropped.map((message) => {
          const startX = x(message.at);
          const line = `M${startX} ${y(message.src)}L${startX + DROP_MARK.slant} ${endY(message)}`;
          return <path key={message.id} d={line + crossPath(DROP_MARK.size)} />;
        })}
      </g>
      {first !== undefined && !isCompact && (
        <text
          class="dropped"
          text-anchor="start"
          x={x(first.at) + DROP_MARK.labelOffset}
          y={endY(first) + DROP_MARK.labelBaseline}
        >
          lost
        </text>
      )}
    </>
  );
}
