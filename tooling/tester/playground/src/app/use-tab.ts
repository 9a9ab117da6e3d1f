/**
 * Connects the tab's state to Preact and to the URL. The URL names the workspace, so that back and forward
 * work.
 */
import { useLayoutEffect, useState } from "preact/hooks";
import { documentParsed } from "../embedded.ts";
import { WorkerRunner } from "../runner/worker-runner.ts";
import type { DisplayedRun } from "../state/displayed-run.ts";
import { Tab } from "../state/tab.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import { savedWork } from "../workspace/saved-work.ts";
import type { Session } from "../workspace/session.ts";

export interface TabControls {
  readonly tab: Tab;
  /** Makes a change that the user asked for. */
  readonly update: (change: () => void) => void;
}

export function useTab(
  session: Session,
  initialRun: DisplayedRun | null,
  createWorker: () => Worker,
): TabControls {
  const [, setRenderCount] = useState(0);
  const [tab] = useState(() => {
    const runner = new WorkerRunner(createWorker);
    void documentParsed.then(() => runner.startSpareWorker());
    const gradingRunner = new WorkerRunner(createWorker);
    const onChange = (): void => setRenderCount((count) => count + 1);
    return new Tab({ session, saved: savedWork, runner, gradingRunner, initialRun, onChange });
  });

  // A layout effect runs before the browser paints, so the worker can run during the paint.
  useLayoutEffect(() => {
    tab.refresh();
    addEventListener("popstate", async () => {
      const loaded = await loadWorkspace(location.hash);
      // The user may have moved on while the link was being decoded.
      if (loaded.hash !== location.hash) return;
      session.open(loaded);
      tab.refresh();
    });
    // Another tab has saved a version or solved a step.
    addEventListener("storage", () => tab.refresh());
    addEventListener("beforeunload", (event) => {
      if (savedWork.hasUnsavedCode) event.preventDefault();
    });
  }, []);

  const update = (change: () => void): void => {
    const previousHash = session.hash;
    change();
    if (session.hash !== previousHash) history.pushState(null, "", session.hash);
    // The URL may hold a damaged link, or one that Share created before this change.
    else if (session.hash !== location.hash) history.replaceState(null, "", session.hash);
    tab.refresh();
  };
  return { tab, update };
}
