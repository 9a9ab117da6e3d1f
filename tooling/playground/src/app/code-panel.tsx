/** The editor, below a bar of buttons that replace its code. */
import type { JSX, RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type EditorBundle, loadEditorBundle } from "../embedded.ts";
import { getSolution, getStarterCode } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";
import { SOURCE_FILE } from "../worker/stack.ts";
import { loadCode } from "../workspace/storage.ts";
import { Editor, type EditorProps } from "./editor.tsx";

interface Props extends Omit<EditorProps, "createEditor"> {
  readonly sectionRef: RefObject<HTMLElement | null>;
  readonly step: Step;
  readonly onReplace: (code: string) => void;
}

export function CodePanel({ sectionRef, step, onReplace, ...editorProps }: Props): JSX.Element {
  const [bundle, setBundle] = useState<EditorBundle | null>(null);
  useEffect(() => void loadEditorBundle().then(setBundle), []);
  const [hasPressedTab, setHasPressedTab] = useState(false);

  const renderReplaceButton = (label: string, code: string | null): JSX.Element | null => {
    if (code === null || code === editorProps.code) return null;
    const replace = (): void => {
      onReplace(code);
      // Move the focus to the panel, because the button is about to disappear.
      sectionRef.current?.focus();
    };
    return (
      <button type="button" onClick={replace}>
        {label}
      </button>
    );
  };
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
        {renderReplaceButton("Restore my code", loadCode("earlier", step.id))}
      </div>
      {bundle !== null && <Editor key={step.id} createEditor={bundle.createCodeEditor} {...editorProps} />}
    </section>
  );
}
