/** The sequence diagram of a case: an SVG of the lifelines, overlaid with one interactive row per step. */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_MS } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { PageData } from "../../page-data.ts";
import { cssFont, FONT_WEIGHTS } from "../font.ts";
import type { Span } from "../timeline/span.ts";
import { layOutDiagram } from "./layout.ts";
import { Lifelines } from "./lifelines.tsx";

interface Props {
  readonly steps: readonly StoryStep[];
  readonly data: PageData;
  readonly availableWidth: number;
  /** The index of the step whose details are shown. */
  readonly activeIndex: number;
  /** The step that Tab focuses. Hovering can temporarily make a different step active. */
  readonly selectedIndex: number;
  /** How many steps are revealed. Later steps are dimmed. */
  readonly revealedCount: number;
  readonly onHover: (index: number | null) => void;
  readonly onSelect: (index: number) => void;
  /** Shows a span in the timeline. If it is undefined, the times are not buttons. */
  readonly onShowSpan: ((span: Span) => void) | undefined;
}

export function SequenceDiagram(props: Props): JSX.Element {
  const { steps, data, availableWidth, activeIndex, selectedIndex, revealedCount } = props;
  const { onHover, onSelect, onShowSpan } = props;
  const layout = useMemo(
    () => layOutDiagram(steps, data, availableWidth, measureSentence),
    [steps, data, availableWidth],
  );
  const { rows, text, width, height, isNarrow } = layout;
  const firstHiddenRow = rows[revealedCount];
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    // If focus is in the list, move it to the newly selected step.
    if (list.current?.contains(document.activeElement) !== true) return;
    list.current.children[selectedIndex]?.querySelector("button")?.focus();
  }, [selectedIndex]);
  return (
    <div class={isNarrow ? "story narrow" : "story"} style={`width:${width}px;height:${height}px`}>
      <Lifelines layout={layout} kills={data.kills} activeRow={rows[activeIndex]} />
      <ol ref={list} onMouseLeave={() => onHover(null)}>
        {rows.map(({ step, sentence, top, bottom, timeLabel }, index) => (
          <li
            key={index}
            style={`top:${top}px;height:${bottom - top}px`}
            class={index < revealedCount ? "" : "unrevealed"}
          >
            <button
              type="button"
              class={classifyStep(step)}
              aria-pressed={index === activeIndex}
              tabIndex={index === selectedIndex ? 0 : -1}
              onMouseEnter={() => onHover(index)}
              onClick={() => onSelect(index)}
            >
              <span style={isNarrow ? "" : `left:${text.x}px;width:${text.width}px`}>{sentence}</span>
            </button>
            {timeLabel !== "" && !data.isUntimed && (
              <StepTime
                label={timeLabel}
                isSelected={index === selectedIndex}
                onClick={onShowSpan && (() => onShowSpan(findSpanAround(steps, step.at)))}
              />
            )}
          </li>
        ))}
      </ol>
      {firstHiddenRow !== undefined && (
        <div class="dimmer" style={`top:${firstHiddenRow.top}px;height:${height - firstHiddenRow.top}px`} />
      )}
    </div>
  );
}

interface TimeProps {
  readonly label: string;
  readonly isSelected: boolean;
  readonly onClick: (() => void) | undefined;
}

function StepTime({ label, isSelected, onClick }: TimeProps): JSX.Element {
  if (onClick === undefined) return <div class="time">{label}</div>;
  return (
    <button
      type="button"
      class="time"
      tabIndex={isSelected ? 0 : -1}
      title="Show in the timeline"
      onClick={onClick}
    >
      {label}
    </button>
  );
}

function classifyStep({ isRootCause, isWrong }: StoryStep): string {
  if (isRootCause === true) return "bad root-cause";
  return isWrong === true ? "bad" : "";
}

const SENTENCE_FONT_SIZE_PX = 14;
const AVERAGE_CHARACTER_WIDTH_PX = 7;
/** Extra width, so that a rounding error cannot wrap a sentence that barely fits. */
const MEASUREMENT_SLACK_PX = 2;

const measuringContext = document.createElement("canvas").getContext("2d");

function measureSentence(text: string, { isRootCause }: StoryStep): number {
  if (measuringContext === null) return text.length * AVERAGE_CHARACTER_WIDTH_PX;
  const weight = isRootCause === true ? FONT_WEIGHTS.bold : FONT_WEIGHTS.regular;
  measuringContext.font = cssFont(SENTENCE_FONT_SIZE_PX, weight);
  return Math.ceil(measuringContext.measureText(text).width) + MEASUREMENT_SLACK_PX;
}

const NEARBY_STEP_NS = 20 * NS_PER_MS;
const SPAN_PADDING_FRACTION = 0.3;
const MIN_SPAN_PADDING_NS = 0.5 * NS_PER_MS;

/** Returns a span that contains all steps near the given time, with some padding. */
function findSpanAround(steps: readonly StoryStep[], at: Nanoseconds): Span {
  const nearbyTimes = steps.map((step) => step.at).filter((time) => Math.abs(time - at) < NEARBY_STEP_NS);
  const from = Math.min(...nearbyTimes);
  const to = Math.max(...nearbyTimes);
  const padding = Math.max((to - from) * SPAN_PADDING_FRACTION, MIN_SPAN_PADDING_NS);
  return { from: Math.max(from - padding, 0), to: to + padding };
}
