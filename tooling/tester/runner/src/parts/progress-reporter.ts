/** Reports a part's progress. Several of its runs may be in progress, but the user sees only one at a time. */
import { isAdvisory, nameRun, type Part, type PlannedRun } from "@gossip-glomers/challenges";
import { pluralize } from "@gossip-glomers/diagnostics";
import type { TestOptions } from "@gossip-glomers/engine";
import type { Observer } from "@gossip-glomers/simulator";
import type { TraceSink } from "@gossip-glomers/trace";
import { renderEarlyHeadline } from "../run/format-progress.ts";
import type { ExecutedRun } from "./execute-plan.ts";
import { LiveFigures } from "./live-figures.ts";
import { captionRun, observeRun, type RunListener, type RunProgress } from "./run-progress.ts";

/** The hooks through which one run reports its progress. */
interface RunHooks extends TraceSink {
  readonly observer: Observer;
  /** Call this before judging the run, because judging blocks this thread. */
  reportJudging(): void;
}

export class ProgressReporter {
  readonly #part: Part;
  readonly #onProgress: RunListener;
  readonly #isWatching: boolean;
  readonly #liveFigures: LiveFigures;
  /** The run that the user sees. */
  #followedRun: PlannedRun | null = null;
  /** A summary of the extra tests, shown during the official test. */
  #interimResult: string | null = null;
  /** The official test's latest figures. They are shown even while that test runs in the background. */
  #figures: readonly string[] = [];

  constructor(part: Part, onProgress: RunListener, { isWatching }: { readonly isWatching: boolean }) {
    this.#part = part;
    this.#onProgress = onProgress;
    this.#isWatching = isWatching;
    this.#liveFigures = new LiveFigures(part);
  }

  /** Shows this run's progress from now on. */
  follow(planned: PlannedRun, earlier: readonly ExecutedRun[]): void {
    this.#followedRun = planned;
    this.#interimResult = planned.kind === "official" ? this.#summarizeExtraTests(earlier) : null;
    this.#onProgress({
      stage: nameRun(planned.name),
      known: this.#interimResult,
      caption: captionRun(this.#part, planned),
      figures: this.#figures,
      text: "",
      ...(planned.kind !== "extra" && { fraction: 0 }),
    });
  }

  /** Returns the hooks for a run that is about to start. They report progress only while the run is followed. */
  observe(planned: PlannedRun, options: TestOptions): RunHooks {
    const caption = captionRun(this.#part, planned);
    const report = (progress: RunProgress): void => {
      if (planned.name !== this.#followedRun?.name) return;
      this.#onProgress({ ...progress, known: this.#interimResult, caption, figures: this.#figures });
    };
    const { observer, trace: counter } = observeRun(planned, options, report);
    const figureWatch = this.#liveFigures.watch(planned, options);
    return {
      observer: {
        progress: (latest) => {
          if (planned.kind === "official") this.#figures = figureWatch?.describe(latest.elapsed) ?? [];
          observer.progress?.(latest);
        },
      },
      write(event) {
        counter.write(event);
        figureWatch?.write(event);
      },
      reportJudging() {
        report({
          stage: nameRun(planned.name),
          text: `done; checking ${pluralize(counter.operations, "operation")}…`,
          isOnlyForTerminal: true,
        });
      },
    };
  }

  /** Returns null unless the extra tests have a clear result: they passed, or one found a data race. */
  #summarizeExtraTests(extraTests: readonly ExecutedRun[]): string | null {
    if (extraTests.some(({ evidence }) => isAdvisory(evidence.run) && evidence.problem !== null)) return null;
    const racing = extraTests.find(({ evidence }) => evidence.isOnlyRace);
    if (racing !== undefined) return renderEarlyHeadline(racing.run.outcome);
    const wasAnyTooShort = extraTests.some(({ evidence }) => evidence.inconclusiveReason === "too short");
    if (extraTests.length === 0 || wasAnyTooShort) return null;
    const next = this.#isWatching ? "Saving a file cancels the official test." : "Running the official test.";
    return `✓ The extra tests passed. ${next}`;
  }
}
