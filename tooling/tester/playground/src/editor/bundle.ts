/**
 * The editor and the compiler. They are most of the page's script, so they are bundled separately and loaded
 * after the first result is shown (see `embedded.ts`).
 */
export { createCodeEditor } from "./code-editor.ts";
export { prepareRun } from "./prepare-run.ts";
