/** The grid of the three panes, with handles to resize them. */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { LESSON_ID } from "./lesson.tsx";
import type { Pane } from "./pane-nav.tsx";
import { Splitter } from "./splitter.tsx";

interface Props {
  /** The pane that a narrow screen shows. */
  readonly pane: Pane | "all";
  readonly children: ComponentChildren;
}

export function Layout({ pane, children }: Props): JSX.Element {
  const [widthPercent, setWidthPercent] = useState<number | null>(null);
  const [heightPercent, setHeightPercent] = useState<number | null>(null);
  const sizes = {
    "--lesson-width": widthPercent === null ? undefined : `${widthPercent}%`,
    "--lesson-height": heightPercent === null ? undefined : `${heightPercent}%`,
  };
  // The handles come first, so that Tab reaches them before the editor and the report's many links.
  return (
    <main class={`layout shows-${pane}`} style={sizes}>
      <Splitter
        label="Width of the task and code"
        paneId={LESSON_ID}
        dimension="width"
        onResize={setWidthPercent}
      />
      <Splitter
        label="Height of the task"
        paneId={LESSON_ID}
        dimension="height"
        onResize={setHeightPercent}
      />
      {children}
    </main>
  );
}
