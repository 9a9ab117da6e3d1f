/** The timeline: all messages and operations of a run, with zooming and tooltips. */

import type { ValueRoutes } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import type { JSX, RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Partition } from "../../page-data.ts";
import { MessageDetails, OperationDetails } from "../details.tsx";
import { type FollowedValue, suggestQuery } from "../follow.ts";
import { labelOperation } from "../format.ts";
import type { Point } from "../geometry.ts";
import { useWidth } from "../use-width.ts";
import { drawTimeline } from "./draw.ts";
import {
  type Drag,
  findSelectedRange,
  spanAfterDrag,
  spanAfterKey,
  spanAfterWheel,
  spanWhilePanning,
  startDrag,
} from "./gestures.ts";
import { type Hit, hitTest } from "./hit-test.ts";
import { type Layout, layOutTimeline } from "./layout.ts";
import type { Span } from "./span.ts";
import { useTheme } from "./theme.ts";
import { foldIdleTime } from "./time-scale.ts";
import type { Tracks } from "./tracks.ts";

interface Props {
  readonly run: Run;
  readonly routes: ValueRoutes | null;
  readonly tracks: Tracks;
  readonly partitions: readonly Partition[];
  readonly span: Span;
  readonly followed: FollowedValue | null;
  readonly onSpanChange: (span: Span) => void;
  readonly onQueryChange: (query: string) => void;
}

interface TooltipState {
  readonly hit: Hit;
  readonly pointer: Point;
  /** After a click, the tooltip stays when the pointer moves on. */
  readonly isPinned: boolean;
}

export function Timeline(props: Props): JSX.Element {
  const { run, routes, tracks, onSpanChange, onQueryChange } = props;
  const span = useMemo(() => foldIdleTime(props.span, tracks.moments), [props.span, tracks]);
  const [containerRef, width] = useWidth();
  const layout = useMemo(() => layOutTimeline(tracks.lanes.length, width), [tracks, width]);
  const canvasRef = useCanvas({ ...props, span }, layout);
  const [drag, setDrag] = useState<Drag | null>(null);
  const [tooltip, setTooltip] = useState<TooltipState | null>(null);
  const viewport = { layout, span, bounds: tracks.extent };

  const changeSpan = (next: Span): void => {
    setTooltip(null);
    onSpanChange(next);
  };
  const showTooltip = ({ offsetX, offsetY }: PointerEvent, isPinned: boolean): Hit | null => {
    const pointer = { x: offsetX, y: offsetY };
    const hit = hitTest(tracks, span, layout, pointer);
    setTooltip(hit === null ? null : { hit, pointer, isPinned });
    return hit;
  };
  const pinAndFollow = (event: PointerEvent): void => {
    const hit = showTooltip(event, true);
    const message = hit?.kind === "message" ? run.messages.get(hit.id) : undefined;
    const query = message === undefined ? null : suggestQuery(message, routes);
    if (query !== null) onQueryChange(query);
  };

  const onPointerDown = (event: PointerEvent): void => {
    setDrag(startDrag(event, span));
    canvasRef.current?.setPointerCapture(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (drag?.kind === "pan") changeSpan(spanWhilePanning(drag, event.offsetX, viewport));
    else if (drag !== null) setDrag({ ...drag, currentX: event.offsetX });
    else if (tooltip?.isPinned !== true) showTooltip(event, false);
  };
  const onPointerUp = (event: PointerEvent): void => {
    setDrag(null);
    if (drag === null || drag.kind === "pan") return;
    const next = spanAfterDrag(drag, event.offsetX, viewport);
    if (next === null) pinAndFollow(event);
    else changeSpan(next);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = spanAfterKey(event.key, viewport);
    if (next !== null) changeSpan(next);
    else if (event.key !== "Escape") return;
    else if (tooltip !== null) setTooltip(null);
    else onQueryChange("");
    event.preventDefault();
  };
  useZoomWheel(canvasRef, (event) => changeSpan(spanAfterWheel(event, viewport)));

  const selectedRange = drag === null ? null : findSelectedRange(drag);
  return (
    <div
      ref={containerRef}
      class="timeline"
      role="application"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the timeline handles keys
      tabIndex={0}
      aria-label="All messages and operations over time. Keys: + and - zoom, arrows move, 0 shows all."
      onKeyDown={onKeyDown}
    >
      <canvas
        ref={canvasRef}
        style={`width:${width}px;height:${layout.height}px`}
        onPointerDown={onPointerDown}
        onPointerMove={onPointerMove}
        onPointerUp={onPointerUp}
        onPointerLeave={() => tooltip?.isPinned !== true && setTooltip(null)}
        onDblClick={() => changeSpan(tracks.extent)}
      />
      {selectedRange !== null && (
        <div
          class="selection"
          style={`left:${selectedRange.left}px;width:${selectedRange.right - selectedRange.left}px`}
        />
      )}
      {tooltip !== null && <Tooltip tooltip={tooltip} run={run} containerWidth={width} />}
    </div>
  );
}

type CanvasRef = RefObject<HTMLCanvasElement | null>;

/** Returns a ref to attach to a canvas. Redraws the canvas on changes, at most once per frame. */
function useCanvas({ run, tracks, partitions, span, followed }: Props, layout: Layout): CanvasRef {
  const ref = useRef<HTMLCanvasElement>(null);
  const theme = useTheme();
  // An error boundary does not see what an animation frame throws, so throw it again while rendering.
  const [failure, setFailure] = useState<unknown>(null);
  if (failure !== null) throw failure;
  useEffect(() => {
    const canvas = ref.current;
    if (canvas === null || layout.width === 0) return;
    const label = (index: number): string => labelOperation(run, index);
    const frame = requestAnimationFrame(() => {
      try {
        drawTimeline(canvas, { tracks, partitions, span, followed, theme, layout, labelOperation: label });
      } catch (error) {
        setFailure(error);
      }
    });
    return () => cancelAnimationFrame(frame);
  }, [run, tracks, partitions, span, followed, theme, layout]);
  return ref;
}

/** Handles the wheel while Ctrl or Cmd is held. The listener is not passive, so it can prevent scrolling. */
function useZoomWheel(ref: CanvasRef, onZoom: (event: WheelEvent) => void): void {
  useEffect(() => {
    const canvas = ref.current;
    const onWheel = (event: WheelEvent): void => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      onZoom(event);
    };
    canvas?.addEventListener("wheel", onWheel, { passive: false });
    return () => canvas?.removeEventListener("wheel", onWheel);
  });
}

const TOOLTIP_OFFSET_PX = { x: 8, y: 16 };

interface TooltipProps {
  readonly tooltip: TooltipState;
  readonly run: Run;
  readonly containerWidth: number;
}

function Tooltip({ tooltip: { hit, pointer }, run, containerWidth }: TooltipProps): JSX.Element {
  // The tooltip opens towards the side with more room.
  const side = pointer.x > containerWidth / 2 ? "right" : "left";
  const inset = Math.min(pointer.x, containerWidth - pointer.x) + TOOLTIP_OFFSET_PX.x;
  const horizontal = `${side}:${inset}px;--room:${containerWidth - inset}px`;
  return (
    <div class="card" aria-live="polite" style={`top:${pointer.y + TOOLTIP_OFFSET_PX.y}px;${horizontal}`}>
      {hit.kind === "message" ? (
        <MessageDetails id={hit.id} run={run} />
      ) : (
        <OperationDetails index={hit.index} run={run} />
      )}
    </div>
  );
}
