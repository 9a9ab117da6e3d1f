/** Shows the headline and steps of a shrunk run. The original run appears below. */
import { parseTrace, runOfEvents } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ShrunkPage } from "../../page-data.ts";
import type { Headline } from "../../summary/run-summary.ts";
import { createSourceCorrector, Sources } from "../sources.ts";
import { CaseView } from "./case-view.tsx";
import { listCases } from "./cases.ts";

/** A shrunk run has one case, and the table of messages below shows the original run. */
const ignore = (): void => {};

export function ShrunkCase({
  shrunk: { caption, data, trace },
  original,
}: {
  readonly shrunk: ShrunkPage;
  /** The headline and the cause in the original run. */
  readonly original: Headline;
}): JSX.Element {
  const run = useMemo(() => runOfEvents(parseTrace(trace).events), [trace]);
  const correctSource = useMemo(() => createSourceCorrector(run, data.code), [run, data]);
  const [shownCase] = useMemo(() => listCases(data, null), [data]);
  const { headline, because } = shownCase ?? original;
  const news = [original.headline, original.because].filter(
    (text) => !["", headline, because].includes(text),
  );
  return (
    <div id="shrunk">
      <h1 tabIndex={-1}>{headline}</h1>
      {because !== "" && <p class="because">{because}</p>}
      <h2>{caption}</h2>
      {shownCase !== undefined && (
        <Sources.Provider value={correctSource}>
          <CaseView
            shownCase={shownCase}
            omissions={null}
            data={data}
            run={run}
            onShowCase={ignore}
            onShowSpan={undefined}
            onStepHover={undefined}
            onStepSelect={ignore}
          />
        </Sources.Provider>
      )}
      <h2>In the original run</h2>
      {news.length > 0 && <p class="lead">{news.join(" ")}</p>}
    </div>
  );
}
