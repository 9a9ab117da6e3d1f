/**
 * Dispatches each effect that an instrumented Rust node reports to its handler in the simulator:
 *
 *     stack ID OFFSETS             defines a stack: its return addresses in the executable, innermost first
 *     out BYTES [STACK]            has a stack only when replaying a failure, and only if it begins a line
 *     unsupported ACTION STACK     `divergence` has the same form
 *     ran THREAD                   the effects that follow are this thread's
 *     read                         the thread has read from stdin
 *     pause MS, resume STACK       the thread is preempted; the thread resumes
 *     spun CALLS                   a spinning thread naps again, after this many calls to the shim
 *     inspecting, inspected        these enclose one `blocked` for each thread, at the end of the run
 *     blocked STACK TIMED          where the thread waits; TIMED is 1 if the wait has a deadline
 *
 * A recording has these too:
 *
 *     ask OFFSET                   asks whether the basic block at this offset is user code (byte 1 if so)
 *     blocks OFFSETS               the thread has begun these blocks
 *     stops STACK                  the thread is about to block or be paused
 *     started THREAD               the thread has started another thread
 *     timer                        a timer is due in this turn
 */

import type { PlannedPause, ProcessInstrumentation } from "@gossip-glomers/host/process/instrumentation";
import { Pauses } from "@gossip-glomers/host/process/pauses";
import { type Effect, ProtocolError, readNumber, readString } from "@gossip-glomers/host/process/protocol";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import type { Chunk, SimulatedSystem } from "@gossip-glomers/host/simulation/simulated-process";
import type { SourceLocation } from "@gossip-glomers/trace";
import { type FrameTable, findCall, type Stack } from "./frames.ts";
import { ProcessRecorder } from "./process-recorder.ts";
import { Senders, type SourceReader } from "./senders.ts";
import type { StatementTable } from "./statements.ts";
import { Threads } from "./threads.ts";
import { findBlockedThreads, type Waiter } from "./waits.ts";

/**
 * A rough upper bound on how many points in one turn allow preemption. These points are allocations (a
 * hundred or more per turn) and tokio's atomic operations (about as many).
 */
const SITE_COUNT = 300;

/**
 * We count this many calls to the shim as one simulator step, because they take about as long. The budget's
 * `timersPerSecond` then limits a spinning thread too.
 */
const CALLS_PER_STEP = 128;

export interface InstrumentationOptions {
  readonly frames: FrameTable;
  readonly reader: SourceReader;
  readonly statements: StatementTable;
  readonly maxPauseMs: number;
  readonly recorder: Recorder | undefined;
  /** Counts a step of the node against the run's budget. */
  readonly countStep: () => void;
}

export class RustInstrumentation implements ProcessInstrumentation {
  readonly #system: SimulatedSystem;
  readonly #frames: FrameTable;
  readonly #senders: Senders;
  readonly #statements: StatementTable;
  readonly #pauses: Pauses;
  readonly #recorder: ProcessRecorder | undefined;
  readonly #countStep: () => void;
  readonly #threads = new Threads();
  readonly #stacks = new Map<number, Stack>();
  #running = 0;
  /** Null until the run is over. */
  #waiters: Waiter[] | null = null;

  constructor(system: SimulatedSystem, options: InstrumentationOptions) {
    const { frames, reader, statements, maxPauseMs, recorder, countStep } = options;
    this.#countStep = countStep;
    this.#system = system;
    this.#frames = frames;
    this.#senders = new Senders(reader);
    this.#statements = statements;
    this.#pauses = new Pauses(system, maxPauseMs);
    this.#recorder = recorder?.addProcess(system, (log) => new ProcessRecorder(log, statements));
  }

  beginTurn(input: Chunk): PlannedPause | null {
    this.#threads.beginTurn(this.#system.now(), input);
    this.#recorder?.attribution.beginTurn(input.messages);
    if (input.messages.length > 0) this.#recorder?.stalls.noteInput();
    return this.#pauses.plan(SITE_COUNT);
  }

