/** The right side: the network and its time line, and below them the story of the run. */
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { linksAround } from "../cut.ts";
import { cutIn, nodesOf, numberIn, withCut, withOption } from "../options.ts";
import type { Work } from "../work.ts";
import { Network } from "./network.tsx";
import { pictureOf } from "./picture.ts";
import { Story } from "./story.tsx";
import { TimeLine } from "./time-line.tsx";
import { type Running, storyKeyOf } from "./use-run.ts";

interface Props extends Running {
  readonly work: Work;
  readonly change: (change: Partial<Pick<Work, "options" | "seed">>) => void;
  /** Tells which line sent what is pointed at in the story. */
  readonly point: (line: number | null) => void;
  /** Whether a program runs in real time. */
  readonly isReal?: boolean;
  readonly children?: JSX.Element | null;
}

export function Result({
  work,
  change,
  point,
  shown,
  isRunning,
  isSlow,
  isOld,
  mistake,
  again,
  isReal = false,
  children,
}: Props): JSX.Element {
  const { options, seed } = work;
  const [nodes, cut, seconds] = useMemo(
    () => [nodesOf(options), cutIn(options), numberIn(options, "--time-limit", 60)] as const,
    [options],
  );
  const set = (next: ReturnType<typeof cutIn>): void => change({ options: withCut(options, next) });
  const first = { from: seconds * 0.2, to: seconds * 0.6, links: linksAround(nodes.slice(0, 1), nodes) };
  const column = useRef<HTMLElement>(null);
  const [hasSettings, showSettings] = useState(false);
  // Another step has other nodes, and a story of its own.
  const current = shown?.work.step === work.step && !isSlow ? shown : null;
  const run = current?.run ?? null;
  const story = useMemo(() => (current === null ? null : storyKeyOf(current.work)), [current]);
  // A new story is read from its beginning.
  useLayoutEffect(() => column.current?.scrollTo(0, 0), [story]);
  const picture = useMemo(() => (run === null ? null : pictureOf(run, nodes, seconds)), [run]);
  const number = (flag: string, label: string, unit: string, most: number): JSX.Element => (
    <label>
      {label}
      <input
        type="number"
        min={flag === "--latency" ? 0 : 1}
        max={most}
        value={numberIn(options, flag, 0)}
        onChange={({ currentTarget: { value } }) =>
          value !== "" && change({ options: withOption(options, flag, value) })
        }
      />
      {unit}
    </label>
  );
  return (
    <section class="result" aria-label="Run" ref={column}>
      <div class="trial">
        <Network
          nodes={nodes}
          traffic={picture?.traffic ?? NONE}
          lossy={picture?.lossy ?? new Set()}
          cut={cut?.links ?? []}
          change={(links) => set({ ...(cut ?? first), links })}
        />
        <div class="when">
          <div class="controls">
            <button type="button" class="primary" title="Ctrl Enter" onClick={again}>
              Run
            </button>
            <span class="took">
              {isRunning
                ? "Running"
                : current?.run != null &&
                  (isReal ? `${seconds}\u00a0s in real time` : tookText(seconds, current.took))}
            </span>
            {nodes.length > 1 && (
              <button type="button" class="quiet" onClick={() => set(cut === null ? first : null)}>
                {cut === null ? "Cut the network" : "Heal the network"}
              </button>
            )}
            <button
              type="button"
              class="quiet"
              aria-expanded={hasSettings}
              onClick={() => showSettings(!hasSettings)}
            >
              Settings
            </button>
          </div>
          <TimeLine
            seconds={seconds}
            bars={picture?.bars ?? null}
            cut={cut}
            change={nodes.length > 1 ? (span) => set({ ...span, links: cut?.links ?? first.links }) : null}
          />
          {hasSettings && (
            <div class="settings">
              {number("--node-count", "Nodes", "", 50)}
              {number("--latency", "Latency", "ms", 2000)}
              {number("--rate", "Requests", "per second", 1000)}
              {number("--time-limit", "Length", "s", 60)}
              <p>
                <button type="button" class="link" onClick={() => change({ seed: seed + 1 })}>
                  Another seed
                </button>{" "}
                gives other requests at other times. The same seed gives the same ones.
              </p>
            </div>
          )}
        </div>
        {mistake !== null && (
          <p class="mistake">
            <b class="bad">
              Line {mistake.line}: {mistake.text}
            </b>{" "}
            Below is the result of your earlier code.
          </p>
        )}
      </div>
      <div class={`account ${mistake !== null || isOld ? "stale" : ""}`}>
        {isSlow ? (
          <h1>
            Running {nodes.length === 1 ? "1 node" : `${nodes.length} nodes`} for {isReal && "at least "}
            {seconds} seconds …
          </h1>
        ) : (
          children
        )}
        {current !== null && (
          <Story {...current} point={point} isRead={() => (column.current?.scrollTop ?? 0) > 0} />
        )}
      </div>
    </section>
  );
}

const NONE: ReadonlyMap<string, number> = new Map();

function tookText(seconds: number, took: number): string {
  const time = took < 1000 ? `${Math.round(took)}\u00a0ms` : `${(took / 1000).toFixed(1)}\u00a0s`;
  return `${seconds}\u00a0s simulated${took > 0 ? ` in\u00a0${time}` : ""}`;
}
