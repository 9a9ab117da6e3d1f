/**
 * The SVG layer of a sequence diagram: lifelines, partitions, and a mark for each step.
 *
 * No meaning depends on colour alone: marks also differ in shape or weight. Lengths are in CSS pixels.
 */
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { Kill } from "../../page-data.ts";
import { computeArrowHead, createSegment, crossPath } from "../geometry.ts";
import { Hatching } from "../hatching.tsx";
import { type Column, WALL_WIDTH } from "./columns.ts";
import {
  type DiagramLayout,
  findArrivalY,
  findDropX,
  findHoldingRanges,
  LIFELINE_TOP,
  type Row,
} from "./layout.ts";

const HEADING_BASELINE = 16;
/** Rows extend beyond the diagram on both sides, as `.story li` does in the style sheet. */
const ROW_OVERHANG = 10;
/**
 * A pause is a background-coloured line across all lifelines. On wide screens, it starts after the time
 * labels.
 */
const PAUSE_LINE = { wideStartX: 70, overhang: 30, labelBaseline: 4 };
const CROSSBAR_WIDTH = 16;
const SILENCE_MARK = { above: 12, height: 25 };
const OPERATION_RADIUS = { request: 5.5, reply: 6, halo: 8.5 };
/** A message starts this far above the centre of its row, so that its arrow points down in time. */
const MESSAGE_SLOPE = 8;
/** An arrow stops at the edge of the receiver's highlighted lifeline. */
const ARROW_GAP = 2.5;
const ARROW_HEAD = { length: 10, halfWidth: 4 };
const MESSAGE_STYLE = {
  normal: { strokeWidth: 1.8, crossSize: 11 },
  rootCause: { strokeWidth: 3, crossSize: 13 },
};

interface Props {
  readonly layout: DiagramLayout;
  readonly kills: readonly Kill[];
  readonly activeRow: Row | undefined;
}

export function Lifelines({ layout, kills, activeRow }: Props): JSX.Element {
  const { rows, columns, width, height } = layout;
  return (
    <svg width={width} height={height} aria-hidden="true">
      {activeRow !== undefined && (
        <rect
          fill="var(--row)"
          x={-ROW_OVERHANG}
          y={activeRow.top}
          width={width + 2 * ROW_OVERHANG}
          height={activeRow.bottom - activeRow.top}
          rx={3}
        />
      )}
      <Walls layout={layout} />
      {columns.map((column) => (
        <Lifeline key={column.name} column={column} layout={layout} kills={kills} />
      ))}
      <Pauses layout={layout} />
      {rows.map((row, index) => (
        <StepMark key={index} row={row} layout={layout} />
      ))}
    </svg>
  );
}

function Walls({ layout: { wallXs, wallRange } }: Pick<Props, "layout">) {
  const hatchingId = useId();
  return (
    <>
      <Hatching id={hatchingId} />
      {wallXs.map((x) => (
        <g key={x}>
          <text text-anchor="middle" x={x} y={HEADING_BASELINE}>
            partition
          </text>
          <path
            fill={`url(#${hatchingId})`}
            d={`M${x - WALL_WIDTH / 2} ${wallRange.top}h${WALL_WIDTH}V${wallRange.bottom}h${-WALL_WIDTH}z`}
          />
        </g>
      ))}
    </>
  );
}

function Lifeline({
  column: { name, x },
  layout,
  kills,
}: Pick<Props, "layout" | "kills"> & { readonly column: Column }) {
  return (
    <g>
      <text class="name" x={x} y={HEADING_BASELINE}>
        {name}
      </text>
      <path stroke="var(--life)" stroke-width={1.5} d={`M${x} ${LIFELINE_TOP}V${layout.height}`} />
      {findHoldingRanges(name, layout, kills).map(({ top, bottom }) => (
        <g key={top}>
          <path stroke="var(--good)" stroke-width={5} d={`M${x} ${top}V${bottom}`} />
          {bottom < layout.height && <Crossbar x={x} y={bottom} colour="var(--bad)" />}
        </g>
      ))}
    </g>
  );
}

function Crossbar({ x, y, colour }: { readonly x: number; readonly y: number; readonly colour: string }) {
  return <path stroke={colour} stroke-width={2.5} d={`M${x - CROSSBAR_WIDTH / 2} ${y}h${CROSSBAR_WIDTH}`} />;
}

