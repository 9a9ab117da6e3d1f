/** The fields under "Settings". A value outside a field's range gets a message, and never reaches the run. */
import type { JSX } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import {
  formatRange,
  getNextSeed,
  getSetting,
  parseSetting,
  SETTINGS,
  type Setting,
  withSetting,
} from "../workspace/settings.ts";
import type { RunSettings, Workspace } from "../workspace/workspace.ts";

interface Props {
  readonly workspace: Workspace;
  readonly onChange: (settings: Partial<RunSettings>) => void;
}

export function SettingsForm({ workspace, onChange }: Props): JSX.Element {
  return (
    <div class="settings">
      <div class="fields">
        {SETTINGS.map((setting) => (
          <Field
            key={setting.label}
            setting={setting}
            workspace={workspace}
            onChange={(value) => onChange(withSetting(workspace, setting, value))}
          />
        ))}
        <p class="new-seed">
          <button type="button" class="link" onClick={() => onChange({ seed: getNextSeed(workspace.seed) })}>
            New seed
          </button>{" "}
          The seed determines which requests clients send, and when.
        </p>
      </div>
    </div>
  );
}

interface FieldProps {
  readonly setting: Setting;
  readonly workspace: Workspace;
  readonly onChange: (value: number) => void;
}

function Field({ setting, workspace, onChange }: FieldProps): JSX.Element {
  const value = getSetting(workspace, setting);
  const id = useId();
  // The text has its own state, because the page may render while the user is typing.
  const [text, setText] = useState(String(value ?? ""));
  const [isRejected, setRejected] = useState(false);
  // Reset after any change of the settings, because "Use the defaults" may leave this value as it is.
  useLayoutEffect(() => {
    setText(String(value ?? ""));
    setRejected(false);
  }, [workspace.step, workspace.options, workspace.seed]);

  const submit = (submitted: string): void => {
    const parsed = parseSetting(submitted, setting);
    setRejected(parsed === null);
    if (parsed !== null && parsed !== value) onChange(parsed);
  };
  return (
    <>
      <div class="field">
        <label for={id}>{setting.label}</label>
        {/* A field of type "number" would discard text that is not a number, without saying why. */}
        <input
          id={id}
          type="text"
          inputMode="numeric"
          autocomplete="off"
          value={text}
          placeholder={value === null ? "default" : undefined}
          aria-invalid={isRejected}
          aria-describedby={`${id}-range`}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
          onChange={({ currentTarget }) => submit(currentTarget.value)}
        />
        <small id={`${id}-range`}>{formatRange(setting)}</small>
      </div>
      {isRejected && (
        <p class="bad" role="alert">
          {setting.label} must be a whole number from {formatRange(setting)}. The run still uses{" "}
          {value ?? "the default"}.
        </p>
      )}
    </>
  );
}
