/**
 * The host's half of the hooks that find races and deadlocks in a Go program. The other half is in
 * `../instrumenter/hooks`. The hooks observe; this side decides when they preempt.
 */
import { parseConcurrencyFault, parsePreemption } from "@gossip-glomers/history";
import type { CreateInstrumentation, GoProcess, Instrumentation } from "./go-guest.ts";
import { FIRST_INSTRUMENTATION_CALL } from "./host-calls.ts";
import { PreemptionSchedule } from "./preemption-schedule.ts";

const CALLS = {
  attach: FIRST_INSTRUMENTATION_CALL,
  beginPause: FIRST_INSTRUMENTATION_CALL + 1,
  endPause: FIRST_INSTRUMENTATION_CALL + 2,
  reportFault: FIRST_INSTRUMENTATION_CALL + 3,
  reportPreemption: FIRST_INSTRUMENTATION_CALL + 4,
  findCaller: FIRST_INSTRUMENTATION_CALL + 5,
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
} as const;

const NO_MESSAGE = -1;

const decoder = new TextDecoder();
const encoder = new TextEncoder();

/** @param maxPauseMs - the longest preemption; with 0 there is none, and only waits are checked */
export function checkRacesAndLocks(maxPauseMs: number): CreateInstrumentation {
  return (process) => new HooksHost(process, maxPauseMs);
}

class HooksHost implements Instrumentation {
  readonly #process: GoProcess;
  readonly #schedule: PreemptionSchedule;
  /** The address of `Host`. It stays null if the program could not be instrumented. */
  #address: number | null = null;
  #round = 0;
  #plannedPauseMs = 0;
  #isPausing = false;

  constructor(process: GoProcess, maxPauseMs: number) {
    this.#process = process;
    this.#schedule = new PreemptionSchedule(maxPauseMs, process.system.sharedRandom.split("preemption"));
  }

  beforeEntry(message: number | null): void {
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

  handleCall(call: number, buffer: Uint8Array): number {
    const { system } = this.#process;
    switch (call) {
      case CALLS.attach:
        this.#address = buffer.byteOffset;
        this.#process.memory.writeInt64(this.#address + FIELDS.now, Math.floor(system.now()));
        break;
      case CALLS.beginPause:
        this.#isPausing = true;
        this.#schedule.notePause(system.now(), this.#plannedPauseMs);
        return this.#plannedPauseMs;
      case CALLS.endPause:
        this.#isPausing = false;
        break;
      case CALLS.reportFault:
        system.reportFault(parseConcurrencyFault(decoder.decode(buffer)));
        break;
      case CALLS.reportPreemption:
        system.reportPreemption(parsePreemption(decoder.decode(buffer)));
        break;
      case CALLS.findCaller: {
        const caller = this.#process.findCallerLine();
        encoder.encodeInto(caller?.file ?? "", buffer);
        return caller?.line ?? 0;
      }
    }
    return 0;
  }

  inspect(): void {
    if (this.#address === null) return;
    this.#process.invokeCallback(this.#process.memory.readUint32(this.#address + FIELDS.inspectCallback));
  }
}
