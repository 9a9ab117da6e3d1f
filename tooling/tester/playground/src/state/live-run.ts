/**
 * Runs the node whenever the workspace changes: at once for a setting, and after a pause in typing for the
 * code.
 *
 * A result is stored with the workspace that produced it, and can only be read by naming an equal workspace.
 * So a response that arrives late never appears beside other code or other settings.
 */
import { createStoppedRun } from "@gossip-glomers/report/play";
import type { Runner } from "../runner/runner.ts";
import { isSameWorkspace, type Workspace } from "../workspace/workspace.ts";
import { createDisplayedRun, type DisplayedRun } from "./displayed-run.ts";

const TYPING_PAUSE_MS = 300;
/** After this time without an edit, incomplete code is treated as finished. */
const TYPING_STOPPED_MS = 5000;

const CANCELLED = createStoppedRun("The run was cancelled.", "Press Run to repeat it.");

export class LiveRun {
  readonly #runner: Runner;
  readonly #onChange: () => void;
  #workspace: Workspace | null = null;
  #result: DisplayedRun | null = null;
  /** Identifies the only request whose response is still wanted. */
  #requestId = 0;
  #typingTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(runner: Runner, onChange: () => void) {
    this.#runner = runner;
    this.#onChange = onChange;
  }

  /** Returns null until this workspace has a result. */
  findResult(workspace: Workspace): DisplayedRun | null {
    return this.#result !== null && isSameWorkspace(this.#result.workspace, workspace) ? this.#result : null;
  }

  /** Stores a run that the build or the grading has made, so that its workspace need not run again. */
  addResult(result: DisplayedRun): void {
    this.#result = result;
  }

  /**
   * Starts a run if the workspace has changed.
   *
   * @param isIncomplete whether an edit left the cursor at a gap, as in `node.send(other, )`
   */
  follow(workspace: Workspace, isIncomplete = false): void {
    const previous = this.#workspace;
    if (previous !== null && isSameWorkspace(previous, workspace)) return;
    this.#workspace = workspace;
    if (this.findResult(workspace) !== null) {
      this.#cancel();
    } else if (previous?.step === workspace.step && previous.code !== workspace.code) {
      // The older code may be in an endless loop, so the new run must not queue behind it.
      this.#cancel();
      const delayMs = isIncomplete ? TYPING_STOPPED_MS : TYPING_PAUSE_MS;
      this.#typingTimer = setTimeout(() => this.#start(workspace), delayMs);
    } else {
      // Do not cancel, because a dragged partition would then restart the worker many times per second.
      void this.#start(workspace);
    }
  }

  runNow(): void {
    if (this.#workspace === null) return;
    this.#result = null;
    void this.#start(this.#workspace);
    this.#onChange();
  }

  #cancel(): void {
    clearTimeout(this.#typingTimer);
    this.#requestId += 1;
    this.#runner.cancel();
  }

  async #start(workspace: Workspace): Promise<void> {
    clearTimeout(this.#typingTimer);
    this.#requestId += 1;
    const requestId = this.#requestId;
    const request = await this.#runner.prepare(workspace);
    if (requestId !== this.#requestId) return;
    const startedAt = performance.now();
    const response = request.kind === "stopped" ? request : await this.#runner.run(request);
    if (requestId !== this.#requestId) return;
    this.#result = createDisplayedRun(workspace, response ?? CANCELLED, performance.now() - startedAt);
    this.#onChange();
  }
}
