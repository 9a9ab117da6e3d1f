/** A filter, a table of the events that match it, and the details of the selected one. */

import type { Nanoseconds } from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { pluralize } from "../../format.ts";
import type { Span } from "../timeline/span.ts";
import type { Searchable } from "./filter.ts";
import { useMatches } from "./use-matches.ts";
import { type Column, VirtualTable } from "./virtual-table.tsx";

/** Connects a table to the timeline, in both directions. */
export interface TimelineLink {
  /** The time span that the user has zoomed into. The table scrolls to it. */
  readonly window: Span | null;
  /** Null if the page has no timeline. */
  readonly onShowTime: ((at: Nanoseconds) => void) | null;
}

/** `at` is optional because Maelstrom does not timestamp log lines. */
interface Event {
  readonly at?: Nanoseconds;
}

interface Props<Row> extends TimelineLink {
  /** The noun for one row, such as "message". */
  readonly noun: string;
  /** In order of time. */
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly toSearchable: (row: Row) => Searchable;
  /** Translates the user's input into filter syntax. */
  readonly expandQuery?: (query: string) => string;
  readonly exampleQuery: string;
  /** The table selects this row whenever it changes, or the first row if there is none. */
  readonly followedRow?: Row | undefined;
  readonly renderDetails: (row: Row) => ComponentChildren;
}

export function EventBrowser<Row extends Event>(props: Props<Row>): JSX.Element {
  const { noun, columns, window, followedRow, onShowTime } = props;
  const [query, setQuery] = useState("");
  const { rows, isComplete } = useMatches(
    props.rows,
    props.expandQuery?.(query) ?? query,
    props.toSearchable,
  );
  // Store the row rather than its index, so that it stays selected when the filter is cleared.
  const [chosenRow, setChosenRow] = useState<Row | undefined>(undefined);
  const selectedIndex = chosenRow === undefined ? 0 : Math.max(rows.indexOf(chosenRow), 0);
  const selectedRow = rows[selectedIndex];

  useEffect(() => setChosenRow(followedRow), [followedRow]);

  useEffect(() => {
    if (window === null) return;
    const isInWindow = ({ at }: Row): boolean => at !== undefined && at >= window.from && at <= window.to;
    if (selectedRow !== undefined && isInWindow(selectedRow)) return;
    setChosenRow(rows.find(isInWindow) ?? chosenRow);
  }, [window]);

  const showInTimeline = ({ at }: Row): void => {
    if (at !== undefined) onShowTime?.(at);
  };
  return (
    <>
      <div class="tools">
        <label class="filter">
          Filter {noun}s
          <input
            type="search"
            value={query}
            placeholder={props.exampleQuery}
            spellcheck={false}
            onInput={(event) => setQuery(event.currentTarget.value)}
          />
        </label>
        <span role="status" aria-busy={!isComplete}>
          {rows !== props.rows && `${rows.length}${isComplete ? "" : "…"} of `}
          {pluralize(props.rows.length, noun)}
        </span>
        {onShowTime !== null && selectedRow?.at !== undefined && (
          <span class="keys">double-click or Enter: show in the timeline</span>
        )}
      </div>
      {isComplete && rows.length === 0 && (
        <p class="lead">Nothing matches. Filter by words, or as in this example: {props.exampleQuery}</p>
      )}
      <div class="events">
        {selectedRow !== undefined && (
          <>
            <VirtualTable
              label={`${noun}s`}
              columns={columns}
              rows={rows}
              selectedIndex={selectedIndex}
              onSelect={(index) => setChosenRow(rows[index])}
              onOpen={showInTimeline}
            />
            {props.renderDetails(selectedRow)}
          </>
        )}
      </div>
    </>
  );
}
