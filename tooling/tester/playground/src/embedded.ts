/**
 * Reads the texts that `scripts/build.ts` embeds in the page as inert script elements.
 *
 * The large ones come after the app's script, so that the first result is shown without waiting for them.
 * Await `documentParsed` before reading `worker`, `editor`, `recorder` or `project`.
 */

/** `program` is added by the server of `glomers play --bin`. */
type EmbeddedId = "precomputed" | "program" | "worker" | "editor" | "recorder" | "project";

export const documentParsed: Promise<void> = new Promise((resolve) => {
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", () => resolve());
  else resolve();
});

/** Returns an empty string if the page has no such text. */
export function readEmbedded(id: EmbeddedId): string {
  return document.getElementById(id)?.textContent ?? "";
}

export type EditorBundle = typeof import("./editor/bundle.ts");

/** The global variable in which the editor's script leaves its exports. */
declare const editorBundle: EditorBundle;

let loading: Promise<EditorBundle> | undefined;

export function loadEditorBundle(): Promise<EditorBundle> {
  loading ??= documentParsed.then(() => {
    const script = document.createElement("script");
    script.textContent = readEmbedded("editor");
    document.head.append(script);
    return editorBundle;
  });
  return loading;
}
