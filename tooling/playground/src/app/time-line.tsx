/** The run from its first second to its last. A cut can be drawn, moved and stretched, and the run follows at once. */
import { Hatching, useWidth } from "@gossip-glomers/report/page";
import type { JSX } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import type { Bars } from "./picture.ts";

interface Props {
  readonly seconds: number;
  readonly bars: Bars | null;
  readonly cut: Span | null;
  /** Null if there is nobody to be cut off. */
  readonly change: ((cut: Span) => void) | null;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

const HEIGHT = 88;
const [TOP, BOTTOM] = [8, 64];
/** So many pixels around an edge belong to it. A finger needs more than a mouse. */
const REACH = { mouse: 9, other: 22 };
const SHORTEST = 0.3;

export function TimeLine({ seconds, bars, cut, change }: Props): JSX.Element {
  const [ref, room] = useWidth();
  const hatch = useId();
  const [drag, setDrag] = useState<{
    readonly kind: "from" | "to" | "all";
    readonly at: number;
    readonly cut: Span;
  } | null>(null);
  const width = Math.max(room - 2, 1);
  const x = (at: number): number => 1 + (at / seconds) * (width - 2);
  const timeOf = (event: PointerEvent): number => {
    const { left = 0 } = box.current?.getBoundingClientRect() ?? {};
    return Math.min(Math.max(((event.clientX - left - 1) / (width - 2)) * seconds, 0), seconds);
  };
  const box = useRef<SVGSVGElement>(null);
  const set = (from: number, to: number): void => {
    const [first, last] = from < to ? [from, to] : [to, from];
    if (last - first >= SHORTEST) change?.({ from: rounded(first), to: rounded(last) });
  };
  const begin = (event: PointerEvent): void => {
    if (change === null) return;
    box.current?.setPointerCapture(event.pointerId);
    const at = timeOf(event);
    const reach = event.pointerType === "mouse" ? REACH.mouse : REACH.other;
    const isNear = (time: number): boolean => Math.abs(x(time) - x(at)) < reach;
    if (cut !== null && isNear(cut.from)) setDrag({ kind: "from", at, cut });
    else if (cut !== null && isNear(cut.to)) setDrag({ kind: "to", at, cut });
    else if (cut !== null && at > cut.from && at < cut.to) setDrag({ kind: "all", at, cut });
    else setDrag({ kind: "to", at, cut: { from: at, to: at } });
  };
  const move = (event: PointerEvent): void => {
    if (drag === null) return;
    const at = timeOf(event);
    const { kind, cut: old } = drag;
    const by = Math.min(Math.max(at - drag.at, -old.from), seconds - old.to);
    if (kind === "all") set(old.from + by, old.to + by);
    else if (kind === "from") set(at, old.to);
    else set(old.from, at);
  };
  const press = (edge: "from" | "to", event: KeyboardEvent): void => {
    const by = { ArrowRight: 0.1, ArrowUp: 0.1, ArrowLeft: -0.1, ArrowDown: -0.1, PageUp: 1, PageDown: -1 }[
      event.key
    ];
    if (by === undefined || cut === null) return;
    event.preventDefault();
    const at = Math.min(
      Math.max(cut[edge] + by, edge === "from" ? 0 : cut.from + SHORTEST),
      edge === "to" ? seconds : cut.to - SHORTEST,
    );
    change?.({ ...cut, [edge]: rounded(at) });
  };
  const most = Math.max(...(bars?.sent ?? []), 1);
  const wide = (width - 2) / (bars?.sent.length ?? 1);
  const height = (count: number): number =>
    count === 0 ? 0 : 3 + Math.sqrt(count / most) * (BOTTOM - TOP - 16);
  const step = seconds > 12 ? 5 : seconds > 6 ? 2 : 1;
  const ticks = Array.from({ length: Math.floor(seconds / step) + 1 }, (_, index) => index * step);
  return (
    <div class="time-line" ref={ref}>
      {room > 0 && (
        // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be a picture
        <svg
          ref={box}
          width={room}
          height={HEIGHT}
          class={change === null ? "" : "can-cut"}
          role="group"
          aria-label="Messages over time"
          onPointerDown={begin}
          onPointerMove={move}
          onPointerUp={() => setDrag(null)}
          onPointerCancel={() => setDrag(null)}
        >
          <Hatching id={hatch} />
          <rect class="ground" width={room} height={BOTTOM} />
          {cut !== null && (
            <rect
              class="cut"
              fill={`url(#${hatch})`}
              x={x(cut.from)}
              y={TOP}
              width={Math.max(x(cut.to) - x(cut.from), 0)}
              height={BOTTOM - TOP}
            />
          )}
          {bars?.sent.map((sent, index) => {
            const whole = height(sent);
            const bad = sent === 0 ? 0 : (whole * (bars.lost[index] ?? 0)) / sent;
            const box = { x: 1 + index * wide, width: Math.max(wide - 1.5, 1) };
            return (
              <g key={index}>
                <rect
                  class={bars.isQuiet ? "bar-asked" : "bar-sent"}
                  {...box}
                  y={BOTTOM - whole}
                  height={Math.max(whole - bad, 0)}
                />
                <rect class="bar-lost" {...box} y={BOTTOM - bad} height={bad} />
              </g>
            );
          })}
          <path class="axis" d={`M0 ${BOTTOM + 0.5}H${room}`} />
          {ticks.map((at) => (
            <text
              key={at}
              x={x(at)}
              y={BOTTOM + 18}
              class={at === 0 ? "first" : at === seconds ? "last" : ""}
            >
              {at === 0 ? "0 s" : at}
            </text>
          ))}
          {cut !== null &&
            change !== null &&
            (["from", "to"] as const).map((edge) => (
              <g
                key={edge}
                class="edge"
                role="slider"
                tabindex={0}
                aria-label={edge === "from" ? "The cut begins, in seconds" : "The cut ends, in seconds"}
                aria-valuemin={0}
                aria-valuemax={seconds}
                aria-valuenow={cut[edge]}
                onKeyDown={(event) => press(edge, event)}
              >
                <path d={`M${x(cut[edge])} ${TOP}V${BOTTOM}`} />
                <rect x={x(cut[edge]) - 3.5} y={(TOP + BOTTOM) / 2 - 10} width={7} height={20} rx={3.5} />
              </g>
            ))}
        </svg>
      )}
    </div>
  );
}

function rounded(at: number): number {
  return Math.round(at * 10) / 10;
}
