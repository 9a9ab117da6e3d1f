/**
 * The workspace of one tab, and the rules for saving it.
 *
 * The first edit after the code was opened or replaced starts a new version, and later edits update that version.
 * So the starter code, the solution, a link and another tab never overwrite anything that the user typed.
 *
 * Only the user changes their settings. A test that failed grading is shown as a *preview*, whose settings
 * temporarily override theirs. A link's settings are not saved.
 */
import { isSolution } from "../lessons/sources.ts";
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
import type { RunSettings, Workspace } from "./workspace.ts";

interface Preview {
  readonly userSettings: RunSettings;
  readonly endsOnEdit: boolean;
}

export class Session {
  readonly #saved: SavedWork;
  #workspace: Workspace;
  #codeRevision = 0;
  #preview: Preview | null = null;
  #link: LinkStatus | null = null;
  /** Someone else's code, as it arrived in the link. */
  #linkCode: string | null = null;
  /** The editor's code, if the user typed it. */
  #version: Version | null = null;
  /** The id under which edits are saved. Null until the first edit. */
  #versionId: string | null = null;

  constructor(saved: SavedWork, initial: LoadedWorkspace) {
    this.#saved = saved;
    this.#workspace = initial.workspace;
    this.open(initial);
  }

  get workspace(): Workspace {
    return this.#workspace;
  }

  /** Increases whenever the code is replaced by anything other than typing. */
  get codeRevision(): number {
    return this.#codeRevision;
  }

  get isPreview(): boolean {
    return this.#preview !== null;
  }

  /** The link that the page should mention. A link to the user's own code needs no mention. */
  get link(): LinkStatus | null {
    return this.#link;
  }

  /** Whether the editor shows someone else's code, unchanged. */
  get isLinkCode(): boolean {
    return this.#workspace.code === this.#linkCode;
  }

  get #step(): Step {
    return getStep(this.#workspace.step);
  }

  open({ workspace, link }: LoadedWorkspace): void {
    this.#keepVersion();
    this.#workspace = workspace;
    this.#preview = null;
    this.#saved.saveLastStep(this.#step);

    const { code } = workspace;
    const isKnown =
      code === this.#saved.loadWorkspace(this.#step).code ||
      this.#saved.findVersion(this.#step, code) !== null;
    const isShared = link === "opened" && !isKnown;
    this.#link = link === "opened" && isKnown ? null : link;
    this.#linkCode = isShared ? code : null;
    this.#startRevision();
  }

  openStep(step: Step): void {
    this.open({ workspace: this.#saved.loadWorkspace(step), link: null });
  }

  editCode(code: string): void {
    this.#version = { code, origin: this.#findOrigin(code), editedAt: Date.now() };
    this.#versionId ??= createVersionId();
    this.#saved.saveVersion(this.#step, this.#versionId, this.#version);
    if (this.#link !== "opened") this.#link = null;
    this.#setCode(code);
  }

  /** Shows the starter code, the solution or an earlier version. */
  replaceCode(code: string): void {
    this.#keepVersion();
    this.#link = null;
    this.#linkCode = null;
    this.#setCode(code);
    this.#startRevision();
  }

  changeSettings(settings: Partial<RunSettings>): void {
    this.#workspace = { ...this.#workspace, ...settings };
    if (this.#preview === null && !this.isLinkCode) this.#saved.saveSettings(this.#step, this.#workspace);
  }

  /** @param endsOnEdit whether the run is unsuitable for repeating after every edit */
  startPreview(settings: RunSettings, endsOnEdit: boolean): void {
    const { options, seed } = this.#preview?.userSettings ?? this.#workspace;
    this.#preview = { userSettings: { options, seed }, endsOnEdit };
    this.#workspace = { ...this.#workspace, ...settings };
  }

  endPreview(): void {
    this.#workspace = { ...this.#workspace, ...this.#preview?.userSettings };
    this.#preview = null;
  }

  #setCode(code: string): void {
    if (this.#preview?.endsOnEdit) this.endPreview();
    this.#workspace = { ...this.#workspace, code };
    this.#saved.saveEditorCode(this.#step, code);
  }

  #startRevision(): void {
    const { code } = this.#workspace;
    this.#codeRevision += 1;
    this.#versionId = null;
    if (this.isLinkCode || isOurCode(this.#step, code)) this.#version = null;
    else this.#version = this.#saved.findVersion(this.#step, code) ?? { code, origin: "own", editedAt: null };
  }

  /**
   * Saves the version that is about to leave the editor. If this tab did not create it, saves a copy, because the
   * tab that did may overwrite it with further edits.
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
