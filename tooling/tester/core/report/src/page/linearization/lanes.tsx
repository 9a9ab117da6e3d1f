/** Draws the clients' lanes: a bar for each operation's interval, and a dot where it takes effect. */
import type { OperationRow } from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import type { Bar, Lanes } from "./layout.ts";

const MAX_BAR_WIDTH_PX = 12;
const MAX_MARK_RADIUS_PX = 4;

interface Props {
  readonly lanes: Lanes;
  readonly height: number;
  readonly active: OperationRow | null;
}

export function LaneDrawing({ lanes, height, active }: Props): JSX.Element {
  const { processes, laneWidth, bars } = lanes;
  const barWidth = Math.min(laneWidth - 2, MAX_BAR_WIDTH_PX);
  return (
    <svg width={processes.length * laneWidth} height={height} aria-hidden="true">
      {processes.map((process, lane) => (
        <path key={process} class="lane" d={`M${(lane + 0.5) * laneWidth} 0v${height}`} />
      ))}
      {bars.map((bar) => (
        <OperationBar key={bar.row.invocation} bar={bar} width={barWidth} isActive={bar.row === active} />
      ))}
    </svg>
  );
}

interface BarProps {
  readonly bar: Bar;
  readonly width: number;
  readonly isActive: boolean;
}

function OperationBar({ bar: { row, x, top, point, bottom }, width, isActive }: BarProps): JSX.Element {
  const radius = Math.min(width / 2 + 1, MAX_MARK_RADIUS_PX);
  const size = 2 * radius;
  const cross = `M${x - radius} ${point - radius}l${size} ${size}m0 ${-size}l${-size} ${size}`;
  return (
    <g class={`${row.kind}${row.isWitness ? " witness" : ""}${isActive ? " active" : ""}`}>
      {row.completion === null ? (
        <path class="open-ended" d={`M${x} ${top}V${point}`} />
      ) : (
        <rect x={x - width / 2} y={top} width={width} height={bottom - top} rx={2} />
      )}
      {row.kind === "blocked" ? (
        <path class="cross" d={cross} />
      ) : (
        <circle cx={x} cy={point} r={radius - 1} />
      )}
    </g>
  );
}
