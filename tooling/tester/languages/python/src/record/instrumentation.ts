/**
 * Receives effects (such as pauses and waits) from an instrumented Python node, and dispatches them within
 * the simulator.
 */

import type { PlannedPause, ProcessInstrumentation } from "@gossip-glomers/host/process/instrumentation";
import { Pauses } from "@gossip-glomers/host/process/pauses";
import { type Effect, ProtocolError, readNumber, readString } from "@gossip-glomers/host/process/protocol";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import type { Chunk, SimulatedSystem } from "@gossip-glomers/host/simulation/simulated-process";
import {
  CONCURRENCY_UNITS,
  type LockCall,
  type Nanoseconds,
  type SourceLocation,
  WAIT_KINDS,
} from "@gossip-glomers/trace";
import type { PythonProgram } from "../program.ts";
import type { Compiler } from "./compiler.ts";
import { PythonRecorder } from "./python-recorder.ts";
import { readChoice, readMessage, SourceFiles } from "./source-files.ts";
import { findBlockedHandlers, findDeadlocks, type Hold, RELEASES, type Waiter } from "./waits.ts";

/** A rough upper bound on the preemption sites in one turn. */
const SITE_COUNT = 100;

export interface InstrumentationOptions {
  readonly program: PythonProgram;
  readonly compiler: Compiler;
  readonly maxPauseMs: number;
  readonly recorder: Recorder | undefined;
}

export class PythonInstrumentation implements ProcessInstrumentation {
  readonly #system: SimulatedSystem;
  readonly #compiler: Compiler;
  readonly #files: SourceFiles;
  readonly #pauses: Pauses;
  readonly #recorder: PythonRecorder | undefined;
  /**
   * The simulator's time at the start of each turn. The node reports indexes into this list instead of
   * timestamps, because its own clock runs ahead during a turn.
   */
  readonly #turnTimes: Nanoseconds[] = [];
  readonly #waiters: Waiter[] = [];

  constructor(system: SimulatedSystem, { program, compiler, maxPauseMs, recorder }: InstrumentationOptions) {
    this.#system = system;
    this.#compiler = compiler;
    this.#files = new SourceFiles(program);
    this.#pauses = new Pauses(system, maxPauseMs);
    this.#recorder = recorder?.addProcess(system, (log) => new PythonRecorder(log, this.#files));
  }

  beginTurn(input: Chunk): PlannedPause | null {
    this.#turnTimes.push(this.#system.now());
    this.#recorder?.beginTurn(input.messages);
    return this.#pauses.plan(SITE_COUNT);
  }

  locate(effect: Effect): SourceLocation | undefined {
    return effect[2] === undefined ? undefined : this.#files.readLocation(effect, 2);
  }

  answer(effect: Effect): Uint8Array {
    return this.#compiler.compile(readString(effect, 2), effect[3] === true);
  }

  apply(effect: Effect): void {
    const files = this.#files;
    switch (effect[0]) {
      case "pause":
        this.#pauses.begin(readNumber(effect, 1));
        this.#recorder?.notePause();
        break;
      case "resume": {
        const overtakenBy = effect.slice(4).map(Number);
        this.#pauses.end({ source: files.readLine(effect, 1), message: readMessage(effect, 3), overtakenBy });
        this.#recorder?.noteResumption();
        break;
      }
      case "wait":
        this.#waiters.push(this.#readWaiter(effect));
        break;
      case "hold": {
        const waiter = this.#waiters.at(-1);
        if (waiter !== undefined) waiter.hold = this.#readHold(effect);
        break;
      }
      case "inspected":
        this.#reportWaits();
        break;
      default:
        if (this.#recorder === undefined) throw new ProtocolError(`the effect "${effect[0]}" is unknown`);
        this.#recorder.apply(effect);
    }
  }

  #reportWaits(): void {
    for (const fault of findDeadlocks(this.#waiters)) this.#system.reportFault(fault);
    for (const fault of findBlockedHandlers(this.#waiters)) this.#system.reportFault(fault);
  }

  #readWaiter(effect: Effect): Waiter {
    const { goroutine, message, ...wait } = this.#readPosition(effect);
    const on = readChoice(effect, 7, WAIT_KINDS);
    return { strand: goroutine, message, wait: { ...wait, on, callee: readString(effect, 8) } };
  }

  #readHold(effect: Effect): Hold {
    return {
      lock: { ...this.#readPosition(effect), mutex: readString(effect, 7), isRead: false },
      release: readChoice(effect, 8, RELEASES),
      hasEnded: effect[9] === true,
      awaitedAs: readString(effect, 10),
    };
  }

  /**
   * Reads the fields common to `wait` and `hold` effects: the thread, its message, the age and the source
   * line.
   */
  #readPosition(effect: Effect): Omit<LockCall, "mutex" | "isRead"> {
    const since = this.#turnTimes[readNumber(effect, 4)] ?? this.#system.now();
    return {
      goroutine: readNumber(effect, 1),
      unit: readChoice(effect, 2, CONCURRENCY_UNITS),
      message: readMessage(effect, 3),
      age: Math.floor(this.#system.now()) - Math.floor(since),
      source: this.#files.readLine(effect, 5),
    };
  }
}
