/** The network diagram, the timeline and the settings. They stay in view while the explanation scrolls. */
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { DisplayedRun } from "../state/displayed-run.ts";
import {
  getDurationSeconds,
  getPartition,
  hasPartitions,
  listNodes,
  withPartition,
} from "../workspace/options.ts";
import { listCrossingLinks, type Partition } from "../workspace/partition.ts";
import type { RunSettings, Workspace } from "../workspace/workspace.ts";
import { NetworkDiagram } from "./network-diagram.tsx";
import { SettingsForm } from "./settings-form.tsx";
import { Timeline } from "./timeline.tsx";
import { measureTraffic } from "./traffic.ts";

export interface RunControlsProps {
  readonly workspace: Workspace;
  /** The run of this workspace. Null while it is running. */
  readonly displayed: DisplayedRun | null;
  readonly onRun: () => void;
  readonly onChangeSettings: (settings: Partial<RunSettings>) => void;
  /** Whether the nodes are processes, which run in real time. */
  readonly isRealTime?: boolean;
}

export function RunControls(props: RunControlsProps): JSX.Element {
  const { workspace, displayed, onRun, onChangeSettings } = props;
  const { options } = workspace;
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
    onChangeSettings({ options: withPartition(options, hasPartitions(options) ? null : partitionOrDefault) });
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
          <button type="button" class="primary" title="Ctrl Enter" onClick={onRun}>
            Run
          </button>
          <span class="run-status">{describeRunStatus(props)}</span>
          {canPartition && (
            <button type="button" class="secondary" onClick={togglePartition}>
              {hasPartitions(options) ? "Remove partition" : "Add partition"}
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
          runPartitions={displayed?.response.kind === "finished" ? displayed.response.data.partitions : []}
          onChange={canPartition ? editPartition : null}
        />
        {areSettingsOpen && <SettingsForm workspace={workspace} onChange={onChangeSettings} />}
      </div>
    </div>
  );
}

/** Isolates the first node during the middle of the run. */
function createDefaultPartition(nodes: readonly string[], durationSeconds: number): Partition {
  const links = listCrossingLinks(nodes.slice(0, 1), nodes);
  return { from: durationSeconds / 5, to: (durationSeconds * 3) / 5, links };
}

function describeRunStatus({ workspace, displayed, isRealTime }: RunControlsProps): string {
  if (displayed === null) return "Running";
  if (displayed.run === null) return "";
  const duration = `${getDurationSeconds(workspace.options)}\u00a0s`;
  if (isRealTime === true) return `${duration} in real time`;
  const { elapsedMs } = displayed;
  if (elapsedMs === 0) return `${duration} simulated`;
  const elapsed =
    elapsedMs < 1000 ? `${Math.round(elapsedMs)}\u00a0ms` : `${(elapsedMs / 1000).toFixed(1)}\u00a0s`;
  return `${duration} simulated in\u00a0${elapsed}`;
}
