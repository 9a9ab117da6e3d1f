/**
 * Holds the workspace, and syncs it to the URL and `localStorage`.
 *
 * The URL contains the lesson step, so that the browser's back and forward buttons work. Code from a shared
 * link is saved only when the user edits it. The user's previous code for that step is then backed up in the
 * `earlier` slot.
 */
import { useEffect, useState } from "preact/hooks";
import { isSolution, isStarterCode } from "../lessons/sources.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import { loadCode, saveCode, saveLastStep } from "../workspace/storage.ts";
import { type RunSettings, restoreWorkspace, type Workspace } from "../workspace/workspace.ts";

interface State {
  readonly workspace: Workspace;
  readonly codeRevision: number;
  /** The settings to restore when a preview ends. Null unless a preview is shown. */
  readonly settingsBeforePreview: RunSettings | null;
}

export interface WorkspaceControls {
  readonly workspace: Workspace;
  /** Increases whenever the code is replaced by anything other than typing. */
  readonly codeRevision: number;
  readonly editCode: (code: string) => void;
  /** Replaces the code, after backing up the user's code in the `earlier` storage slot. */
  readonly replaceCode: (code: string) => void;
  readonly changeSettings: (settings: Partial<RunSettings>) => void;
  /**
   * Switches to other settings until the code changes. Used for official tests, which are too slow to rerun
   * on every edit.
   */
  readonly startPreview: (settings: RunSettings) => void;
  /** Null unless a preview is shown. */
  readonly endPreview: (() => void) | null;
  readonly goToStep: (step: Step) => void;
}

export function useWorkspace(initial: Workspace): WorkspaceControls {
  const [state, setState] = useState<State>({
    workspace: initial,
    codeRevision: 0,
    settingsBeforePreview: null,
  });
  const { workspace, codeRevision, settingsBeforePreview } = state;

  const open = (opened: Workspace): void =>
    setState((current) => ({
      workspace: opened,
      codeRevision: current.codeRevision + 1,
      settingsBeforePreview: null,
    }));
  useEffect(() => {
    const onPopState = (): void => void loadWorkspace(location.hash).then(open);
    addEventListener("popstate", onPopState);
    return () => removeEventListener("popstate", onPopState);
  }, []);
  useEffect(() => saveLastStep(workspace.step), [workspace.step]);

  /** Removes a shared link from the URL, because it no longer describes the changed workspace. */
  const dropSharedLink = (): void => {
    if (location.hash.includes("=")) history.replaceState(null, "", `#${workspace.step}`);
  };
  const changeSettings = (settings: Partial<RunSettings>): void => {
    dropSharedLink();
    setState((current) => ({ ...current, workspace: { ...current.workspace, ...settings } }));
  };
  const editCode = (code: string): void => {
    // Back up the saved code if the editor shows different code. This happens after opening a shared link.
    const saved = loadCode("code", workspace.step);
    if (saved !== null && saved !== workspace.code) saveAsEarlier(workspace.step, saved);
    saveCode("code", workspace.step, code);
    dropSharedLink();
    setState((current) => ({
      ...current,
      workspace: { ...current.workspace, ...current.settingsBeforePreview, code },
      settingsBeforePreview: null,
    }));
  };
  const endPreview = (): void => {
    changeSettings(settingsBeforePreview ?? {});
    setState((current) => ({ ...current, settingsBeforePreview: null }));
  };

  return {
    workspace,
    codeRevision,
    editCode,
    changeSettings,
    replaceCode(code) {
      saveAsEarlier(workspace.step, workspace.code);
      editCode(code);
      setState((current) => ({ ...current, codeRevision: current.codeRevision + 1 }));
    },
    startPreview(settings) {
      const before = { options: workspace.options, seed: workspace.seed };
      changeSettings(settings);
      setState((current) => ({ ...current, settingsBeforePreview: current.settingsBeforePreview ?? before }));
    },
    endPreview: settingsBeforePreview === null ? null : endPreview,
    goToStep(step) {
      history.pushState(null, "", `#${step.id}`);
      open(restoreWorkspace(step));
    },
  };
}

/**
 * Backs up the user's code. Skips the starter code and the solution, which have their own buttons and must
 * not overwrite the backup.
 */
function saveAsEarlier(stepId: string, code: string): void {
  const step = getStep(stepId);
  if (!isStarterCode(step, code) && !isSolution(step, code)) saveCode("earlier", stepId, code);
}
