/**
 * A handle that resizes two panes, by pointer or keyboard. It follows the WAI-ARIA window splitter pattern.
 */
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

const STEP_PERCENT = 5;

/** The limits are percentages of the layout, and keep both panes usable. */
const DIMENSIONS = {
  width: { orientation: "vertical", shrinkKey: "ArrowLeft", growKey: "ArrowRight", min: 30, max: 70 },
  height: { orientation: "horizontal", shrinkKey: "ArrowUp", growKey: "ArrowDown", min: 20, max: 85 },
} as const;

interface Props {
  readonly label: string;
  /** The id of the pane in the layout's top left corner. */
  readonly paneId: string;
  readonly dimension: keyof typeof DIMENSIONS;
  /** Receives the pane's size as a percentage of the layout, or null to restore the default. */
  readonly onResize: (percent: number | null) => void;
}

export function Splitter({ label, paneId, dimension, onResize }: Props): JSX.Element {
  const { orientation, shrinkKey, growKey, min, max } = DIMENSIONS[dimension];
  const handle = useRef<HTMLHRElement>(null);
  const measureLayout = (): DOMRect =>
    handle.current?.parentElement?.getBoundingClientRect() ?? new DOMRect();
  const toPercent = (pixels: number): number => (100 * pixels) / Math.max(measureLayout()[dimension], 1);
  const measurePane = (): number =>
    toPercent(document.getElementById(paneId)?.getBoundingClientRect()[dimension] ?? 0);
  const resize = (wanted: number): void => onResize(Math.min(Math.max(wanted, min), max));

  // The default size depends on the pane's content, so the value for screen readers must be measured.
  const [percent, setPercent] = useState<number>(min);
  useLayoutEffect(() => {
    const pane = document.getElementById(paneId);
    const observer = new ResizeObserver(() => setPercent(Math.round(measurePane())));
    if (pane !== null) observer.observe(pane);
    return () => observer.disconnect();
  }, [paneId]);

  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, altKey, ctrlKey, metaKey } = event;
    if (altKey || ctrlKey || metaKey) return;
    if (key === shrinkKey) resize(measurePane() - STEP_PERCENT);
    else if (key === growKey) resize(measurePane() + STEP_PERCENT);
    else if (key === "Home") resize(min);
    else if (key === "End") resize(max);
    else if (key === "Enter") onResize(null);
    else return;
    event.preventDefault();
  };
  const onPointerMove = ({ pointerId, clientX, clientY }: PointerEvent): void => {
    if (handle.current?.hasPointerCapture(pointerId) !== true) return;
    const { left, top } = measureLayout();
    resize(toPercent(dimension === "width" ? clientX - left : clientY - top));
  };
  return (
    <hr
      ref={handle}
      class={`splitter ${orientation}`}
      tabIndex={0}
      title="Drag or use the arrow keys to resize. Double-click or press Enter to reset."
      aria-label={label}
      aria-controls={paneId}
      aria-orientation={orientation}
      aria-valuenow={percent}
      aria-valuemin={min}
      aria-valuemax={max}
      onKeyDown={onKeyDown}
      onPointerDown={({ pointerId }) => handle.current?.setPointerCapture(pointerId)}
      onPointerMove={onPointerMove}
      onDblClick={() => onResize(null)}
    />
  );
}
