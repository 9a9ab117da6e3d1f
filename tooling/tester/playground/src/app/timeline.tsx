/** A histogram of messages over time, on which the partition can be drawn, moved and resized. */
import { Hatching, useWidth } from "@gossip-glomers/report/page";
import type { JSX } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import type { Interval } from "../workspace/partition.ts";
import { clamp, continueDrag, type Drag, type Edge, nudgeEdge, startDrag } from "./partition-editing.ts";
import type { Histogram } from "./traffic.ts";

interface Props {
  readonly durationSeconds: number;
  readonly histogram: Histogram | null;
  readonly partition: Interval | null;
  /** All partitions that the run had, such as the random ones of an official test, in nanoseconds. */
  readonly runPartitions: readonly Interval[];
  /** Null if the cluster has a single node, and so cannot be partitioned. */
  readonly onChange: ((partition: Interval) => void) | null;
}

// Lengths are in pixels.
const HEIGHT = 88;
const PLOT_TOP = 8;
const PLOT_BOTTOM = 64;
const PLOT_LEFT = 1;
const PLOT_RIGHT_MARGIN = 3;
const MIN_BAR_HEIGHT = 3;
const BAR_HEIGHT_RANGE = 40;
const BAR_GAP = 1.5;
const HANDLE = { width: 7, height: 20 };
/** The distance within which a pointer grabs an edge. A finger needs more than a mouse. */
const GRAB_DISTANCE = { mouse: 9, touch: 22 };

const EDGES: readonly Edge[] = ["from", "to"];

const NUDGE_SECONDS_BY_KEY: Readonly<Record<string, number>> = {
  ArrowRight: 0.1,
  ArrowUp: 0.1,
  ArrowLeft: -0.1,
  ArrowDown: -0.1,
  PageUp: 1,
  PageDown: -1,
};

interface Scale {
  readonly durationSeconds: number;
  readonly plotWidth: number;
}

function toX(seconds: number, { durationSeconds, plotWidth }: Scale): number {
  return PLOT_LEFT + (seconds / durationSeconds) * plotWidth;
}

export function Timeline(props: Props): JSX.Element {
  const [container, width] = useWidth();
  return (
    <div class="timeline" ref={container}>
      {width > 0 && <TimelineSvg {...props} width={width} />}
    </div>
  );
}

function TimelineSvg(props: Props & { readonly width: number }): JSX.Element {
  const { durationSeconds, histogram, partition, runPartitions, onChange, width } = props;
  const svg = useRef<SVGSVGElement>(null);
  const hatchingId = useId();
  const [drag, setDrag] = useState<Drag | null>(null);
  const scale = { durationSeconds, plotWidth: Math.max(width - PLOT_LEFT - PLOT_RIGHT_MARGIN, 1) };
  const secondsPerPixel = durationSeconds / scale.plotWidth;

  const getPointerTime = ({ clientX }: PointerEvent): number => {
    const left = svg.current?.getBoundingClientRect().left ?? 0;
    return clamp((clientX - left - PLOT_LEFT) * secondsPerPixel, 0, durationSeconds);
  };
  const onPointerDown = (event: PointerEvent): void => {
    if (onChange === null) return;
    svg.current?.setPointerCapture(event.pointerId);
    const grabDistance = event.pointerType === "mouse" ? GRAB_DISTANCE.mouse : GRAB_DISTANCE.touch;
    setDrag(startDrag(getPointerTime(event), partition, grabDistance * secondsPerPixel));
  };
  const onPointerMove = (event: PointerEvent): void => {
    const interval = drag === null ? null : continueDrag(drag, getPointerTime(event), durationSeconds);
    if (interval !== null) onChange?.(interval);
  };
  const renderCut = ({ from, to }: Interval, className: string): JSX.Element => (
    <rect
      class={className}
      fill={`url(#${hatchingId})`}
      x={toX(from, scale)}
      y={PLOT_TOP}
      width={Math.max(toX(Math.min(to, durationSeconds), scale) - toX(from, scale), 0)}
      height={PLOT_BOTTOM - PLOT_TOP}
    />
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    <svg
      ref={svg}
      width={width}
      height={HEIGHT}
      class={onChange === null ? "" : "can-cut"}
      role="group"
      aria-label="Messages over time"
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={() => setDrag(null)}
      onPointerCancel={() => setDrag(null)}
    >
      <Hatching id={hatchingId} />
      <rect class="hit-area" width={width} height={PLOT_BOTTOM} />
      {runPartitions.map(({ from, to }) => renderCut({ from: from / 1e9, to: to / 1e9 }, "cut of-run"))}
      {partition !== null && renderCut(partition, "cut")}
      {histogram !== null && <Bars histogram={histogram} scale={scale} />}
      <path class="axis" d={`M0 ${PLOT_BOTTOM + 0.5}H${width}`} />
      <AxisLabels scale={scale} />
      {partition !== null &&
        onChange !== null &&
        EDGES.map((edge) => (
          <EdgeHandle key={edge} edge={edge} partition={partition} scale={scale} onChange={onChange} />
        ))}
    </svg>
  );
}