  locate(effect: Effect): SourceLocation | undefined {
    this.#threads.noteSend();
    const stack = effect[2] === undefined ? undefined : this.#readStack(effect, 2);
    this.#recorder?.noteWrite(this.#running, stack ?? []);
    if (stack === undefined) return undefined;
    this.#recorder?.addCall(this.#running, stack);
    return this.#senders.find(readString(effect, 1), stack);
  }

  locateCall(effect: Effect): SourceLocation | undefined {
    return findCall(this.#readStack(effect, 2))?.source;
  }

  answer(effect: Effect): Uint8Array {
    const statements = this.#statements.list(this.#frames.resolve([readNumber(effect, 1)]));
    return Uint8Array.of(Number(statements.length > 0));
  }

  apply(effect: Effect): void {
    switch (effect[0]) {
      case "stack":
        this.#stacks.set(readNumber(effect, 1), this.#frames.resolve(readOffsets(effect, 2)));
        break;
      case "ran":
        this.#running = readNumber(effect, 1);
        if (this.#waiters === null) this.#threads.noteRun(this.#running);
        this.#recorder?.noteRun(this.#running);
        break;
      case "read":
        this.#threads.noteRead();
        this.#recorder?.attribution.noteRead(this.#running);
        this.#recorder?.stalls.noteRead(this.#running);
        break;
      case "blocks":
        for (const offset of readOffsets(effect, 1))
          this.#recorder?.addBlock(this.#running, this.#frames.resolve([offset]));
        break;
      case "stops":
        this.#recorder?.addStop(
          this.#running,
          this.#readStack(effect, 1),
          this.#threads.isMainLoop(this.#running),
        );
        break;
      case "started":
        this.#recorder?.attribution.noteStart(this.#running, readNumber(effect, 1));
        break;
      case "timer":
        this.#recorder?.attribution.noteTimer();
        break;
      case "pause":
        this.#pauses.begin(readNumber(effect, 1));
        this.#threads.beginPause();
        this.#recorder?.beginPause(this.#running);
        break;
      case "resume":
        this.#reportPause(this.#readStack(effect, 1));
        this.#recorder?.endPause(this.#running);
        break;
      case "spun":
        for (let calls = readNumber(effect, 1); calls >= CALLS_PER_STEP; calls -= CALLS_PER_STEP)
          this.#countStep();
        break;
      case "inspecting":
        this.#waiters = [];
        break;
      case "blocked":
        this.#addWaiter(effect);
        break;
      case "inspected":
        for (const fault of findBlockedThreads(this.#waiters ?? [], this.#system.now()))
          this.#system.reportFault(fault);
        break;
      default:
        throw new ProtocolError(`the effect "${effect[0]}" is unknown`);
    }
  }

  /**
   * Reports a pause. Skips pauses inside the async runtime, because they have no line of user code to show.
   */
  #reportPause(stack: Stack): void {
    const source = findCall(stack)?.source;
    const pause = this.#threads.endPause();
    this.#pauses.end(source === undefined ? null : { ...pause, source });
  }

  #addWaiter(effect: Effect): void {
    const hasDeadline = readNumber(effect, 2) === 1;
    const call = findCall(this.#readStack(effect, 1));
    if (call === undefined) return;
    this.#waiters?.push({ ...this.#threads.summarize(this.#running), call, hasDeadline });
  }

  #readStack(effect: Effect, index: number): Stack {
    const stack = this.#stacks.get(readNumber(effect, index));
    if (stack === undefined)
      throw new ProtocolError(`item ${index} of the effect "${effect[0]}" is no stack`);
    return stack;
  }
}

function readOffsets(effect: Effect, index: number): number[] {
  const offsets = effect[index];
  if (Array.isArray(offsets)) return offsets.map(Number);
  throw new ProtocolError(`item ${index} of the effect "${effect[0]}" is no list`);
}
