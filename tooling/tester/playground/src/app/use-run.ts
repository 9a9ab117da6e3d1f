/**
 * Runs the node whenever the workspace changes. The displayed run belongs to the current workspace, or is marked
 * as stale.
 *
 * Changing a setting starts a run immediately. Editing the code starts a run after a pause in typing.
 * Half-written code usually fails, so a new error first appears as `pendingError` while the previous result
 * stays visible. The error replaces that result if the user stops typing for longer, or asks for a run.
 */

import type { LineNote, RunResponse } from "@gossip-glomers/report/play";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { describeFailure } from "../lessons/grading.ts";
import type { Runner } from "../runner/runner.ts";
import { isSameWorkspace, type Workspace } from "../workspace/workspace.ts";
import { createDisplayedRun, type DisplayedRun, getKeyIgnoringPartition } from "./displayed-run.ts";

const TYPING_PAUSE_MS = 300;
/** After this time without an edit, unfinished code is treated as finished. */
const TYPING_STOPPED_MS = 5000;
/**
 * After this long, hide the previous result so that it is not mistaken for the new run's. Most runs finish
 * sooner.
 */
const SLOW_RUN_MS = 400;

export interface RunState {
  readonly displayed: DisplayedRun | null;
  /** Also true during the pause after an edit. */
  readonly isRunning: boolean;
  readonly isSlow: boolean;
  /** Whether the displayed run is about other code or other settings. */
  readonly isStale: boolean;
  /** A new error in code that the user may still be typing. */
  readonly pendingError: LineNote | null;
  readonly runNow: () => void;
  /** Shows a run that was made elsewhere. */
  readonly display: (run: DisplayedRun) => void;
}

/** The state that does not affect rendering. */
interface Scheduling {
  lastStarted: Workspace | null;
  /** Several can be pending at once, because the runner queues a request behind the running one. */
  pendingRequestCount: number;
  /** Fires when the user pauses typing. It either starts a run or shows the pending error. */
  typingTimer: number;
  slowTimer: number;
}

/** @param incompleteCode the code, if the last edit left the cursor at a gap, as in `node.send(other, )` */
export function useRun(
  runner: Runner,
  workspace: Workspace,
  initialRun: DisplayedRun | null,
  incompleteCode: { readonly current: string | null } = { current: null },
): RunState {
  const [displayed, setDisplayed] = useState(initialRun);
  const [isRunning, setRunning] = useState(initialRun === null);
  const [isSlow, setSlow] = useState(false);
  const [pendingError, setPendingError] = useState<LineNote | null>(null);
  const { current: scheduling } = useRef<Scheduling>({
    lastStarted: initialRun?.workspace ?? null,
    pendingRequestCount: 0,
    typingTimer: 0,
    slowTimer: 0,
  });

  // The functions below close over this render's workspace, and may finish after a later render.
  const latestWorkspace = useRef(workspace);
  latestWorkspace.current = workspace;
  const isLatest = (): boolean => isSameWorkspace(latestWorkspace.current, workspace);

  const markIdle = (): void => {
    clearTimeout(scheduling.slowTimer);
    setRunning(false);
    setSlow(false);
  };
  const cancelRequest = (): void => {
    clearTimeout(scheduling.slowTimer);
    if (scheduling.pendingRequestCount > 0) runner.cancel();
  };

  const handleResponse = (response: RunResponse, elapsedMs: number, isAfterTyping: boolean): void => {
    const reveal = (): void => {
      setPendingError(null);
      setDisplayed(createDisplayedRun(workspace, response, elapsedMs));
    };
    // Only the latest response marks the page as idle. Older responses are still shown, so that the page
    // updates while the user drags a partition.
    if (isLatest()) markIdle();
    const previous = displayed?.workspace.step === workspace.step ? displayed.response : null;
    const newError = isAfterTyping && previous !== null ? findNewCodeError(response, previous) : null;
    if (newError === null) {
      reveal();
    } else if (isLatest()) {
      setPendingError(newError);
      scheduling.typingTimer = window.setTimeout(reveal, TYPING_STOPPED_MS);
    }
  };

  const startRun = async (isAfterTyping: boolean): Promise<void> => {
    clearTimeout(scheduling.typingTimer);
    scheduling.lastStarted = workspace;
    const request = await runner.prepare(workspace);
    if (!isLatest()) return;
    if (request.kind === "stopped") return handleResponse(request, 0, isAfterTyping);

    setRunning(true);
    clearTimeout(scheduling.slowTimer);
    scheduling.slowTimer = window.setTimeout(() => setSlow(true), SLOW_RUN_MS);
    const startedAt = performance.now();
    scheduling.pendingRequestCount += 1;
    const response = await runner.run(request);
    scheduling.pendingRequestCount -= 1;
    if (response !== null) handleResponse(response, performance.now() - startedAt, isAfterTyping);
  };

  // A layout effect runs before the browser paints, so the worker can run during the paint.
  useLayoutEffect(() => {
    clearTimeout(scheduling.typingTimer);
    if (displayed !== null && isSameWorkspace(displayed.workspace, workspace)) {
      cancelRequest();
      setPendingError(null);
      markIdle();
      return;
    }
    setRunning(true);
    const { lastStarted } = scheduling;
    const isEdit = lastStarted?.step === workspace.step && lastStarted.code !== workspace.code;
    if (!isEdit) {
      void startRun(false);
      return;
    }
    // The older code may be in an endless loop, so the new run must not queue behind it.
    cancelRequest();
    const delayMs = incompleteCode.current === workspace.code ? TYPING_STOPPED_MS : TYPING_PAUSE_MS;
    scheduling.typingTimer = window.setTimeout(() => startRun(true), delayMs);
  }, [workspace]);

  const isOutdated =
    displayed !== null && getKeyIgnoringPartition(displayed.workspace) !== getKeyIgnoringPartition(workspace);
  return {
    displayed,
    isRunning,
    isSlow,
    isStale: isRunning && (isOutdated || pendingError !== null),
    pendingError,
    runNow: () => void startRun(false),
    display: setDisplayed,
  };
}

/**
 * Returns the code error if it is new. If the previous run had the same error, the current edit did not cause
 * it.
 */
function findNewCodeError(response: RunResponse, previous: RunResponse): LineNote | null {
  const error = findCodeError(response);
  return error?.text === findCodeError(previous)?.text ? null : error;
}

/** Returns the error in the code that made a run fail, if there is one. */
function findCodeError(response: RunResponse): LineNote | null {
  if (response.kind === "finished") return describeFailure(response) === null ? null : response.error;
  const { headline, line, isCodeError } = response;
  return isCodeError && line !== null ? { line, text: headline } : null;
}
