/**
 * Shows the status of running parts in a terminal. A step that reports nothing for a while gets an
 * elapsed-time counter.
 */
import type { Output } from "../../terminal/context.ts";
import { type PartProgress, renderForTerminal } from "./part-progress.ts";

const REDRAW_INTERVAL_MS = 1_000;

/**
 * The elapsed-time counter appears after this long without an update. The value must exceed one second,
 * because real-time runs report their progress once per second.
 */
const MIN_SILENCE_SECONDS = 2;

interface Entry {
  readonly progress: PartProgress;
  readonly reportedAtMs: number;
}

export class StatusBoard {
  readonly #output: Output;
  readonly #renderFooter: () => readonly string[];
  readonly #entries = new Map<string, Entry>();
  readonly #timer: NodeJS.Timeout | undefined;

  constructor(output: Output, renderFooter: () => readonly string[] = () => []) {
    this.#output = output;
    this.#renderFooter = renderFooter;
    if (output.interactive) this.#timer = setInterval(() => this.draw(), REDRAW_INTERVAL_MS).unref();
  }

  /** @param label - the part's id, padded */
  update(label: string, progress: PartProgress): void {
    this.#entries.set(label, { progress, reportedAtMs: performance.now() });
    this.draw();
  }

  /** Does not redraw. The caller prints the part's result first, and then redraws the board. */
  remove(label: string): void {
    this.#entries.delete(label);
  }

  draw(): void {
    const lines = [...this.#entries].map(([label, entry]) =>
      renderForTerminal(label, withSilence(entry), this.#output.columns),
    );
    this.#output.status([...lines, ...this.#renderFooter()].join("\n"));
  }

  close(): void {
    clearInterval(this.#timer);
    this.#output.status(null);
  }
}

function withSilence({ progress, reportedAtMs }: Entry): PartProgress {
  const seconds = Math.floor((performance.now() - reportedAtMs) / 1000);
  if (seconds < MIN_SILENCE_SECONDS) return progress;
  return { ...progress, text: `${progress.text}   for ${seconds} s`.trimStart() };
}
