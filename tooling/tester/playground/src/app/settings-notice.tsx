/** Says when the run does not use the step's default settings, and offers a way back. */
import type { JSX } from "preact";
import { getStep } from "../lessons/steps.ts";
import { formatRange, listExcessiveSettings } from "../workspace/settings.ts";
import { createWorkspace, isSameSettings, type RunSettings, type Workspace } from "../workspace/workspace.ts";

interface Props {
  readonly workspace: Workspace;
  /** Whether the run was stopped without a line of code to blame. */
  readonly isRunStopped: boolean;
  readonly isPreview: boolean;
  readonly onEndPreview: () => void;
  readonly onChangeSettings: (settings: RunSettings) => void;
}

export function SettingsNotice(props: Props): JSX.Element | null {
  const { workspace, isRunStopped, isPreview, onEndPreview, onChangeSettings } = props;
  if (isPreview) {
    return (
      <p class="notice">
        <span>This run uses a test’s settings. Yours are unchanged.</span>
        <button type="button" class="link" onClick={onEndPreview}>
          Back to my run
        </button>
      </p>
    );
  }
  const { options, seed } = createWorkspace(getStep(workspace.step));
  if (isSameSettings(workspace, { options, seed })) return null;
  const warning = findWarning(workspace, isRunStopped);
  return (
    <p class={warning === null ? "notice" : "notice problem"}>
      <span>{warning ?? "This run does not use the step’s default settings."}</span>
      <button type="button" class="link" onClick={() => onChangeSettings({ options, seed })}>
        Use the defaults
      </button>
    </p>
  );
}

function findWarning(settings: RunSettings, isRunStopped: boolean): string | null {
  const [excessive] = listExcessiveSettings(settings);
  if (excessive !== undefined) {
    return `${excessive.label} is outside the range of ${formatRange(excessive)}, so even a correct node may fail this run.`;
  }
  return isRunStopped
    ? "With many nodes, requests or seconds, even a correct node can exceed what the playground can simulate."
    : null;
}
