/**
 * The workspace of one tab (a step, its code and its settings), and the rules for saving it.
 *
 * The first edit after the code was opened or replaced starts a new *version*, and later edits update that
 * version. So the starter code, the solution, a link and another tab never overwrite anything that the user
 * typed. Code that passes grading is also saved as a separate version, which never changes.
 *
 * A shared link opens a separate workspace. Edits to it are saved as a version, but it never changes the code
 * or the settings with which the step opens. A test that failed grading is shown as a *preview*, whose
 * settings temporarily override those of the workspace.
 *
 * The tab's `sessionStorage` holds its workspace under `glomers tab`, so that a reload restores it.
 */
import { findOwnBaseline } from "../lessons/baseline.ts";
import { getStarterCode, isSolution } from "../lessons/sources.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import type { LinkStatus, LoadedWorkspace } from "./load-workspace.ts";
import {
  createVersionId,
  getCopyId,
  isOurCode,
  type Origin,
  type SavedWork,
  type Version,
} from "./saved-work.ts";
import type { BufferedStorage } from "./storage.ts";
import {
  isSameWorkspace,
  parseSettings,
  type RunSettings,
  type Submission,
  type Workspace,
} from "./workspace.ts";

/** The workspace's origin. `otherUsersCode` is the link's code, or null if the user already has that code. */
type Source =
  | { readonly link: "opened"; readonly hash: string; readonly otherUsersCode: string | null }
  | { readonly link: Exclude<LinkStatus, "opened"> | null };

interface Preview {
  readonly settings: Omit<Workspace, "step" | "code">;
  readonly endsOnEdit: boolean;
}

const TAB_KEY = "glomers tab";

export class Session {
  readonly #saved: SavedWork;
  readonly #tabStorage: BufferedStorage;
  #workspace: Workspace;
  #source: Source = { link: null };
  #preview: Preview | null = null;
  #codeRevision = 0;
  /** The editor's code, if the user typed it. */
  #version: Version | null = null;
  /** The id under which edits are saved. Null until the first edit. */
  #versionId: string | null = null;

