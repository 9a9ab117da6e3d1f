/** Renders self-contained HTML documents. Node only. */
export { readTitle } from "./document.ts";
export {
  addLinkToRunList,
  type ListedRun,
  renderProgressPage,
  renderRunList,
  renderRunRows,
} from "./run-list.ts";
export { renderPage } from "./run-page.ts";
