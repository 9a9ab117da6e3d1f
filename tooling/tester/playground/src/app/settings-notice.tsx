/** Says when the run does not use the step's default settings, and offers a way back. */
import type { JSX } from "preact";
import { formatRange, listExcessiveSettings } from "../workspace/settings.ts";
import { isSameSettings, type RunSettings } from "../workspace/workspace.ts";

interface Props {
  readonly settings: RunSettings;
  readonly defaults: RunSettings;
  /** Whether the simulation was stopped without a line of code to blame. */
  readonly isRunStopped?: boolean;
  readonly onChangeSettings: (settings: RunSettings) => void;
}

export function PreviewNotice({ onEndPreview }: { readonly onEndPreview: () => void }): JSX.Element {
  return (
    <p class="notice">
      <span>This run uses a test’s settings. Yours are unchanged.</span>
      <button type="button" class="link" onClick={onEndPreview}>
        Back to my run
      </button>
    </p>
  );
}

export function SettingsNotice(props: Props): JSX.Element | null {
  const { settings, isRunStopped = false, onChangeSettings } = props;
  const { options, seed } = props.defaults;
  if (isSameSettings(settings, { options, seed })) return null;
  const warning = findWarning(settings, isRunStopped);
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
