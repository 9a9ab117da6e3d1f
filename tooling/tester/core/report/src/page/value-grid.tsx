/** A grid with a row per node and a column per value, which shows the pattern of missing values. */

import type { JSX } from "preact";
import { pluralize } from "../format.ts";
import { useWidth } from "./use-width.ts";
import { type Coverage, isMissingSomewhere, type ValueCoverage } from "./value-coverage.ts";

// All lengths are in CSS pixels.
const NARROW_BELOW = 500;
const LEFT_MARGIN = { narrow: 36, wide: 72 };
const RIGHT_MARGIN = 18;
const MAX_COLUMN_WIDTH = 22;
const MAX_NODES_IN_TALL_ROWS = 10;
const ROW_HEIGHT = { compact: 9, tall: 20 };
const CELL_GAP = 1;
/** Columns up to this width have no gap between them. */
const GAPLESS_COLUMN_WIDTH = 4;
const MIN_CELL_WIDTH = 0.5;
const MIN_SELECTION_WIDTH = 3;
const NODE_LABEL = { height: 13, gap: 12, baseline: 5 };
const VALUE_LABEL = { digitWidth: 8, gap: 3, baseline: 18, height: 26 };

interface GridLayout {
  readonly width: number;
  readonly left: number;
  readonly columnWidth: number;
  readonly cellWidth: number;
  readonly rowHeight: number;
}

function layOutGrid({ nodes, values }: Coverage, width: number): GridLayout {
  const left = width < NARROW_BELOW ? LEFT_MARGIN.narrow : LEFT_MARGIN.wide;
  const columnWidth = Math.min((width - left - RIGHT_MARGIN) / values.length, MAX_COLUMN_WIDTH);
  const gap = columnWidth > GAPLESS_COLUMN_WIDTH ? CELL_GAP : 0;
  const rowHeight = nodes.length > MAX_NODES_IN_TALL_ROWS ? ROW_HEIGHT.compact : ROW_HEIGHT.tall;
  return { width, left, columnWidth, cellWidth: Math.max(columnWidth - gap, MIN_CELL_WIDTH), rowHeight };
}

interface Props {
  readonly coverage: Coverage;
  readonly selectedValue: string | null;
  readonly onSelectValue: (value: string) => void;
}

export function ValueGrid({ coverage, selectedValue, onSelectValue }: Props): JSX.Element {
  const { nodes, values } = coverage;
  const hasBlankCells = values.some(
    ({ presentOn, missingOn }) => presentOn.length + missingOn.length < nodes.length,
  );
  const [ref, width] = useWidth();
  const layout = layOutGrid(coverage, width);
  const selectedIndex = values.findIndex(({ value }) => String(value) === selectedValue);
  const focusedIndex = Math.max(selectedIndex, 0);

  const select = (column: ValueCoverage | undefined): void => {
    // Only a value that is missing somewhere has a case to show.
    if (column !== undefined && isMissingSomewhere(column)) onSelectValue(String(column.value));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "ArrowLeft") select(values.slice(0, focusedIndex).findLast(isMissingSomewhere));
    else if (event.key === "ArrowRight") select(values.slice(focusedIndex + 1).find(isMissingSomewhere));
    else return;
    event.preventDefault();
  };
  return (
    <section ref={ref} id="values">
      <h2>Values by node</h2>
      <p class="lead">
        One column per value, in the order in which clients sent them. At the end of the run, at least one
        node lacks {values.filter(isMissingSomewhere).length} of {pluralize(values.length, "value")}. Click
        one to show it at the top of the page.
      </p>
      <p class="legend">
        <span class="origin">received from a client</span>
        <span class="present">received from another node</span>
        <span class="missing">missing</span>
        {hasBlankCells && <span class="blank">absent, but not required in the node’s last read</span>}
      </p>
      <div
        class="values"
        tabIndex={0}
        role="slider"
        aria-label="Selected value"
        aria-valuemin={0}
        aria-valuemax={values.length - 1}
        aria-valuenow={focusedIndex}
        aria-valuetext={describeColumn(values[focusedIndex])}
        onClick={({ clientX, currentTarget }) => {
          const x = clientX - currentTarget.getBoundingClientRect().left;
          select(values[Math.floor((x - layout.left) / layout.columnWidth)]);
        }}
        onKeyDown={onKeyDown}
      >
        <GridImage coverage={coverage} layout={layout} selectedIndex={selectedIndex} />
      </div>
    </section>
  );
}

function describeColumn(column: ValueCoverage | undefined): string {
  if (column === undefined) return "";
  const where = isMissingSomewhere(column) ? `missing on ${column.missingOn.join(", ")}` : "not missing";
  return `${column.value}, ${where}`;
}

interface ImageProps {
  readonly coverage: Coverage;
  readonly layout: GridLayout;
  /** -1 if no column is selected. */
  readonly selectedIndex: number;
}

function GridImage({ coverage: { nodes, values }, layout, selectedIndex }: ImageProps): JSX.Element {
  const { width, left, columnWidth, cellWidth, rowHeight } = layout;
  const height = rowHeight * nodes.length;
  // Where labels would overlap, only every n-th is shown.
  const maxDigits = Math.max(...values.map(({ value }) => String(value).length));
  const valueLabelStride = Math.ceil((maxDigits * VALUE_LABEL.digitWidth + VALUE_LABEL.gap) / columnWidth);
  const nodeLabelStride = Math.ceil(NODE_LABEL.height / rowHeight);

  /** There may be thousands of cells, so all cells of one colour form a single path. */
  const buildPath = (includes: (column: ValueCoverage, node: string) => boolean): string => {
    let path = "";
    for (const [index, column] of values.entries()) {
      for (const [row, node] of nodes.entries()) {
        if (!includes(column, node)) continue;
        path += `M${left + index * columnWidth} ${row * rowHeight}h${cellWidth}v${rowHeight - CELL_GAP}h${-cellWidth}z`;
      }
    }
    return path;
  };
  const present = buildPath(({ presentOn }, node) => presentOn.includes(node));
  const origins = buildPath(({ presentOn, origin }, node) => node === origin && presentOn.includes(node));
  const missing = buildPath(({ missingOn }, node) => missingOn.includes(node));

  return (
    <svg width={width} height={height + VALUE_LABEL.height} text-anchor="middle" aria-hidden="true">
      <path fill="var(--good)" opacity={0.2} d={present} />
      {/* A second layer makes the cell of the value's origin darker. */}
      <path fill="var(--good)" opacity={0.2} d={origins} />
      <path fill="var(--bad)" d={missing} />
      {nodes.map((node, row) => (
        <text
          key={node}
          class="name"
          x={left - NODE_LABEL.gap}
          y={(row + 0.5) * rowHeight + NODE_LABEL.baseline}
        >
          {row % nodeLabelStride === 0 && node}
        </text>
      ))}
      {values.map(({ value }, index) => (
        <text key={value} x={left + (index + 0.5) * columnWidth} y={height + VALUE_LABEL.baseline}>
          {index % valueLabelStride === 0 && value}
        </text>
      ))}
      {selectedIndex >= 0 && (
        <rect
          fill="none"
          stroke="var(--ink)"
          stroke-width={2}
          x={left + selectedIndex * columnWidth}
          width={Math.max(cellWidth, MIN_SELECTION_WIDTH)}
          height={height - CELL_GAP}
        />
      )}
    </svg>
  );
}
