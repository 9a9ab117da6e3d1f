/** The network diagram, the timeline and the settings. They stay in view while the explanation scrolls. */
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { getDurationSeconds, getPartition, listNodes, withPartition } from "../workspace/options.ts";
import { listCrossingLinks, type Partition } from "../workspace/partition.ts";
import type { RunSettings, Workspace } from "../workspace/workspace.ts";
import type { DisplayedRun } from "./displayed-run.ts";
import { NetworkDiagram } from "./network-diagram.tsx";
import { SettingsForm } from "./settings-form.tsx";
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
        {areSettingsOpen && <SettingsForm workspace={workspace} onChange={onChangeSettings} />}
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
  return { from: durationSeconds / 5, to: (durationSeconds * 3) / 5, links };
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
