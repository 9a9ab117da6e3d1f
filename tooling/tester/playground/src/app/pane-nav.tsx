/** Navigation between the panes on a narrow screen. The style sheet hides it on a wide one. */
import type { JSX } from "preact";

export type Pane = "lesson" | "code" | "run";

const PANES: readonly { readonly pane: Pane; readonly label: string }[] = [
  { pane: "lesson", label: "Lesson" },
  { pane: "code", label: "Code" },
  { pane: "run", label: "Run" },
];

interface NavProps {
  readonly pane: Pane;
  /** Null if no run is shown. */
  readonly hasRunPassed: boolean | null;
  readonly onSelect: (pane: Pane) => void;
}

export function PaneNav({ pane: currentPane, hasRunPassed, onSelect }: NavProps): JSX.Element {
  return (
    <nav class="panes" aria-label="Parts of the page">
      {PANES.map(({ pane, label }) => (
        <button
          type="button"
          key={pane}
          aria-current={pane === currentPane ? "true" : undefined}
          onClick={() => onSelect(pane)}
        >
          {label}
          {pane === "run" && hasRunPassed !== null && <em class={hasRunPassed ? "good" : "bad"} />}
        </button>
      ))}
    </nav>
  );
}

interface LinksProps {
  /** The headline of the step's last run, if it failed. */
  readonly failure: string | null;
  readonly onSelect: (pane: Pane) => void;
}

/** Leads from the end of the lesson to the other panes. */
export function PaneLinks({ failure, onSelect }: LinksProps): JSX.Element {
  return (
    <div class="pane-links">
      <button type="button" class="primary" onClick={() => onSelect("code")}>
        See the code
      </button>
      {failure !== null && (
        <button type="button" class="last-run" onClick={() => onSelect("run")}>
          <span class="bad">See the last run</span>
          {failure}
        </button>
      )}
    </div>
  );
}
