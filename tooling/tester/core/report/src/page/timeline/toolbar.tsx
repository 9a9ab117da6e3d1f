/** The line above the timeline: the value to follow, the counts of visible items, and the legend. */

import type { JSX } from "preact";
import { pluralize } from "../../format.ts";
import type { FollowedValue } from "../follow.ts";
import { overlaps, type Span } from "./span.ts";
import { findMessagesIn, type Tracks } from "./tracks.ts";

interface Props {
  readonly tracks: Tracks;
  readonly span: Span;
  /** See `PageData`. */
  readonly uncountedOperations: readonly number[];
  readonly hasPartitions: boolean;
  readonly followed: FollowedValue | null;
  readonly query: string;
  readonly placeholder: string;
  readonly onQueryChange: (query: string) => void;
}

export function Toolbar(props: Props): JSX.Element {
  const { tracks, span, hasPartitions, followed, query, placeholder, onQueryChange } = props;
  const messageCount = findMessagesIn(tracks, span).length;
  const operations = tracks.operations.filter((operation) => overlaps(operation, span));
  const uncounted = new Set(props.uncountedOperations);
  const finalCount = operations.filter(({ index }) => uncounted.has(index)).length;
  return (
    <div class="tools">
      <label>
        Follow
        <input
          value={query}
          placeholder={placeholder}
          onInput={(event) => onQueryChange(event.currentTarget.value)}
        />
      </label>
      <span>
        In view: {pluralize(messageCount, "message")} between servers,{" "}
        {pluralize(operations.length - finalCount, "operation")}
        {finalCount > 0 && `, and ${pluralize(finalCount, "request")} of the final phase`}
        {followed !== null &&
          tracks.messages.length > 0 &&
          `. In total, ${pluralize(followed.messageIds.size, "message")} contained ${followed.query}`}
      </span>
      <span class="keys">
        {followed !== null && followed.receivedAt.size > 0 && <span>blue: has {followed.query}</span>}
        {tracks.messages.some(({ isLost }) => isLost) && <span>red: lost</span>}
        {tracks.operations.some(({ isOk }) => !isOk) && <span>red rings: failed or timed out</span>}
        {hasPartitions && <span>hatched: cut off from some nodes</span>}
        <span>drag to zoom, Shift-drag to pan, double-click to reset</span>
        <span>keys: + − ← → 0</span>
      </span>
    </div>
  );
}
