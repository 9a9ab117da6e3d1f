/** Describes the progress of one run of a part. */
import { formatMetric, nameRun, type Part, type PlannedRun, planRuns } from "@gossip-glomers/challenges";
import { MessageCounter, type TestOptions } from "@gossip-glomers/engine";
import { type Progress, seconds } from "@gossip-glomers/simulator";
import { formatProgress } from "../run/format-progress.ts";
import type { RunControls } from "../run/run-test.ts";

export interface RunProgress {
  /** A one-sentence interim result. The final result replaces it, so that the user sees only one verdict. */
  readonly known?: string | null;
  /** A heading that explains the stage. A terminal shows it until `known` is set. */
  readonly caption?: string | null;
  /** The name of the current run, or of another long task. */
  readonly stage?: string;
  /** How much of a long stage is done. */
  readonly fraction?: number;
  /** The official test's messages per operation so far. A terminal prefers `figures`. */
  readonly cost?: string | undefined;
  readonly text: string;
  /** The official test's figures so far, also while it runs in the background. Only a terminal shows them. */
  readonly figures?: readonly string[];
  /** A permanent line, which later progress does not overwrite. */
  readonly notice?: string;
  /** Marks a minor step that piped output omits. */
  readonly isOnlyForTerminal?: boolean;
}

/** Is called about once a second. */
export type RunListener = (progress: RunProgress) => unknown;

/**
 * Explains a run's purpose, since users first see its name here. Returns null for the official test, which
 * shows a summary instead.
 */
export function captionRun(part: Part, { name, kind }: PlannedRun): string | null {
  if (name === "process") return "Running your program as a process, to confirm the pass.";
  if (name === "no services") return "Your nodes use a service. Testing whether they need its replies.";
  if (kind === "follow-up") return "Some requests got no reply. Testing again without partitions.";
  if (kind === "official") return null;
  const extraTests = planRuns(part).filter((run) => run.kind === "extra");
  const position = extraTests.findIndex((run) => run.name === name) + 1;
  return `Extra test ${position} of ${extraTests.length}, to catch common bugs early.`;
}

/**
 * Reports the progress of one run. For the official test, this includes the messages per operation so far.
 */
export function observeRun(
  planned: PlannedRun,
  { timeLimitSeconds }: TestOptions,
  onProgress: RunListener,
): Required<Pick<RunControls, "observer">> & { readonly trace: MessageCounter } {
  const { kind } = planned;
  const timeLimit = seconds(timeLimitSeconds);
  const counter = new MessageCounter();
  let previous: Progress | null = null;
  function progress(latest: Progress): void {
    const { messages, operations } = counter;
    const hasCost = kind === "official" && messages > 0 && operations > 0;
    const cost = hasCost ? `${formatMetric("msgs/op", messages / operations, 3)} messages/op` : undefined;
    const text = formatProgress(latest, previous, timeLimit);
    previous = latest;
    onProgress({
      stage: nameRun(planned.name),
      cost,
      text,
      ...(kind !== "extra" && { fraction: latest.elapsed / timeLimit }),
    });
  }
  return { observer: { progress }, trace: counter };
}