function Pauses({ layout: { pauses, columns, width, isNarrow } }: Pick<Props, "layout">) {
  const startX = isNarrow ? 0 : PAUSE_LINE.wideStartX;
  const endX = isNarrow ? width : (columns.at(-1)?.x ?? 0) + PAUSE_LINE.overhang;
  return (
    <>
      {pauses.map(({ y, label }) => (
        <g key={y}>
          <path stroke="var(--paper)" stroke-width={8} d={`M${startX} ${y}H${endX}`} />
          <text class="pause" x={0} y={y + PAUSE_LINE.labelBaseline}>
            {label}
          </text>
        </g>
      ))}
    </>
  );
}

interface MarkProps {
  readonly row: Row;
  readonly layout: DiagramLayout;
}

function StepMark({ row, layout }: MarkProps): JSX.Element | null {
  const { y, step } = row;
  const x = findColumnX(layout, step.node);
  if (x === undefined) return null;
  switch (step.role) {
    case "cut":
    case "healed":
      // No mark is needed, because the partition wall shows these steps.
      return null;
    case "killed":
      return <Crossbar x={x} y={y} colour="var(--bad)" />;
    case "restarted":
      return <Crossbar x={x} y={y} colour="var(--ink)" />;
    case "silence":
      return (
        <path
          stroke="var(--bad)"
          stroke-width={3}
          stroke-dasharray="3 4"
          d={`M${x} ${y - SILENCE_MARK.above}v${SILENCE_MARK.height}`}
        />
      );
    case "request":
    case "answer":
      return <OperationMark row={row} x={x} />;
    case "told":
    case "lost":
      return <MessageArrow row={row} layout={layout} fromX={x} />;
  }
}

function findColumnX({ columns }: DiagramLayout, name: string | undefined): number | undefined {
  return columns.find((column) => column.name === name)?.x;
}

/** A request is a dot. A reply is a ring, which is filled if the reply is at fault. */
function OperationMark({ row: { step, y }, x }: { readonly row: Row; readonly x: number }) {
  const isAtFault = step.isWrong === true || step.isRootCause === true;
  const colour = isAtFault ? "var(--bad)" : "var(--ink)";
  return (
    <>
      <circle fill="var(--paper)" cx={x} cy={y} r={OPERATION_RADIUS.halo} />
      {step.role === "request" ? (
        <circle fill={colour} stroke={colour} cx={x} cy={y} r={OPERATION_RADIUS.request} />
      ) : (
        <circle
          fill={isAtFault ? colour : "var(--paper)"}
          stroke={colour}
          stroke-width={2}
          cx={x}
          cy={y}
          r={OPERATION_RADIUS.reply}
        />
      )}
    </>
  );
}

function MessageArrow({ row, layout, fromX }: MarkProps & { readonly fromX: number }): JSX.Element | null {
  const { role, to, isRootCause = false } = row.step;
  const toX = findColumnX(layout, to);
  if (toX === undefined || toX === fromX) return null;
  const colour = role === "lost" || isRootCause ? "var(--bad)" : "var(--good)";
  const { strokeWidth, crossSize } = isRootCause ? MESSAGE_STYLE.rootCause : MESSAGE_STYLE.normal;
  const stroke = { fill: "none", stroke: colour, "stroke-width": strokeWidth };
  const fromY = row.y - MESSAGE_SLOPE;
  if (role === "lost") {
    const dropX = findDropX(layout, fromX, toX);
    return <path {...stroke} d={`M${fromX} ${fromY}L${dropX} ${row.y}${crossPath(crossSize)}`} />;
  }
  const tipX = toX - ARROW_GAP * Math.sign(toX - fromX);
  const tipY = findArrivalY(layout.rows, row);
  const { base, corners } = computeArrowHead(createSegment(fromX, fromY, tipX, tipY), ARROW_HEAD);
  return (
    <>
      <path {...stroke} d={`M${fromX} ${fromY}L${base.x} ${base.y}`} />
      <path fill={colour} d={`M${tipX} ${tipY}${corners.map(({ x, y }) => `L${x} ${y}`).join("")}z`} />
    </>
  );
}
