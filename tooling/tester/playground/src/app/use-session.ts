/** Connects the tab's session to Preact and to the URL. The URL contains the step, so that back and forward work. */
import { useEffect, useState } from "preact/hooks";
import type { Step } from "../lessons/steps.ts";
import { type LoadedWorkspace, loadWorkspace } from "../workspace/load-workspace.ts";
import { savedWork } from "../workspace/saved-work.ts";
import { Session } from "../workspace/session.ts";
import { isLink } from "../workspace/share-link.ts";

export interface SessionControls {
  /** Change it only inside `update`. */
  readonly session: Session;
  readonly update: (change: () => void) => void;
  readonly goToStep: (step: Step) => void;
}

export function useSession(initial: LoadedWorkspace): SessionControls {
  const [session] = useState(() => new Session(savedWork, initial));
  const [, setRenderCount] = useState(0);
  const rerender = (): void => setRenderCount((count) => count + 1);

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const openUrl = async (): Promise<void> => {
      session.open(await loadWorkspace(location.hash));
      rerender();
    };
    const confirmLeaving = (event: Event): void => {
      if (savedWork.hasUnsavedCode) event.preventDefault();
    };
    addEventListener("popstate", openUrl, { signal });
    // Another tab has saved a version or solved a step.
    addEventListener("storage", rerender, { signal });
    addEventListener("beforeunload", confirmLeaving, { signal });
    return () => controller.abort();
  }, []);

  return {
    session,
    update(change) {
      change();
      // Remove the link from the URL, so that a reload opens the user's changes. Keep it while the editor shows
      // the link's code, which is saved nowhere else.
      if (isLink(location.hash) && !session.isLinkCode) {
        history.replaceState(null, "", `#${session.workspace.step}`);
      }
      rerender();
    },
    goToStep(step) {
      history.pushState(null, "", `#${step.id}`);
      session.openStep(step);
      rerender();
    },
  };
}
