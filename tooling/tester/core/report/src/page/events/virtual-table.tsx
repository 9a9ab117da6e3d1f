/**
 * A table of any length that renders only its visible rows. It is one tab stop: keys move the selection.
 *
 * The table sticks to the top of a scrolling box, and a spacer below it provides the distance to scroll.
 */
import type { ComponentChildren, JSX } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { clamp } from "../geometry.ts";

const VISIBLE_ROWS = 14;
const ROW_HEIGHT_PX = 24;
/** Browsers limit element height. A table that would exceed this scrolls fewer pixels per row. */
const MAX_SCROLL_PX = 8_000_000;

export interface Column<Row> {
  /** Also the class of the column's cells. */
  readonly name: string;
  readonly render: (row: Row) => ComponentChildren;
}

interface Props<Row> {
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly selectedIndex: number;
  readonly onSelect: (index: number) => void;
  /** Called on Enter and on a double click. */
  readonly onOpen: (row: Row) => void;
}

export function VirtualTable<Row>(props: Props<Row>): JSX.Element {
  const { label, columns, rows, selectedIndex, onSelect, onOpen } = props;
  const id = useId();
  const scroller = useRef<HTMLDivElement>(null);
  const [scrolledIndex, setScrolledIndex] = useState(0);
  const hiddenCount = Math.max(rows.length - VISIBLE_ROWS, 0);
  const pixelsPerRow = Math.min(ROW_HEIGHT_PX, MAX_SCROLL_PX / hiddenCount);
  const firstIndex = Math.min(scrolledIndex, hiddenCount);
  const isSelectionVisible = selectedIndex >= firstIndex && selectedIndex < firstIndex + VISIBLE_ROWS;

  useLayoutEffect(() => {
    if (isSelectionVisible) return;
    const isNextRow = selectedIndex === firstIndex + VISIBLE_ROWS;
    const index = Math.min(isNextRow ? firstIndex + 1 : selectedIndex, hiddenCount);
    scroller.current?.scrollTo({ top: index * pixelsPerRow });
    setScrolledIndex(index);
  }, [selectedIndex, rows[selectedIndex]]);

  const onKeyDown = (event: KeyboardEvent): void => {
    const selectedRow = rows[selectedIndex];
    const index = findIndexAfterKey(event.key, selectedIndex, rows.length);
    if (index !== null) onSelect(clamp(index, 0, rows.length - 1));
    else if (event.key === "Enter" && selectedRow !== undefined) onOpen(selectedRow);
    else return;
    event.preventDefault();
  };
  const visibleRows = rows.slice(firstIndex, firstIndex + VISIBLE_ROWS);
  const heightPx = (visibleRows.length + 1) * ROW_HEIGHT_PX;
  return (
    <div
      class="scroller"
      ref={scroller}
      tabIndex={-1}
      style={`height:${heightPx}px;--row-height:${ROW_HEIGHT_PX}px`}
      onScroll={(event) => setScrolledIndex(Math.round(event.currentTarget.scrollTop / pixelsPerRow))}
    >
      <table
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: ARIA's pattern for a data grid
        role="grid"
        tabIndex={0}
        aria-label={label}
        aria-rowcount={rows.length + 1}
        aria-activedescendant={isSelectionVisible ? `${id}-${selectedIndex}` : undefined}
        onKeyDown={onKeyDown}
      >
        <thead>
          <tr aria-rowindex={1}>
            {columns.map(({ name }) => (
              <th key={name} class={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((row, offset) => {
            const index = firstIndex + offset;
            return (
              <tr
                key={index}
                id={`${id}-${index}`}
                aria-rowindex={index + 2}
                aria-selected={index === selectedIndex}
                onClick={() => onSelect(index)}
                onDblClick={() => onOpen(row)}
              >
                {columns.map(({ name, render }) => (
                  <td key={name} class={name}>
                    {render(row)}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      <div style={`height:${hiddenCount * pixelsPerRow}px`} />
    </div>
  );
}

function findIndexAfterKey(key: string, index: number, rowCount: number): number | null {
  switch (key) {
    case "ArrowUp":
      return index - 1;
    case "ArrowDown":
      return index + 1;
    case "PageUp":
      return index - VISIBLE_ROWS;
    case "PageDown":
      return index + VISIBLE_ROWS;
    case "Home":
      return 0;
    case "End":
      return rowCount - 1;
    default:
      return null;
  }
}
