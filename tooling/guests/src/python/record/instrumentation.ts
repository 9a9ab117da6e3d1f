/** The simulator's half of the runner's `preemption.py`, `record.py`, `sources.py` and `loader.py`. */
import { getOrAdd, type Nanoseconds, type SourceLocation } from "@gossip-glomers/history";
import { toUserPath } from "../../files.ts";
import { ProcessRecorder } from "../../go/record/process-recorder.ts";
import { PreemptionSchedule } from "../../go/run/preemption-schedule.ts";
import type { GuestSystem } from "../../host/guest.ts";
import type { PlannedPause, ProcessInstrumentation } from "../../process/instrumentation.ts";
import { type Effect, ProtocolError, readNumber, readString } from "../../process/protocol.ts";
import type { Recorder } from "../../record/recorder.ts";
import type { PythonProgram } from "../program.ts";
import type { Compiler } from "./compiler.ts";

/** A turn passes few sites, and the schedule prefers the early ones. */
const SITE_COUNT = 100;

const MAX_OVERTAKERS = 4;

export interface InstrumentationOptions {
  readonly program: PythonProgram;
  readonly compiler: Compiler;
  readonly maxPauseMs: number;
  readonly recorder: Recorder | undefined;
}

export class PythonInstrumentation implements ProcessInstrumentation {
  readonly #system: GuestSystem;
  readonly #options: InstrumentationOptions;
  readonly #schedule: PreemptionSchedule;
  readonly #recorder: ProcessRecorder | undefined;
  readonly #userPaths = new Map<string, string>();
  #message: number | null = null;
  #pause: { start: Nanoseconds; message: number | null; overtakenBy: number[] } | null = null;

  constructor(system: GuestSystem, options: InstrumentationOptions) {
    this.#system = system;
    this.#options = options;
    this.#schedule = new PreemptionSchedule(options.maxPauseMs, system.sharedRandom.split("preemption"));
    const process = { toUserPath: (path: string) => this.#toUserPath(path), listOwnFrames: () => [] };
    this.#recorder = options.recorder?.addProcess(system, (log) => new ProcessRecorder(process, log));
  }

  beginTurn(messages: readonly number[]): PlannedPause | null {
    this.#message = messages[0] ?? null;
    this.#recorder?.beginTurn();
    for (const message of messages) this.#recorder?.noteInput(message);
    this.#recorder?.noteRead();
    if (this.#pause === null) return this.#schedule.plan(Math.floor(this.#system.now()), SITE_COUNT);
    if (this.#pause.overtakenBy.length < MAX_OVERTAKERS) this.#pause.overtakenBy.push(...messages);
    return null;
  }

  locate(effect: Effect): SourceLocation | undefined {
    if (effect[2] === undefined) return undefined;
    return { file: this.#toUserPath(readString(effect, 2)), line: readNumber(effect, 3) };
  }

  answer(effect: Effect): Uint8Array {
    return this.#options.compiler.compile(readString(effect, 2), this.#recorder !== undefined);
  }

  apply(effect: Effect): void {
    switch (effect[0]) {
      case "record":
        this.#recorder?.addRecord(readString(effect, 1));
        break;
      case "pause":
        this.#pause = { start: this.#system.now(), message: this.#message, overtakenBy: [] };
        this.#recorder?.notePreemption();
        this.#schedule.notePause(this.#system.now(), readNumber(effect, 1));
        break;
      case "resume":
        this.#reportPreemption(readString(effect, 1), readNumber(effect, 2));
        break;
      default:
        throw new ProtocolError(`the effect "${effect[0]}" is unknown`);
    }
  }

  #reportPreemption(path: string, line: number): void {
    const pause = this.#pause;
    if (pause === null) return;
    this.#pause = null;
    this.#recorder?.noteResumption();
    const text = this.#options.program.sources.get(path)?.text.split("\n")[line - 1] ?? "";
    const duration = Math.round(this.#system.now() - pause.start);
    const source = { file: this.#toUserPath(path), line, text: text.trim() };
    const { message, overtakenBy } = pause;
    this.#system.reportPreemption({ age: duration, duration, source, message, overtakenBy, gap: null });
  }

  #toUserPath(path: string): string {
    return getOrAdd(this.#userPaths, path, () => toUserPath(path, this.#options.program.directory));
  }
}