function Bars({ histogram, scale }: { readonly histogram: Histogram; readonly scale: Scale }): JSX.Element {
  const { source, sent, lost } = histogram;
  const maxCount = Math.max(...sent, 1);
  const pitch = scale.plotWidth / sent.length;
  const width = Math.max(pitch - BAR_GAP, 1);
  const renderBar = (count: number, index: number): JSX.Element | null => {
    if (count === 0) return null;
    // The square root keeps a few messages visible beside a burst.
    const height = MIN_BAR_HEIGHT + Math.sqrt(count / maxCount) * BAR_HEIGHT_RANGE;
    const lostHeight = (height * (lost[index] ?? 0)) / count;
    const x = PLOT_LEFT + index * pitch;
    return (
      <g key={index}>
        <rect
          class={source === "nodes" ? "bar-sent" : "bar-requests"}
          x={x}
          y={PLOT_BOTTOM - height}
          width={width}
          height={Math.max(height - lostHeight, 0)}
        />
        <rect class="bar-lost" x={x} y={PLOT_BOTTOM - lostHeight} width={width} height={lostHeight} />
      </g>
    );
  };
  return <>{sent.map(renderBar)}</>;
}

function AxisLabels({ scale }: { readonly scale: Scale }): JSX.Element {
  const { durationSeconds } = scale;
  const y = PLOT_BOTTOM + 18;
  const interval = chooseTickInterval(durationSeconds);
  const ticks = Array.from(
    { length: Math.floor(durationSeconds / interval) },
    (_, index) => (index + 1) * interval,
  );
  return (
    <>
      <text class="first" x={toX(0, scale)} y={y}>
        0 s
      </text>
      {ticks.map((seconds) => (
        <text key={seconds} class={seconds === durationSeconds ? "last" : ""} x={toX(seconds, scale)} y={y}>
          {seconds}
        </text>
      ))}
    </>
  );
}

function chooseTickInterval(durationSeconds: number): number {
  // A link may contain any duration, so keep the number of ticks bounded.
  if (durationSeconds > 12) return 5 * Math.ceil(durationSeconds / 60);
  return durationSeconds > 6 ? 2 : 1;
}

interface EdgeHandleProps {
  readonly edge: Edge;
  readonly partition: Interval;
  readonly scale: Scale;
  readonly onChange: (partition: Interval) => void;
}

/** An edge of the partition, as a slider for the keyboard. The whole SVG handles the pointer. */
function EdgeHandle({ edge, partition, scale, onChange }: EdgeHandleProps): JSX.Element {
  const x = toX(partition[edge], scale);
  const onKeyDown = (event: KeyboardEvent): void => {
    const delta = NUDGE_SECONDS_BY_KEY[event.key];
    if (delta === undefined) return;
    event.preventDefault();
    onChange(nudgeEdge(partition, edge, delta, scale.durationSeconds));
  };
  return (
    <g
      class="edge"
      role="slider"
      tabindex={0}
      aria-label={edge === "from" ? "Partition start, in seconds" : "Partition end, in seconds"}
      aria-valuemin={0}
      aria-valuemax={scale.durationSeconds}
      aria-valuenow={partition[edge]}
      onKeyDown={onKeyDown}
    >
      <path d={`M${x} ${PLOT_TOP}V${PLOT_BOTTOM}`} />
      <rect
        x={x - HANDLE.width / 2}
        y={(PLOT_TOP + PLOT_BOTTOM - HANDLE.height) / 2}
        width={HANDLE.width}
        height={HANDLE.height}
        rx={HANDLE.width / 2}
      />
    </g>
  );
}
