/**
 * Wraps `editor/code-editor.ts` as a component. That module is loaded later, so only its types are imported.
 */
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { CodeEditor, createCodeEditor, EditorCallbacks, EditorMarks } from "../editor/code-editor.ts";

export interface EditorProps extends EditorMarks, EditorCallbacks {
  readonly createEditor: typeof createCodeEditor;
  /**
   * Applied only on mount and when `codeRevision` changes, because this prop lags behind the editor while the
   * user types.
   */
  readonly code: string;
  readonly codeRevision: number;
}

export function Editor(props: EditorProps): JSX.Element {
  const { createEditor, code, codeRevision, note, isStale, highlightedLine } = props;
  const container = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor | null>(null);
  const latestProps = useRef(props);
  latestProps.current = props;

  useEffect(() => {
    if (container.current === null) return;
    editor.current = createEditor(container.current, code, {
      onChange: (newCode, isIncomplete) => latestProps.current.onChange(newCode, isIncomplete),
      onRun: () => latestProps.current.onRun(),
    });
    return editor.current.destroy;
  }, []);
  useEffect(() => editor.current?.setCode(code), [codeRevision]);
  // During a run, the last note keeps its space but is invisible, so that no line moves while the user types.
  const lastNote = useRef(note);
  if (!isStale) lastNote.current = note;
  useEffect(
    () => editor.current?.setMarks({ note: lastNote.current, isStale, highlightedLine }),
    [lastNote.current?.line, lastNote.current?.text, isStale, highlightedLine],
  );
  return <div class="editor" ref={container} />;
}
