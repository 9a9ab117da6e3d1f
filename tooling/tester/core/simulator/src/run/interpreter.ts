/**
 * Runs the operations that a generator emits, like Jepsen's `generator.interpreter`.
 *
 * The interpreter polls the generator whenever an operation completes or a requested time arrives. A step
 * that is not due yet may still change. We therefore advance to `step.next` only when we act on the step.
 */
import { keyword, type Nanoseconds, type Operation } from "@gossip-glomers/trace";
import type { Outcome } from "../client/call.ts";
import type { Clock, Scheduled } from "../clock/clock.ts";
import {
  createInvocation,
  type Generator,
  type Invocation,
  nothing,
  type OpSpec,
  type Step,
} from "../generator/generator.ts";
import { ThreadPool } from "../generator/thread-pool.ts";
import type { TurnOptions } from "../generator/turns.ts";
import type { Random } from "../random/random.ts";
import type { HistoryRecorder, OperationResult, OperationRpc } from "./history-recorder.ts";

export interface InterpreterOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly concurrency: number;
  /** The number of client threads after `addFinalThreads`. By default, it is `concurrency`. */
  readonly finalConcurrency?: number;
  readonly turns?: TurnOptions | undefined;
  readonly recorder: HistoryRecorder;
  /**
   * Runs an operation. A failed operation resolves with its outcome. A rejection is a bug, and ends the run.
   */
  readonly perform: (invocation: Invocation) => Promise<OperationResult>;
  readonly log: (line: string) => void;
  /** Called after the completion has been added to the history. */
  readonly onCompleted?: (invocation: Invocation, result: OperationResult) => void;
}

/** Settles the promise that `run` returned. */
interface Phase {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class Interpreter {
  readonly #options: InterpreterOptions;
  readonly #pool: ThreadPool;
  readonly #inFlight = new Set<Invocation>();
  readonly #interjections: OpSpec[] = [];
  #generator: Generator = nothing;
  #phase: Phase | null = null;
  #wake: { readonly at: Nanoseconds; readonly scheduled: Scheduled } | null = null;
  /**
   * True if the generator's last step cannot change before `#wake` fires. We then skip polling when an
   * operation completes.
   */
  #isStable = false;

  constructor(options: InterpreterOptions) {
    this.#options = options;
    this.#pool = new ThreadPool(options.concurrency, options.turns, options.finalConcurrency);
  }

  get inFlight(): number {
    return this.#inFlight.size;
  }

  /** Call this between two phases. */
  addFinalThreads(): void {
    this.#pool.addFinalThreads();
  }

  /** Runs `generator`, and resolves when it is exhausted and all its operations have completed. */
  run(generator: Generator): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#phase = { resolve, reject };
      this.#generator = generator;
      this.#advance();
    });
  }

  /**
   * Queues a nemesis operation in response to an event. The operation runs as soon as the nemesis is free,
   * before any from the generator. It never runs synchronously, because a node may be in the middle of a
   * step.
   */
  interject(op: OpSpec): void {
    const { clock } = this.#options;
    this.#interjections.push(op);
    clock.schedule(clock.now(), () => this.#advance());
  }

  /**
   * Stops the run. Every invocation needs a completion, so each operation in flight completes as `info`.
   * @param getRpc - returns the RPC of an operation in flight
   */
  interrupt(getRpc: (invocation: Invocation) => OperationRpc | null): void {
    this.#phase = null;
    this.#cancelWake();
    for (const invocation of this.#inFlight) {
      const outcome: Outcome = { type: "info", error: keyword("interrupted") };
      this.#options.recorder.recordCompletion(invocation, { outcome, rpc: getRpc(invocation) });
    }
    this.#inFlight.clear();
  }

  /**
   * Polls until nothing is due. If the generator throws, `run` rejects, and the error does not propagate into
   * the clock.
   */
  #advance(): void {
    try {
      while (this.#phase !== null) {
        this.#invokeInterjection();
        const shouldPollAgain = this.#applyStep(this.#poll());
        if (!shouldPollAgain) break;
      }
    } catch (error) {
      this.#finish((phase) => phase.reject(error));
    }
  }

  #invokeInterjection(): void {
    if (this.#interjections.length === 0) return;
    const isNemesisBusy = [...this.#inFlight].some(({ thread }) => thread === "nemesis");
    const op = isNemesisBusy ? undefined : this.#interjections.shift();
    if (op !== undefined) this.#invoke(createInvocation(op, this.#options.clock.now(), "nemesis", "nemesis"));
  }

  #poll(): Step {
    const { clock, random } = this.#options;
    return this.#generator.op(this.#pool.context(clock.now(), random));
  }

  /** Acts on a step, and returns whether to poll again immediately. */
  #applyStep(step: Step): boolean {
    switch (step.kind) {
      case "log":
        this.#generator = step.next;
        this.#options.log(step.text);
        return true;
      case "invoke":
        if (step.op.time > this.#options.clock.now()) {
          this.#wakeAt(step.op.time);
          return false;
        }
        this.#generator = step.next;
        this.#invoke(step.op);
        return true;
      case "pending":
        this.#generator = step.next;
        this.#wakeAt(step.until);
        this.#isStable = step.isStable;
        return false;
      case "exhausted":
        this.#generator = nothing;
        this.#cancelWake();
        if (this.#inFlight.size === 0) this.#finish((phase) => phase.resolve());
        return false;
    }
  }

  #invoke(invocation: Invocation): void {
    this.#pool.markBusy(invocation.thread);
    this.#inFlight.add(invocation);
    this.#updateGenerator(invocation, this.#options.recorder.recordInvocation(invocation));
    this.#options
      .perform(invocation)
      .then((result) => this.#complete(invocation, result))
      .catch((error: unknown) => this.#finish((phase) => phase.reject(error)));
  }

  #complete(invocation: Invocation, result: OperationResult): void {
    // `interrupt` has already completed this operation.
    if (!this.#inFlight.delete(invocation)) return;
    if (result.outcome.type === "info") this.#pool.retireProcess(invocation.thread);
    this.#pool.markFree(invocation.thread);
    this.#updateGenerator(invocation, this.#options.recorder.recordCompletion(invocation, result));
    this.#options.onCompleted?.(invocation, result);
    if (!this.#isStable || this.#interjections.length > 0) this.#advance();
  }

  #updateGenerator({ thread }: Invocation, operation: Operation): void {
    const { clock, random } = this.#options;
    const context = this.#pool.context(clock.now(), random);
    this.#generator = this.#generator.update(context, { thread, operation });
  }

  #wakeAt(at: Nanoseconds): void {
    if (this.#wake?.at === at) return;
    this.#cancelWake();
    if (at < Number.POSITIVE_INFINITY) {
      const scheduled = this.#options.clock.schedule(at, () => {
        this.#wake = null;
        this.#isStable = false;
        this.#advance();
      });
      this.#wake = { at, scheduled };
    } else if (this.#inFlight.size === 0) {
      const error = new Error(
        "Interpreter: the generator waits for an operation to begin or end while none is under way, " +
          "so it would wait for ever; let it ask for an operation, name a time, or be exhausted",
      );
      this.#finish((phase) => phase.reject(error));
    }
  }

  #cancelWake(): void {
    this.#wake?.scheduled.cancel();
    this.#wake = null;
    this.#isStable = false;
  }

  #finish(settle: (phase: Phase) => void): void {
    const phase = this.#phase;
    this.#phase = null;
    if (phase !== null) settle(phase);
  }
}
