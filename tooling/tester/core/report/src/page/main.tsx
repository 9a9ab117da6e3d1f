/**
 * The entry point of a stand-alone page. The run is embedded in the document; the selection is in the URL.
 */
import "./style.css";
import { type JSX, render } from "preact";
import { useEffect, useErrorBoundary, useMemo, useState } from "preact/hooks";
import type { PageData } from "../page-data.ts";
import { type EmbeddedTrace, loadEmbeddedTrace } from "./embedded-trace.ts";
import { FailureNotice } from "./error-boundary.tsx";
import { highlightLines } from "./finding/highlight.ts";
import { Highlighter } from "./finding/source-line.tsx";
import { cssFont, FONT_WEIGHTS } from "./font.ts";
import { Page } from "./page.tsx";
import { useUrlSelection } from "./selection.ts";

const firstScreen: PageData = JSON.parse(document.getElementById("data")?.textContent ?? "");
// The page of a very large run has no trace.
const hasTrace = document.getElementById("trace") !== null;
const root = document.getElementById("page");
// The diagrams measure their text, so the embedded fonts must be decoded before the first render.
const fonts = Object.values(FONT_WEIGHTS).map((weight) => document.fonts.load(cssFont(14, weight)));
Promise.allSettled(fonts).then(() => {
  if (root === null) return;
  root.textContent = "";
  render(<App />, root);
});

function App(): JSX.Element {
  const [trace, setTrace] = useState<EmbeddedTrace | null>(null);
  const [failure, setFailure] = useState<unknown>(null);
  // The first screen needs no trace, so it can stay if the trace cannot be read or analysed.
  const dropTrace = (error: unknown): void => {
    reportError(error);
    setFailure(error);
    setTrace(null);
  };
  useErrorBoundary(dropTrace);
  useEffect(() => {
    if (hasTrace) loadEmbeddedTrace().then(setTrace, dropTrace);
  }, []);
  const data = useMemo(() => (trace === null ? firstScreen : { ...firstScreen, logs: trace.logs }), [trace]);
  const [selection, select] = useUrlSelection();
  return (
    <Highlighter.Provider value={highlightLines}>
      <Page data={data} trace={trace} selection={selection} onSelect={select}>
        {failure !== null && <FailureNotice name="The timeline, messages and logs" error={failure} />}
        {!hasTrace && (
          <p class="after">
            This run is too large for this report to include its timeline, messages and logs.
          </p>
        )}
      </Page>
    </Highlighter.Provider>
  );
}
