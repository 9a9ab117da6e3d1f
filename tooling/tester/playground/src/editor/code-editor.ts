/**
 * The CodeMirror editor, which can show a note below a line.
 *
 * The style sheet draws the note from an attribute of the line. A widget would take part in the browser's
 * editing: a click at the end of the line would land after it, and typed text would join the next line.
 */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  indentUnit,
  LanguageSupport,
  syntaxHighlighting,
} from "@codemirror/language";
import {
  Annotation,
  type EditorState,
  type Extension,
  type Range,
  StateEffect,
  StateField,
  type Text,
} from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import type { LineNote } from "@gossip-glomers/report/play";
import { tags } from "@lezer/highlight";
import { complete } from "./completion.ts";

export interface EditorMarks {
  readonly note: LineNote | null;
  /** Whether the note is about an earlier run. It is then invisible, and only keeps its space. */
  readonly isStale: boolean;
  /** When the user hovers over a message in the explanation, this is the line that sent it. */
  readonly highlightedLine: number | null;
}

export interface EditorCallbacks {
  /** @param isIncomplete whether the cursor is at a gap in an expression, as in `node.send(other, )` */
  readonly onChange: (code: string, isIncomplete: boolean) => void;
  readonly onRun: () => void;
}

export interface CodeEditor {
  /** Replaces the whole text, as one change that the user can undo. It does not call `onChange`. */
  readonly setCode: (code: string) => void;
  readonly setMarks: (marks: EditorMarks) => void;
  readonly destroy: () => void;
}

/** The height of a two-line note. */
const NOTE_HEIGHT_PX = 50;

/**
 * Marks a change made by `setCode`, so that it does not trigger `onChange`. Otherwise, opening a shared link
 * would overwrite the user's saved code.
 */
const isReplacement = Annotation.define<boolean>();

export function createCodeEditor(
  parent: HTMLElement,
  initialCode: string,
  { onChange, onRun }: EditorCallbacks,
): CodeEditor {
  const runCommand = (): boolean => {
    onRun();
    return true;
  };
  const changeListener = EditorView.updateListener.of(({ docChanged, transactions, state, view }) => {
    if (!docChanged || transactions.some((transaction) => transaction.annotation(isReplacement))) return;
    view.setTabFocusMode(false);
    onChange(state.doc.toString(), isCursorAtGap(state));
  });
  const view = new EditorView({
    parent,
    doc: initialCode,
    extensions: [keymap.of([{ key: "Mod-Enter", run: runCommand }]), baseExtensions, changeListener],
  });
  return {
    setCode(code) {
      const { doc } = view.state;
      if (doc.toString() === code) return;
      view.dispatch({
        changes: { from: 0, to: doc.length, insert: code },
        annotations: isReplacement.of(true),
      });
    },
    setMarks(marks) {
      const { note, isStale } = marks;
      const { doc } = view.state;
      const effects: StateEffect<unknown>[] = [setMarksEffect.of(marks)];
      // The editor must not scroll while the user is typing in it.
      if (note !== null && hasLine(doc, note.line) && !isStale && !view.hasFocus) {
        effects.push(EditorView.scrollIntoView(doc.line(note.line).from, { yMargin: NOTE_HEIGHT_PX }));
      }
      view.dispatch({ effects });
    },
    destroy: () => view.destroy(),
  };
}

/** Whether the cursor is after an opening bracket or a comma, and before a closing bracket. */
function isCursorAtGap({ doc, selection }: EditorState): boolean {
  const { head } = selection.main;
  const { from, text } = doc.lineAt(head);
  const before = text.slice(0, head - from);
  const after = text.slice(head - from);
  return /[([{,]\s*$/.test(before) && /^\s*[)\]}]/.test(after);
}

function hasLine(doc: Text, line: number): boolean {
  return line >= 1 && line <= doc.lines;
}

const setMarksEffect = StateEffect.define<EditorMarks>();

const marksField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(decorations, { changes, effects, state }) {
    const latest = effects.findLast((effect) => effect.is(setMarksEffect));
    return latest === undefined ? decorations.map(changes) : decorateMarks(state.doc, latest.value);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function decorateMarks(doc: Text, { note, isStale, highlightedLine }: EditorMarks): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  const decorate = (line: number, attributes: Record<string, string>): void => {
    if (hasLine(doc, line)) ranges.push(Decoration.line({ attributes }).range(doc.line(line).from));
  };
  if (note !== null) {
    decorate(note.line, { class: isStale ? "has-note stale" : "has-note", "data-note": note.text });
  }
  if (highlightedLine !== null && highlightedLine !== note?.line) {
    decorate(highlightedLine, { class: "highlighted" });
  }
  return Decoration.set(ranges, true);
}

/** Exposes each line's indentation as `--indent`, from which the style sheet makes a hanging indent. */
const hangingIndents = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const ranges: Range<Decoration>[] = [];
  for (let line = 1; line <= doc.lines; line++) {
    const { from, text } = doc.line(line);
    const style = `--indent: ${text.search(/\S|$/)}`;
    ranges.push(Decoration.line({ attributes: { style } }).range(from));
  }
  return Decoration.set(ranges);
});

/** The colours avoid blue and red, which mean "good" and "bad" on this page. */
const syntaxColours = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], color: "var(--keyword)" },
  { tag: [tags.string, tags.regexp], color: "var(--string)" },
  { tag: [tags.number, tags.bool, tags.null, tags.typeName], color: "var(--literal)" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: "var(--call)" },
  { tag: [tags.comment, tags.meta], color: "var(--soft)", fontStyle: "italic" },
  { tag: [tags.punctuation, tags.operator, tags.bracket], color: "var(--soft)" },
]);

const baseExtensions: Extension = [
  marksField,
  hangingIndents,
  lineNumbers(),
  EditorView.lineWrapping,
  history(),
  drawSelection(),
  indentOnInput(),
  indentUnit.of("  "),
  bracketMatching(),
  closeBrackets(),
  // Open the completion list above the cursor, so that it does not cover the note below the line.
  autocompletion({ override: [complete], icons: false, aboveCursor: true }),
  new LanguageSupport(javascriptLanguage.configure({ dialect: "ts" })),
  syntaxHighlighting(syntaxColours),
  // To avoid a keyboard trap, Tab initially moves the focus. Once the user types or clicks, Tab indents.
  // After Escape, Tab moves the focus again.
  EditorView.domEventHandlers({
    focus: (_, view) => view.setTabFocusMode(true),
    click: (_, view) => view.setTabFocusMode(false),
  }),
  keymap.of([...closeBracketsKeymap, ...completionKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
  EditorView.contentAttributes.of({
    "aria-label": "The code of your node. Press Escape, then Tab, to leave the editor.",
    spellcheck: "false",
    // Editable content is focusable without this, but some accessibility checkers do not know that.
    tabindex: "0",
  }),
];
