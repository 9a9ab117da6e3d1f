/** The right side of the page: the controls of the run, and below them its explanation. */
import type { RunCode } from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { getDurationSeconds, listNodes } from "../workspace/options.ts";
import { getKeyIgnoringPartition } from "./displayed-run.ts";
import { Explanation } from "./explanation.tsx";
import { RunControls, type RunControlsProps } from "./run-controls.tsx";

interface Props extends Omit<RunControlsProps, "displayed"> {
  readonly recordedCode?: RunCode | null;
  readonly onHighlightLine?: (line: number | null) => void;
  /** Shown below the controls, even during a slow run. */
  readonly notice?: ComponentChildren;
  /** Shown above the explanation. */
  readonly children?: ComponentChildren;
}

export function RunPanel({
  recordedCode = null,
  onHighlightLine,
  notice,
  children,
  ...controlsProps
}: Props): JSX.Element {
  const { workspace, runState, isRealTime = false } = controlsProps;
  const { isSlow, isStale, pendingError } = runState;
  const panel = useRef<HTMLElement>(null);

  // Hide a run from another step instead of showing it as stale, because its nodes differ.
  const isOfThisStep = runState.displayed?.workspace.step === workspace.step;
  const displayed = isOfThisStep && !isSlow ? runState.displayed : null;

  // Scroll to the top when a new explanation appears.
  const scrollKey = useMemo(() => displayed && getKeyIgnoringPartition(displayed.workspace), [displayed]);
  useLayoutEffect(() => panel.current?.scrollTo(0, 0), [scrollKey]);

  return (
    <section class="run-panel" aria-label="Run" ref={panel}>
      <RunControls {...controlsProps} displayed={displayed} />
      {notice}
      <div class={pendingError !== null || isStale ? "explanation stale" : "explanation"}>
        {isSlow ? <h1>{describeSlowRun(workspace.options, isRealTime)}</h1> : children}
        {displayed !== null && (
          <Explanation
            response={displayed.response}
            run={displayed.run}
            recordedCode={recordedCode}
            onHighlightLine={onHighlightLine}
            isScrolled={() => (panel.current?.scrollTop ?? 0) > 0}
          />
        )}
      </div>
    </section>
  );
}

function describeSlowRun(options: string, isRealTime: boolean): string {
  const nodeCount = listNodes(options).length;
  const nodes = nodeCount === 1 ? "1 node" : `${nodeCount} nodes`;
  return `Running ${nodes} for ${isRealTime ? "at least " : ""}${getDurationSeconds(options)} seconds …`;
}
