/** The right side of the page: the controls of the run, and below them its explanation. */
import type { RunCode } from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { getDurationSeconds, listNodes } from "../workspace/options.ts";
import { Explanation } from "./explanation.tsx";
import { RunControls, type RunControlsProps } from "./run-controls.tsx";

interface Props extends RunControlsProps {
  readonly recordedCode?: RunCode | null;
  readonly onHighlightLine?: (line: number | null) => void;
  /** Shown below the controls. */
  readonly notice: ComponentChildren;
  /** Shown above the explanation. */
  readonly children?: ComponentChildren;
}

export function RunPanel(props: Props): JSX.Element {
  const { workspace, displayed, isRealTime = false, recordedCode = null, onHighlightLine } = props;
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => void panel.current?.scrollTo(0, 0), [displayed]);
  return (
    <section class="run-panel" aria-label="Run" ref={panel}>
      <RunControls {...props} />
      {props.notice}
      <div class="explanation">
        {props.children}
        {displayed === null ? (
          <h1 class="running">{describePendingRun(workspace.options, isRealTime)}</h1>
        ) : (
          <Explanation
            response={displayed.response}
            run={displayed.run}
            recordedCode={recordedCode}
            onHighlightLine={onHighlightLine}
          />
        )}
      </div>
    </section>
  );
}

function describePendingRun(options: string, isRealTime: boolean): string {
  const nodeCount = listNodes(options).length;
  const nodes = nodeCount === 1 ? "1 node" : `${nodeCount} nodes`;
  return `Running ${nodes} for ${isRealTime ? "at least " : ""}${getDurationSeconds(options)} seconds …`;
}