  constructor(saved: SavedWork, tabStorage: BufferedStorage, initial: LoadedWorkspace) {
    this.#saved = saved;
    this.#tabStorage = tabStorage;
    this.#workspace = initial.workspace;
    const { hash, sharedHash, state } = parseStoredTab(tabStorage.get(TAB_KEY)) ?? {};
    if (state !== undefined && sharedHash === initial.hash) {
      // The tab was reloaded after Share put a link in its URL. The workspace is still the user's own.
      this.open({ workspace: saved.loadWorkspace(this.#step), link: null, hash: this.hash }, state);
      this.recordSharedLink(initial.hash);
    } else if (state === undefined || hash !== initial.hash) {
      // The tab is new, or the user navigated to another URL.
      this.open(initial);
    } else if (initial.link === null && state.code === getStarterCode(this.#step)) {
      // The reloaded tab showed only the starter code, so load the code that other tabs may have saved since.
      // Keep this tab's settings.
      this.open(initial, { ...state, code: initial.workspace.code });
    } else {
      // The tab was reloaded, so restore what it showed.
      this.open(initial, state);
    }
  }

  get workspace(): Workspace {
    const workspace = this.link === "opened" ? this.#workspace : this.#withOwnBaseline(this.#workspace);
    return { ...workspace, ...this.#preview?.settings };
  }

  /** The code to grade. Unless it is a link's unchanged code, it is compared with the user's own baseline. */
  get submission(): Submission {
    const { isLinkCode } = this;
    const { step, code, baseline } = isLinkCode ? this.#workspace : this.#withOwnBaseline(this.#workspace);
    return { step, code, baseline, isLinkCode };
  }

  /** The URL fragment under which a reload finds this workspace. */
  get hash(): string {
    return this.#source.link === "opened" ? this.#source.hash : `#${this.#workspace.step}`;
  }

  /** Increases whenever the code is replaced by anything other than typing. */
  get codeRevision(): number {
    return this.#codeRevision;
  }

  get isPreview(): boolean {
    return this.#preview !== null;
  }

  get link(): LinkStatus | null {
    return this.#source.link;
  }

  /** Whether the editor shows someone else's code, unchanged. */
  get isLinkCode(): boolean {
    return this.#source.link === "opened" && this.#workspace.code === this.#source.otherUsersCode;
  }

  get #step(): Step {
    return getStep(this.#workspace.step);
  }

  /** @param resumed what the tab showed at this URL before a reload */
  open({ workspace, link, hash }: LoadedWorkspace, resumed: TabState | null = null): void {
    this.#keepVersion();
    this.#workspace = { ...workspace, ...resumed };
    this.#preview = null;
    this.#saved.saveLastStep(this.#step);

    const own = this.#withOwnBaseline(this.#saved.loadWorkspace(this.#step));
    const { code } = workspace;
    if (link !== "opened") {
      this.#source = { link };
    } else if (resumed === null && isSameWorkspace(workspace, own)) {
      // The user has opened their own link, for example in a new tab.
      this.#source = { link: null };
    } else {
      const isKnown = code === own.code || this.#saved.findVersion(this.#step, code) !== null;
      this.#source = { link, hash, otherUsersCode: isKnown ? null : code };
    }
    this.#startRevision();
    this.#saveTabState();
  }

  openStep(step: Step): void {
    this.open({ workspace: this.#saved.loadWorkspace(step), link: null, hash: `#${step.id}` });
  }

  editCode(code: string): void {
    const origin = this.#findOrigin(code);
    this.#workspace = { ...this.#workspace, code };
    // Do not save the link's code as the user's version if an undo has restored it.
    if (!this.isLinkCode) {
      this.#version = { code, origin, editedAt: Date.now() };
      this.#versionId ??= createVersionId();
      this.#saved.saveVersion(this.#step, this.#versionId, this.#version);
    }
    this.#saveCode();
  }

  /** Shows the starter code, the solution or an earlier version, in the user's own workspace. */
  replaceCode(code: string): void {
    if (this.link === "opened") this.openStep(this.#step);
    this.#keepVersion();
    this.#workspace = { ...this.#workspace, code };
    this.#saveCode();
    this.#startRevision();
  }

  changeSettings(settings: Partial<RunSettings>): void {
    if (this.#preview !== null) {
      this.#preview = { ...this.#preview, settings: { ...this.#preview.settings, ...settings } };
      return;
    }
    this.#workspace = { ...this.#workspace, ...settings };
    if (this.link !== "opened") this.#saved.saveSettings(this.#step, this.#workspace);
    this.#saveTabState();
  }

  /** Notes that Share has put a link in the URL, so that a reload does not mistake it for someone else's. */
  recordSharedLink(hash: string): void {
    if (this.link !== "opened") this.#saveTabState(hash);
  }

  /** @param endsOnEdit whether the run is unsuitable for repeating after every edit */
  startPreview({ options, seed, baseline }: Preview["settings"], endsOnEdit: boolean): void {
    this.#preview = { settings: { options, seed, baseline }, endsOnEdit };
  }

  endPreview(): void {
    this.#preview = null;
  }

  #withOwnBaseline(workspace: Workspace): Workspace {
    return { ...workspace, baseline: findOwnBaseline(workspace, this.#saved) };
  }

  #saveCode(): void {
    if (this.#preview?.endsOnEdit) this.endPreview();
    if (this.link !== "opened") {
      this.#source = { link: null };
      this.#saved.saveEditorCode(this.#step, this.#workspace.code);
    }
    this.#saveTabState();
  }

  #saveTabState(sharedHash?: string): void {
    const { code, options, seed } = this.#workspace;
    this.#tabStorage.set(TAB_KEY, JSON.stringify({ hash: this.hash, sharedHash, code, options, seed }));
  }

  #startRevision(): void {
    const { code } = this.#workspace;
    this.#codeRevision += 1;
    this.#versionId = null;
    if (this.isLinkCode || isOurCode(this.#step, code)) this.#version = null;
    else this.#version = this.#saved.findVersion(this.#step, code) ?? { code, origin: "own", editedAt: null };
  }

  /**
   * Saves the version that is about to leave the editor. If this tab did not create it, saves a copy, because
   * the tab that did may overwrite it with further edits.
   */
  #keepVersion(): void {
    const version = this.#version;
    if (version === null) return;
    this.#saved.saveVersion(this.#step, this.#versionId ?? getCopyId(version), version);
  }

  #findOrigin(editedCode: string): Origin {
    // Undoing a replacement is an edit that returns to a saved version.
    const version = this.#saved.findVersion(this.#step, editedCode);
    if (version !== null) return version.origin;
    if (this.isLinkCode) return "link";
    if (isSolution(this.#step, this.#workspace.code)) return "solution";
    return this.#version?.origin ?? "own";
  }
}

type TabState = Pick<Workspace, "code" | "options" | "seed">;

interface StoredTab {
  readonly state: TabState;
  /** The URL fragment at which the state was saved. */
  readonly hash: unknown;
  /** The link that Share made of the state. */
  readonly sharedHash: unknown;
}

/** Returns null unless the state is well formed. */
function parseStoredTab(json: string | null): StoredTab | null {
  const settings = parseSettings(json);
  if (json === null || settings === null) return null;
  const { hash, sharedHash, code }: Record<string, unknown> = JSON.parse(json);
  return typeof code === "string" ? { state: { ...settings, code }, hash, sharedHash } : null;
}
