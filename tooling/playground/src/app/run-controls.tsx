/** The network diagram, the timeline and the settings. They stay in view while the explanation scrolls. */
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import {
  getDurationSeconds,
  getNumberOption,
  getPartition,
  listNodes,
  withOption,
  withPartition,
} from "../workspace/options.ts";
import { listCrossingLinks, type Partition } from "../workspace/partition.ts";
import type { RunSettings, Workspace } from "../workspace/workspace.ts";
import type { DisplayedRun } from "./displayed-run.ts";
import { NetworkDiagram } from "./network-diagram.tsx";
import { Timeline } from "./timeline.tsx";
import { measureTraffic } from "./traffic.ts";
import type { RunState } from "./use-run.ts";

export interface RunControlsProps {
  readonly workspace: Workspace;
  readonly runState: RunState;
  /** The run whose traffic is drawn. */
  readonly displayed: DisplayedRun | null;
  readonly onChangeSettings: (settings: Partial<RunSettings>) => void;
  /** Whether the nodes are processes, which run in real time. */
  readonly isRealTime?: boolean;
}

export function RunControls(props: RunControlsProps): JSX.Element {
  const { workspace, runState, displayed, onChangeSettings } = props;
  const { options } = workspace;
  const { pendingError } = runState;
  const [areSettingsOpen, setSettingsOpen] = useState(false);
  const nodes = useMemo(() => listNodes(options), [options]);
  const partition = useMemo(() => getPartition(options), [options]);
  const durationSeconds = getDurationSeconds(options);
  const run = displayed?.run ?? null;
  const traffic = useMemo(() => run && measureTraffic(run, nodes, durationSeconds), [run]);

  const canPartition = nodes.length > 1;
  const partitionOrDefault = partition ?? createDefaultPartition(nodes, durationSeconds);
  const editPartition = (change: Partial<Partition>): void =>
    onChangeSettings({ options: withPartition(options, { ...partitionOrDefault, ...change }) });
  const togglePartition = (): void =>
    onChangeSettings({ options: withPartition(options, partition === null ? partitionOrDefault : null) });
  return (
    <div class="run-controls">
      <NetworkDiagram
        nodes={nodes}
        traffic={traffic}
        cutLinks={partition?.links ?? []}
        onChange={(links) => editPartition({ links })}
      />
      <div class="run-controls-main">
        <div class="toolbar">
          <button type="button" class="primary" title="Ctrl Enter" onClick={runState.runNow}>
            Run
          </button>
          <span class="run-status">{describeRunStatus(props)}</span>
          {canPartition && (
            <button type="button" class="secondary" onClick={togglePartition}>
              {partition === null ? "Add partition" : "Remove partition"}
            </button>
          )}
          <button
            type="button"
            class="secondary"
            aria-expanded={areSettingsOpen}
            onClick={() => setSettingsOpen(!areSettingsOpen)}
          >
            Settings
          </button>
        </div>
        <Timeline
          durationSeconds={durationSeconds}
          histogram={traffic?.histogram ?? null}
          partition={partition}
          onChange={canPartition ? editPartition : null}
        />
        {areSettingsOpen && <Settings workspace={workspace} onChangeSettings={onChangeSettings} />}
      </div>
      {pendingError !== null && (
        <p class="pending-error">
          <b class="bad">
            Line {pendingError.line}: {pendingError.text}
          </b>{" "}
          Below is the result of your earlier code.
        </p>
      )}
    </div>
  );
}

/** Isolates the first node during the middle of the run. */
function createDefaultPartition(nodes: readonly string[], durationSeconds: number): Partition {
  const links = listCrossingLinks(nodes.slice(0, 1), nodes);
  return { from: durationSeconds * 0.2, to: durationSeconds * 0.6, links };
}

function describeRunStatus({ workspace, runState, displayed, isRealTime }: RunControlsProps): string {
  if (runState.isRunning) return "Running";
  if (displayed === null || displayed.run === null) return "";
  const duration = `${getDurationSeconds(workspace.options)}\u00a0s`;
  if (isRealTime === true) return `${duration} in real time`;
  const { elapsedMs } = displayed;
  if (elapsedMs === 0) return `${duration} simulated`;
  const elapsed =
    elapsedMs < 1000 ? `${Math.round(elapsedMs)}\u00a0ms` : `${(elapsedMs / 1000).toFixed(1)}\u00a0s`;
  return `${duration} simulated in\u00a0${elapsed}`;
}

const NUMBER_SETTINGS = [
  { flag: "--node-count", label: "Nodes", unit: "", min: 1, max: 50 },
  { flag: "--latency", label: "Latency", unit: "ms", min: 0, max: 2000 },
  { flag: "--rate", label: "Requests", unit: "per second", min: 1, max: 1000 },
  { flag: "--time-limit", label: "Duration", unit: "s", min: 1, max: 60 },
] as const;

function Settings(props: Pick<RunControlsProps, "workspace" | "onChangeSettings">): JSX.Element {
  const { workspace, onChangeSettings } = props;
  return (
    <div class="settings">
      {NUMBER_SETTINGS.map(({ flag, label, unit, min, max }) => (
        <label key={flag}>
          {label}
          <input
            type="number"
            min={min}
            max={max}
            value={getNumberOption(workspace.options, flag, 0)}
            onChange={({ currentTarget: { value } }) => {
              if (value !== "") onChangeSettings({ options: withOption(workspace.options, flag, value) });
            }}
          />
          {unit}
        </label>
      ))}
      <p>
        <button type="button" class="link" onClick={() => onChangeSettings({ seed: workspace.seed + 1 })}>
          New seed
        </button>{" "}
        The seed determines which requests clients send, and when.
      </p>
    </div>
  );
}
