/** Prints one part's progress and verdict while the part runs. */
import type { Part, Verdict } from "@gossip-glomers/challenges";
import {
  createStyle,
  describeMeasures,
  renderOverviewFigures,
  renderOverviewLine,
} from "@gossip-glomers/report/terminal";
import type { Output } from "../../terminal/context.ts";
import type { DecidedPart, Decision, PartResult } from "../part-result.ts";
import { type PartProgress, renderForPipe } from "./part-progress.ts";
import type { StatusBoard } from "./status-board.ts";

/** Fits the longest id, `3d+f`, and a gap. */
const ID_COLUMN_WIDTH = 6;

/** Print progress rarely to a pipe, where lines cannot be overwritten. */
const PIPE_INTERVAL_MS = 15_000;

export interface DisplayOptions {
  /** Whether a part may take many seconds. Only then does piped output include progress lines. */
  readonly isSlow: boolean;
  /** Whether to print the verdicts as the rows of one table. */
  readonly isOverview: boolean;
  /** Whether the caller prints the failure reports, after all parts have ended. */
  readonly defersFailures: boolean;
  /** Whether the command runs only one part. */
  readonly isOnlyPart: boolean;
}

/** Where a part's text goes. */
interface Destination {
  readonly output: Pick<Output, "colours" | "interactive">;
  /** Shows temporary progress in a terminal. */
  readonly board: StatusBoard;
  /** Prints a permanent line. */
  readonly print: (text: string) => void;
}

export class PartPrinter {
  readonly #part: Part;
  readonly #display: DisplayOptions;
  readonly #board: StatusBoard;
  readonly #print: (text: string) => void;
  readonly #isPipe: boolean;
  readonly #palette: ReturnType<typeof createStyle>["palette"];
  readonly #label: string;
  #startedAtMs = performance.now();
  #lastPrintedAtMs = this.#startedAtMs;
  /** The interim result that accompanied the last progress line in a pipe. */
  #printedInterimResult: string | null = null;

  constructor(part: Part, display: DisplayOptions, { output, board, print }: Destination) {
    this.#part = part;
    this.#display = display;
    this.#board = board;
    this.#print = print;
    this.#isPipe = !output.interactive;
    this.#palette = createStyle(output.colours).palette;
    this.#label = part.id.padEnd(ID_COLUMN_WIDTH);
  }

  /** How long the part has run, excluding any wait for other parts. */
  get elapsedMs(): number {
    return performance.now() - this.#startedAtMs;
  }

  showStart(): void {
    this.showProgress({ text: "starting nodes" });
    // Announce the part in a pipe, where half a minute without output would look like a hang.
    if (this.#isPipe && this.#display.isSlow && !this.#display.isOverview)
      this.#print(renderForPipe(this.#label, { text: `testing ${this.#part.what}` }));
  }

  showProgress(progress: PartProgress): void {
    if (progress.notice !== undefined) this.#print(`↻ ${this.#label}${progress.notice}`);
    if (progress.decision !== undefined) {
      this.#lastPrintedAtMs = performance.now();
      this.#printShortfalls(progress.decision);
    }
    this.#board.update(this.#label, progress);
    if (this.#isPipe && this.#display.isSlow && !progress.isOnlyForTerminal) this.#printToPipe(progress);
  }

  /** Shows that the part is waiting for the other parts, and excludes the wait from its duration. */
  async showWait(wait: () => Promise<void>): Promise<void> {
    const waitStartedAtMs = performance.now();
    this.showProgress({ text: "waiting for the other parts" });
    await wait();
    this.#startedAtMs += performance.now() - waitStartedAtMs;
  }

  showResult(result: PartResult): void {
    const { red, yellow } = this.#palette;
    this.#board.remove(this.#label);
    switch (result.kind) {
      case "error":
        if (this.#needsFailureLine) this.#printLine(red("✗"), result.error);
        break;
      case "interrupted":
        this.#printLine(yellow("–"), `interrupted   ${result.store ?? ""}`.trimEnd());
        break;
      case "decided":
        this.#printDecided(result);
        break;
    }
    this.#board.draw();
  }

  /** A command's only part needs no failure line if the caller prints its report, which includes the verdict. */
  get #needsFailureLine(): boolean {
    return !(this.#display.defersFailures && this.#display.isOnlyPart);
  }

  #printToPipe(progress: PartProgress): void {
    if (performance.now() - this.#lastPrintedAtMs < PIPE_INTERVAL_MS) return;
    this.#lastPrintedAtMs = performance.now();
    const interimResult = progress.known ?? null;
    if (interimResult !== null && interimResult !== this.#printedInterimResult)
      this.#print(renderForPipe(this.#label, { text: interimResult }));
    this.#printedInterimResult = interimResult;
    this.#print(renderForPipe(this.#label, progress));
  }

  /** Prints why the part did not pass. This happens as soon as the verdict is known, before its report is ready. */
  #printShortfalls({ verdict, falseStart }: Decision): void {
    // Print nothing if an auto-detected program failed to start as a node. The caller may retry the part
    // another way.
    if (verdict.outcome === "passed" || falseStart !== null) return;
    const mark = verdict.outcome === "failed" ? this.#palette.red("✗") : this.#palette.yellow("?");
    const text = describeShortfalls(verdict);
    if (this.#needsFailureLine) {
      this.#printLine(mark, text);
    } else if (this.#isPipe) {
      // A terminal shows the verdict in its status line until the report is ready. A pipe has no status line,
      // so it gets a progress line.
      this.#print(renderForPipe(this.#label, { text: `${mark} ${text}` }));
    }
  }

  #printDecided(result: DecidedPart): void {
    const { verdict, report } = result;
    if (verdict.outcome === "passed") {
      const text = this.#display.isOverview
        ? renderOverviewFigures(this.#part, new Map(verdict.metrics))
        : describePass(this.#part, result);
      this.#printLine(this.#palette.green("✓"), text);
    }
    if (!this.#display.defersFailures && report.text !== "") this.#print(`\n${report.text}\n`);
  }

  #printLine(mark: string, text: string): void {
    const time = `${(this.elapsedMs / 1000).toFixed(1)} s`;
    if (this.#display.isOverview) this.#print(renderOverviewLine(mark, this.#part, time, text));
    else this.#print(`${mark} ${this.#label}${time}   ${text}`);
  }
}

function describeShortfalls({ screenShortfalls, environmentProblem }: Verdict): string {
  const text = screenShortfalls.join("; ");
  if (environmentProblem === null) return text;
  const { cause, reason } = environmentProblem;
  if (cause === "unsupported feature" || cause === "budget" || cause === "overload") return reason;
  return cause === "load" ? `${text}, on a busy machine` : `${text}; ${reason}`;
}

/**
 * Describes a pass without its notes, which are printed after all parts. Omits the run's folder if the page
 * URL already shows it.
 */
function describePass(part: Part, { verdict, report: { store, pageUrl, logs } }: DecidedPart): string {
  const measures = describeMeasures(part, new Map(verdict.metrics)) || "passed";
  if (pageUrl === null) return `${measures}   ${store ?? ""}`.trimEnd();
  return `${measures}\n  HTML  ${pageUrl}${logs === undefined ? "" : `\n  Logs  ${logs}`}`;
}
