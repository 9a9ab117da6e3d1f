/** Renders self-contained HTML documents. Node only. */
export { readTitle } from "./document.ts";
export { type ListedRun, renderRunList, renderRunRows } from "./run-list.ts";
export { renderPage } from "./run-page.ts";
