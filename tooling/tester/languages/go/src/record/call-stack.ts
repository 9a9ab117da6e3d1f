/**
 * Tracks the active calls of one goroutine. The hooks do not report returns, so we compare the calls with the
 * real stack at each line.
 */
import { RunningCall } from "@gossip-glomers/host/record/calls";
import type { DraftLine } from "@gossip-glomers/host/record/drafts";
import type { OwnFrame } from "../run/source-lines.ts";

interface Entry {
  readonly call: RunningCall;
  readonly frame: OwnFrame | undefined;
  /** The number of the user's frames, up to and including this one. */
  readonly depth: number;
}

export class CallStack {
  readonly #entries: Entry[] = [];
  #starter: DraftLine | undefined;

  /** @param starter - the line that started the goroutine */
  constructor(starter?: DraftLine) {
    this.#starter = starter;
  }

  /**
   * Returns the call that runs a line.
   *
   * @param frames - the goroutine's stack, innermost first
   * @param name - the function's name, if this is its first line
   */
  locate(frames: readonly OwnFrame[], name: string | undefined): RunningCall {
    const entries = this.#entries;
    const maxDepth = name === undefined ? frames.length : frames.length - 1;
    const isRunning = ({ depth, frame }: Entry): boolean =>
      depth <= maxDepth && frames[frames.length - depth]?.functionText === frame?.functionText;
    entries.length = entries.findLastIndex(isRunning) + 1;
    const top = entries.at(-1);
    if (top?.depth === frames.length) return top.call;
    const call = new RunningCall(name ?? "", top?.call.latest ?? this.#starter);
    this.#starter = undefined;
    entries.push({ call, frame: frames[0], depth: frames.length });
    return call;
  }
}
