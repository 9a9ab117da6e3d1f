/**
 * The simulator's side of the hooks that find races and deadlocks in a Go program. The Go side is in
 * `../instrumenter/hooks`. This side decides when to preempt, and forwards the hooks' reports.
 */

import type { Recorder } from "@gossip-glomers/host/record/recorder";
import { PreemptionSchedule } from "@gossip-glomers/host/simulation/preemption-schedule";
import { parseConcurrencyFault, parsePreemption } from "@gossip-glomers/trace";
import { ProcessRecorder } from "../record/process-recorder.ts";
import type { CreateInstrumentation, GoProcess, Instrumentation } from "./go-instance.ts";
import { FIRST_INSTRUMENTATION_CALL } from "./host-calls.ts";
import { findUserFrame } from "./source-lines.ts";

const CALLS = {
  attach: FIRST_INSTRUMENTATION_CALL,
  beginPause: FIRST_INSTRUMENTATION_CALL + 1,
  endPause: FIRST_INSTRUMENTATION_CALL + 2,
  reportFault: FIRST_INSTRUMENTATION_CALL + 3,
  reportPreemption: FIRST_INSTRUMENTATION_CALL + 4,
  findCaller: FIRST_INSTRUMENTATION_CALL + 5,
  record: FIRST_INSTRUMENTATION_CALL + 6,
  planExtraPause: FIRST_INSTRUMENTATION_CALL + 7,
} as const;

/** The byte offsets of the fields of `Host` in hooks.go. */
const FIELDS = {
  now: 0,
  message: 8,
  round: 16,
  siteCountdown: 20,
  lockCountdown: 24,
  siteCount: 28,
  inspectCallback: 32,
  isWatching: 36,
  isRecording: 37,
} as const;

const NO_MESSAGE = -1;

const decoder = new TextDecoder();
const encoder = new TextEncoder();

/**
 * @param maxPauseMs - the longest preemption. Pass 0 to disable preemption and check only for blocked
 * goroutines.
 */
export function checkRacesAndLocks(maxPauseMs: number, recorder?: Recorder): CreateInstrumentation {
  return (process) =>
    new HooksHost(
      process,
      maxPauseMs,
      recorder?.addProcess(process.system, (log) => new ProcessRecorder(process, log)),
    );
}

class HooksHost implements Instrumentation {
  readonly #process: GoProcess;
  readonly #schedule: PreemptionSchedule;
  readonly #recorder: ProcessRecorder | undefined;
  /** The address of `Host`. It stays null if the program could not be instrumented. */
  #address: number | null = null;
  #round = 0;
  #plannedPauseMs = 0;
  #isPausing = false;

  constructor(process: GoProcess, maxPauseMs: number, recorder: ProcessRecorder | undefined) {
    this.#process = process;
    this.#recorder = recorder;
    this.#schedule = new PreemptionSchedule(maxPauseMs, process.system.sharedRandom.split("preemption"));
  }

  beforeEntry(message: number | null): void {
    this.#recorder?.beginTurn();
    const address = this.#address;
    if (address === null) return;
    const { memory, system } = this.#process;
    const now = Math.floor(system.now());
    memory.writeInt64(address + FIELDS.now, now);
    memory.writeInt64(address + FIELDS.message, message ?? NO_MESSAGE);
    if (this.#isPausing) return;

    const pause = this.#schedule.plan(now, memory.readUint32(address + FIELDS.siteCount));
    memory.bytes[address + FIELDS.isWatching] = pause === null ? 0 : 1;
    if (pause === null) return;
    this.#plannedPauseMs = pause.pauseMs;
    memory.writeUint32(address + FIELDS.round, ++this.#round);
    memory.writeUint32(address + FIELDS.siteCountdown, pause.steps);
    memory.writeUint32(address + FIELDS.lockCountdown, pause.locks);
  }

  afterInput(message: number): void {
    this.#recorder?.noteInput(message);
  }

  beforeRead(): void {
    this.#recorder?.noteRead();
  }

  whenNotReading(): void {
    this.#recorder?.noteStall();
  }

  handleCall(call: number, buffer: Uint8Array): number {
    const { system } = this.#process;
    switch (call) {
      case CALLS.attach:
        this.#address = buffer.byteOffset;
        this.#process.memory.writeInt64(this.#address + FIELDS.now, Math.floor(system.now()));
        buffer[FIELDS.isRecording] = this.#recorder === undefined ? 0 : 1;
        break;
      case CALLS.planExtraPause: {
        const pauseMs = this.#schedule.planExtra(system.now());
        this.#plannedPauseMs = pauseMs ?? this.#plannedPauseMs;
        return pauseMs === null ? 0 : 1;
      }
      case CALLS.beginPause:
        this.#isPausing = true;
        this.#recorder?.notePreemption();
        this.#schedule.notePause(system.now(), this.#plannedPauseMs);
        system.beginPreemption(this.#plannedPauseMs);
        return this.#plannedPauseMs;
      case CALLS.endPause:
        this.#isPausing = false;
        this.#recorder?.noteResumption();
        break;
      case CALLS.reportFault:
        system.reportFault(parseConcurrencyFault(this.#readReport(buffer)));
        break;
      case CALLS.reportPreemption:
        system.reportPreemption(parsePreemption(this.#readReport(buffer)));
        break;
      case CALLS.findCaller: {
        const frames = this.#process.listOwnFrames();
        // The stack may contain only helpers that forward messages, for example after `go s.send(peer)`. Use
        // the outermost helper in that case.
        const caller = findUserFrame(frames) ?? frames.at(-1);
        encoder.encodeInto(caller?.programPath ?? "", buffer);
        return caller?.location.line ?? 0;
      }
      case CALLS.record:
        this.#recorder?.addRecord(decoder.decode(buffer));
        break;
    }
    return 0;
  }

  /**
   * Decodes a report, and converts its file paths to the user's paths. If the Go binary did this, the binary
   * and the run would depend on the user's directory.
   */
  #readReport(buffer: Uint8Array): string {
    const report: unknown = JSON.parse(decoder.decode(buffer), (key, value) =>
      key === "file" ? this.#process.toUserPath(value) : value,
    );
    return JSON.stringify(report);
  }

  inspect(): void {
    if (this.#address === null) return;
    this.#process.invokeCallback(this.#process.memory.readUint32(this.#address + FIELDS.inspectCallback));
  }
}
