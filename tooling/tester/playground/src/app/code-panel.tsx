/** The editor, below a bar of buttons that replace its code. */
import type { ComponentChildren, JSX, RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type EditorBundle, loadEditorBundle } from "../embedded.ts";
import { getSolution, getStarterCode } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";
import { SOURCE_FILE } from "../worker/stack.ts";
import { savedWork } from "../workspace/saved-work.ts";
import { Editor, type EditorProps } from "./editor.tsx";
import { VersionPicker } from "./version-picker.tsx";

interface Props extends Omit<EditorProps, "createEditor"> {
  readonly sectionRef: RefObject<HTMLElement | null>;
  readonly step: Step;
  readonly onReplace: (code: string) => void;
  /** Shown between the buttons and the editor. */
  readonly children: ComponentChildren;
}

export function CodePanel({ sectionRef, step, onReplace, children, ...editorProps }: Props): JSX.Element {
  const [bundle, setBundle] = useState<EditorBundle | null>(null);
  useEffect(() => void loadEditorBundle().then(setBundle), []);
  const [hasPressedTab, setHasPressedTab] = useState(false);
  const [isPickerOpen, setPickerOpen] = useState(false);
  // The browser's back button works even while the dialog is open.
  useEffect(() => setPickerOpen(false), [step]);
  const otherVersions = savedWork.listVersions(step).filter(({ code }) => code !== editorProps.code);

  const replace = (code: string): void => {
    onReplace(code);
    // Move the focus to the panel, because the button may be about to be disabled.
    sectionRef.current?.focus();
  };
  // Disable a button instead of removing it. Otherwise, its neighbour would receive half of a double click.
  const renderReplaceButton = (label: string, code: string): JSX.Element => (
    <button type="button" disabled={code === editorProps.code} onClick={() => replace(code)}>
      {label}
    </button>
  );
  return (
    <section
      class="code"
      aria-label="Code"
      tabIndex={-1}
      ref={sectionRef}
      onKeyDown={({ key }) => {
        if (key === "Tab") setHasPressedTab(true);
      }}
    >
      <div class="editor-bar">
        <b>{SOURCE_FILE}</b>
        <span class="keyboard-hint">{hasPressedTab && "Esc, then Tab leaves the editor"}</span>
        {renderReplaceButton("Reset code", getStarterCode(step))}
        {renderReplaceButton("Show a solution", getSolution(step))}
        <button
          type="button"
          aria-haspopup="dialog"
          disabled={otherVersions.length === 0}
          onClick={() => setPickerOpen(true)}
        >
          Restore my code
        </button>
      </div>
      {children}
      {isPickerOpen && (
        <VersionPicker
          versions={otherVersions}
          passedCode={savedWork.listPassedCode(step)}
          onRestore={replace}
          onClose={() => setPickerOpen(false)}
        />
      )}
      {bundle !== null && <Editor key={step.id} createEditor={bundle.createCodeEditor} {...editorProps} />}
    </section>
  );
}
