/** The links beneath a diagram, which open the finding's other cases and the run's other findings. */

import type { Finding } from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import type { Case } from "./cases.ts";

/** Limits the "Also found" links. All findings are listed at the end of the page. */
const MAX_LINKED_FINDINGS = 4;

interface LinksProps {
  readonly shownCase: Case;
  readonly onShowCase: (finding: number, index?: number) => void;
  readonly findings: readonly Finding[];
}

export function CaseLinks({
  shownCase: { finding, index, hasNext },
  findings,
  onShowCase,
}: LinksProps): JSX.Element | null {
  const count = findings[finding]?.story.count ?? 1;
  return (
    <>
      {count > 1 && (
        <span>
          Case {index + 1} of {count}
        </span>
      )}
      {hasNext && (
        <button type="button" class="link" onClick={() => onShowCase(finding, index + 1)}>
          Next case
        </button>
      )}
      {!hasNext && index > 0 && index + 1 < count && <span>The report only counts the other cases.</span>}
      {index > 0 && (
        <button type="button" class="link" onClick={() => onShowCase(finding)}>
          Back to the first case
        </button>
      )}
    </>
  );
}

export function FindingLinks({ shownCase, findings, onShowCase }: LinksProps): JSX.Element | null {
  const others = [...findings.entries()].filter(([index]) => index !== shownCase.finding);
  if (others.length === 0) return null;
  return (
    <span>
      Also found:{" "}
      {others.slice(0, MAX_LINKED_FINDINGS).map(([index, { story }]) => (
        <button type="button" class="link" key={index} onClick={() => onShowCase(index)}>
          {story.headline}
        </button>
      ))}
    </span>
  );
}
