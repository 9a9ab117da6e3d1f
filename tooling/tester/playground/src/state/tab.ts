/**
 * The state of one browser tab, without the DOM: the session, the short run of its workspace, and the grading
 * of its code. The components render `screen`, and `model.test.ts` checks it after random actions.
 */
import { mayPass } from "../lessons/grading.ts";
import type { Runner } from "../runner/runner.ts";
import type { SavedWork } from "../workspace/saved-work.ts";
import type { Session } from "../workspace/session.ts";
import type { Workspace } from "../workspace/workspace.ts";
import type { DisplayedRun } from "./displayed-run.ts";
import { Grader, type Grading, type GradingFailure } from "./grader.ts";
import { LiveRun } from "./live-run.ts";

export interface TabView {
  readonly workspace: Workspace;
  /** The run of exactly this workspace. Null while it is running. */
  readonly run: DisplayedRun | null;
  /** The grading of exactly this code. Null if it has not begun. */
  readonly grading: Grading | null;
}

interface TabOptions {
  readonly session: Session;
  readonly saved: SavedWork;
  readonly runner: Runner;
  readonly gradingRunner: Runner;
  /** A precomputed run of the session's workspace. */
  readonly initialRun: DisplayedRun | null;
  readonly onChange: () => void;
}

export class Tab {
  /** Call `refresh` after changing it. */
  readonly session: Session;
  readonly #liveRun: LiveRun;
  readonly #grader: Grader;
  readonly #onChange: () => void;

  constructor({ session, saved, runner, gradingRunner, initialRun, onChange }: TabOptions) {
    this.session = session;
    this.#onChange = onChange;
    this.#liveRun = new LiveRun(runner, () => this.refresh());
    this.#grader = new Grader(gradingRunner, saved, () => this.refresh());
    if (initialRun !== null) this.#liveRun.addResult(initialRun);
  }

  get screen(): TabView {
    const { workspace, submission } = this.session;
    return {
      workspace,
      run: this.#liveRun.findResult(workspace),
      grading: this.#grader.findGrading(submission),
    };
  }

  /** Starts the runs that the screen needs, and cancels the others. */
  refresh(): void {
    const { workspace, run } = this.screen;
    this.#liveRun.follow(workspace);
    this.#grader.follow(this.session.submission, run !== null && mayPass(workspace, run.response));
    this.#onChange();
  }

  editCode(code: string, isIncomplete: boolean): void {
    this.session.editCode(code);
    this.#liveRun.follow(this.session.workspace, isIncomplete);
    this.refresh();
  }

  runNow(): void {
    // A preview shows the failed run, so its failure must stay on screen.
    if (!this.session.isPreview) this.#grader.forgetFailure(this.session.submission);
    this.#liveRun.runNow();
  }

  showFailure({ run, workspace, displayed }: GradingFailure): void {
    if (displayed !== null) this.#liveRun.addResult(displayed);
    // An official test is too long to repeat after every edit, and the smoke run has too few requests to
    // measure limits.
    const { planned } = run;
    const endsOnEdit = planned !== null && (planned.kind !== "extra" || planned.name === "smoke");
    this.session.startPreview(workspace, endsOnEdit);
    this.refresh();
  }
}
