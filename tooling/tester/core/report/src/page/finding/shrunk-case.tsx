/**
 * Shows the headline and steps of a shrunk run: a smaller run with the same failure. The original appears
 * below.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ShrunkPage } from "../../page-data.ts";
import type { Headline } from "../../summary/run-summary.ts";
import { Sources } from "../sources.ts";
import { useShrunkRun } from "../use-shrunk-run.ts";
import { CaseView } from "./case-view.tsx";
import { listCases } from "./cases.ts";

/** A shrunk run has only one case, so nothing handles links to other cases. */
const ignore = (): void => {};

interface Props {
  readonly shrunk: ShrunkPage;
  /** The headline and the cause in the original run. */
  readonly original: Headline;
  /** See `CaseView`. */
  readonly isActive: boolean;
  readonly onActivate: () => void;
  readonly onStepSelect: (step: StoryStep | null) => void;
}

export function ShrunkCase({ shrunk, original, isActive, onActivate, onStepSelect }: Props): JSX.Element {
  const { caption, data } = shrunk;
  const { run, correctSource } = useShrunkRun(shrunk);
  const [shownCase] = useMemo(() => listCases(data, null), [data]);
  const { headline, because } = shownCase ?? original;
  const differingTexts = [original.headline, original.because].filter(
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
            onStepSelect={onStepSelect}
            isActive={isActive}
            onActivate={onActivate}
          />
        </Sources.Provider>
      )}
      <h2>In the original run</h2>
      {differingTexts.length > 0 && <p class="lead">{differingTexts.join(" ")}</p>}
    </div>
  );
}
