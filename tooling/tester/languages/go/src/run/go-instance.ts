/**
 * Runs a Go program in virtual time, after it has been compiled to WebAssembly (GOOS=js).
 *
 * On this target Go has one thread and no preemption, and does all I/O through WebAssembly imports. The
 * program runs until all goroutines block. We resume it for each event: input, a timer, or a finished file
 * operation. We also supply the random bytes that determine map iteration and `select` order. So the seed and
 * the binary fully determine a run.
 */
import { StringDecoder } from "node:string_decoder";
import { DATA_DIRECTORY } from "@gossip-glomers/host/simulation/memory-disk";
import type {
  Chunk,
  CreateProcess,
  SimulatedProcess,
  SimulatedSystem,
} from "@gossip-glomers/host/simulation/simulated-process";
import { type Random, type Scheduled, toWallTime } from "@gossip-glomers/simulator/host";
import { NS_PER_MS, NS_PER_SECOND } from "@gossip-glomers/trace";
import type { GoProgram } from "../program.ts";
import { writeCommandLine } from "./command-line.ts";
import { GoMemory, wordAt } from "./go-memory.ts";
import { FIRST_INSTRUMENTATION_CALL, HOST_CALLS, HOST_EVENTS } from "./host-calls.ts";
import { createJsImports } from "./js-bridge.ts";
import { createJsGlobals, fillRandomly } from "./js-globals.ts";
import { ReaderStyle } from "./reader-style.ts";
import {
  findProgramPath,
  findSenderFrame,
  findUserFrame,
  type OwnFrame,
  SourceLines,
} from "./source-lines.ts";
import { StdinQueue } from "./stdin-queue.ts";
import { type StackFrame, SymbolTable } from "./symbol-table.ts";
import { type GoExports, type GoImports, instantiateGo, isTrap } from "./webassembly.ts";

/** The monotonic clock's initial reading. Go treats 0 as a broken clock. */
const UPTIME_AT_START_NS = NS_PER_SECOND;

const MAX_MEMORY_MIB = 1_024;

const BIN_ADVICE = "Build the program with go build, and run it with --bin.";

/** The callback with this id makes Go report that all goroutines are asleep. */
const DEADLOCK_CALLBACK_ID = 0;

const ENVIRONMENT = { GLOMERS_DATA_DIR: DATA_DIRECTORY, HOME: DATA_DIRECTORY, PWD: DATA_DIRECTORY };

/** Host-side callbacks that support the instrumentation code inside the Go program. */
export interface Instrumentation {
  /** Called before the program resumes. `message` is the id of the message that woke the program, if any. */
  beforeEntry(message: number | null): void;
  /**
   * Handles `js.CallHost(call, buffer)` when `call >= FIRST_INSTRUMENTATION_CALL`.
   * @param buffer - a view of Go's memory, valid during this call
   */
  handleCall(call: number, buffer: Uint8Array): number;
  /** `afterInput` runs when a message is queued on stdin. `beforeRead` runs before each stdin read. */
  afterInput?(message: number): void;
  beforeRead?(): void;
  /** Called when all goroutines are blocked and no goroutine is waiting for stdin. */
  whenNotReading?(): void;
  /** See `SimulatedProcess.inspect`. */
  inspect?(): void;
}

/** The parts of a process that its `Instrumentation` may use. */
export interface GoProcess {
  readonly system: SimulatedSystem;
  readonly memory: GoMemory;
  /** Calls a function from `js.FuncOf`, and runs the program until it waits again. */
  invokeCallback(id: number): void;
  /** Returns the user's stack frames in the goroutine that is calling the host, innermost first. */
  listOwnFrames(): OwnFrame[];
  /** Returns the user's stack frames in a blocked goroutine. See `SymbolTable.walkParkedStack`. */
  listParkedFrames(context: number): OwnFrame[];
  /** Makes a path within the program's folder relative to the user's directory. */
  toUserPath(programPath: string): string;
}

export type CreateInstrumentation = (process: GoProcess) => Instrumentation;

/** The parts that all processes of one program share. */
interface SharedState {
  readonly program: GoProgram;
  readonly sourceLines: SourceLines;
  /** Loaded on first use, from the calling process's memory. */
  symbols?: SymbolTable;
}

/** A call of a Go function that was passed to `syscall/js`. The field names are Go's. */
interface CallbackEvent {
  readonly id: unknown;
  readonly args: readonly unknown[];
}

export function loadGoProgram(program: GoProgram, instrument?: CreateInstrumentation): CreateProcess {
  const shared: SharedState = { program, sourceLines: new SourceLines(program.ownFiles, program.sources) };
  return (system) => new GoInstance(system, shared, instrument);
}

class GoInstance implements SimulatedProcess, GoProcess {
  readonly system: SimulatedSystem;
  readonly #shared: SharedState;
  readonly #random: Random;
  readonly #memory = new GoMemory();
  readonly #exports: GoExports;
  readonly #instrumentation: Instrumentation | undefined;
  readonly #stdin = new StdinQueue();
  readonly #readerStyle = new ReaderStyle();
  readonly #stdoutDecoder = new StringDecoder();
  readonly #stderrDecoder = new StringDecoder();
  readonly #timers = new Map<number, Scheduled>();
  readonly #dueCallbacks: CallbackEvent[] = [];
  /**
   * `syscall/js` expects these two properties. A function's id can serve as its wrapper, because Go only
   * passes wrappers back to us as callbacks.
   */
  readonly #jsRuntime: { _pendingEvent: CallbackEvent | null; _makeFuncWrapper(id: number): number } = {
    _pendingEvent: null,
    _makeFuncWrapper: (id) => id,
  };
  #event: number = HOST_EVENTS.timer;
  #lastTimerId = 0;
  #lastReading = 0;
  #isWaitingForInput = false;
  #hasExited = false;

  constructor(system: SimulatedSystem, shared: SharedState, instrument: CreateInstrumentation | undefined) {
    this.system = system;
    this.#shared = shared;
    this.#random = system.random.split("go");
    const globals = createJsGlobals(system, this.#random, (id, args) => {
      this.#dueCallbacks.push({ id, args });
    });
    this.#exports = instantiateGo(shared.program.module, {
      ...createJsImports(this.#memory, globals, this.#jsRuntime),
      ...this.#createRuntimeImports(),
    });
    this.#memory.attach(this.#exports.mem.buffer);
    this.#instrumentation = instrument?.(this);
  }

  start(): void {
    const args = ["node", ...this.#shared.program.args];
    const environment = { ...ENVIRONMENT, ...this.#shared.program.env, GLOMERS_DATA_DIR: DATA_DIRECTORY };
    const argv = writeCommandLine(this.#memory, args, environment);
    if (argv === null)
      this.system.abortUnsupported(
        "has more arguments than Go allows in WebAssembly, about 8 KB.",
        BIN_ADVICE,
      );
    this.#runUntilIdle(() => this.#exports.run(args.length, argv));
  }

  get splitsMessages(): boolean {
    return this.#readerStyle.splitsMessages;
  }

  input({ text, messages }: Chunk): void {
    this.#stdin.push(text);
    for (const message of messages) this.#instrumentation?.afterInput?.(message);
    if (!this.#isWaitingForInput) return;
    this.#isWaitingForInput = false;
    // With several messages, we cannot tell which goroutine handles which.
    const message = messages.length === 1 ? messages[0] : null;
    this.#runUntilIdle(() => this.#resume(HOST_EVENTS.input), message);
  }

  inspect(): void {
    this.#instrumentation?.inspect?.();
  }

  dispose(): void {
    // A pending timer would keep the instance's memory alive.
    for (const timer of this.#timers.values()) timer.cancel();
  }

  get memory(): GoMemory {
    return this.#memory;
  }

  invokeCallback(id: number): void {
    this.#runUntilIdle(() => this.#deliverCallback({ id, args: [] }));
  }

  listOwnFrames(): OwnFrame[] {
    return this.#shared.sourceLines.listOwnFrames(this.#walkStack());
  }

  listParkedFrames(context: number): OwnFrame[] {
    return this.#shared.sourceLines.listOwnFrames(this.#getSymbols().walkParkedStack(this.#memory, context));
  }

  toUserPath(programPath: string): string {
    return this.#shared.program.sources.get(programPath)?.file ?? programPath;
  }

  #walkStack(): StackFrame[] {
    return this.#getSymbols().walkStack(this.#memory, this.#exports.getsp());
  }

  #getSymbols(): SymbolTable {
    this.#shared.symbols ??= new SymbolTable(this.#memory);
    return this.#shared.symbols;
  }

  /** Calls `enter`, and then delivers pending callbacks until the program is waiting for input or a timer. */
  #runUntilIdle(enter: () => void, message: number | null = null): void {
    this.#instrumentation?.beforeEntry(message);
    try {
      enter();
      while (!this.#hasExited) {
        const callback = this.#dueCallbacks.shift();
        if (callback === undefined) break;
        this.#deliverCallback(callback);
      }
      const isDeadlocked = !this.#hasExited && !this.#isWaitingForInput && this.#timers.size === 0;
      if (isDeadlocked) this.#deliverCallback({ id: DEADLOCK_CALLBACK_ID, args: [] });
      if (!this.#hasExited && !this.#isWaitingForInput) this.#instrumentation?.whenNotReading?.();
    } catch (error) {
      // A RangeError means that the JavaScript engine's stack overflowed. That stack is far smaller than
      // Go's.
      if (error instanceof RangeError) this.system.abortRun(`overflowed the stack${this.#describeCaller()}.`);
      if (isTrap(error))
        this.system.abortUnsupported(`crashed in WebAssembly: ${error.message}.`, "Try it with --bin.");
      throw error;
    }
  }

  #deliverCallback(callback: CallbackEvent): void {
    this.#jsRuntime._pendingEvent = callback;
    this.#resume(HOST_EVENTS.callback);
  }

  #resume(event: number): void {
    this.#event = event;
    this.#exports.resume();
  }

  /** @param target - the address or the path, in UTF-8 */
  #reportUnsupported(verb: string, target: Uint8Array): void {
    const action = `${verb} ${JSON.stringify(new TextDecoder().decode(target))}${this.#describeCaller()}`;
    this.system.reportUnsupported(action, BIN_ADVICE);
  }

  #describeCaller(): string {
    const source = findUserFrame(this.listOwnFrames())?.location;
    return source === undefined ? "" : ` at ${source.file}:${source.line}`;
  }

  #createRuntimeImports(): GoImports {
    const { system } = this;
    const memory = this.#memory;
    return {
      "syscall/js.callHost": (sp) => {
        const call = memory.readUint32(wordAt(sp, 0));
        // Fast path: `getEvent` runs for every event and needs no buffer view.
        const result =
          call === HOST_CALLS.getEvent
            ? this.#event
            : this.#handleHostCall(call, memory.readSlice(wordAt(sp, 1)));
        memory.writeInt64(wordAt(sp, 4), result);
      },
      "runtime.wasmExit": (sp) => {
        this.#hasExited = true;
        // As on Unix, only the lowest byte of the code survives.
        system.exit(memory.readUint32(wordAt(sp, 0)) & 0xff);
      },
      "runtime.wasmWrite": (sp) => {
        const start = memory.readUint32(wordAt(sp, 1));
        const bytes = memory.bytes.subarray(start, start + memory.readUint32(wordAt(sp, 2)));
        const text = this.#stderrDecoder.write(bytes);
        // Rewrite file names in stack traces. The runtime prints each one in a separate call.
        const programPath = findProgramPath(this.#shared.program.ownFiles, text);
        system.writeStderr(programPath === undefined ? text : this.toUserPath(programPath));
      },
      "runtime.resetMemoryDataView": () => {
        memory.attach(this.#exports.mem.buffer);
        if (memory.bytes.length > MAX_MEMORY_MIB * 2 ** 20) {
          system.abortRun(`needs more than ${MAX_MEMORY_MIB} MiB of memory, the limit in virtual time.`);
        }
      },
      // Only `time.Now` may advance the clock. Go's memory management also calls this function, and those
      // calls happen at different moments when a run is being recorded.
      "runtime.nanotime1": (sp) => {
        const reading = Math.max(this.#lastReading, Math.ceil(system.now()));
        memory.writeInt64(wordAt(sp, 0), UPTIME_AT_START_NS + reading);
      },
      "runtime.walltime": (sp) => {
        system.noteWallReading();
        this.#lastReading = system.readClock();
        const [wholeMs, remainder] = toWallTime(system.getWallClock(), this.#lastReading);
        memory.writeInt64(wordAt(sp, 0), Math.floor(wholeMs / 1_000));
        memory.writeUint32(wordAt(sp, 1), (wholeMs % 1_000) * NS_PER_MS + remainder);
      },
      "runtime.scheduleTimeoutEvent": (sp) =>
        memory.writeUint32(wordAt(sp, 1), this.#startTimer(memory.readInt64(wordAt(sp, 0)))),
      "runtime.clearTimeoutEvent": (sp) => {
        const id = memory.readUint32(wordAt(sp, 0));
        this.#timers.get(id)?.cancel();
        this.#timers.delete(id);
      },
      "runtime.getRandomData": (sp) => fillRandomly(memory.readSlice(wordAt(sp, 0)), this.#random),
      // Go 1.20 and earlier require this import, but use it only for debugging the compiler.
      debug: () => {},
    };
  }

  #startTimer(delayMs: number): number {
    const id = ++this.#lastTimerId;
    const timer = this.system.setTimer(delayMs * NS_PER_MS, () => {
      this.#timers.delete(id);
      this.#runUntilIdle(() => this.#resume(HOST_EVENTS.timer));
    });
    this.#timers.set(id, timer);
    return id;
  }

  #handleHostCall(call: number, buffer: Uint8Array): number {
    if (call >= FIRST_INSTRUMENTATION_CALL) return this.#instrumentation?.handleCall(call, buffer) ?? 0;
    switch (call) {
      case HOST_CALLS.readStdin: {
        this.#instrumentation?.beforeRead?.();
        const count = this.#stdin.read(buffer);
        // Record only the reads that block. Go retries a blocked read with the same buffer, so the retry
        // tells us nothing new about the reader.
        if (count === 0) this.#readerStyle.noteRead(buffer, () => this.#walkStack());
        this.#isWaitingForInput = count === 0;
        return count;
      }
      case HOST_CALLS.writeStdout: {
        const text = this.#stdoutDecoder.write(buffer);
        this.system.writeStdout(text, findSenderFrame(this.listOwnFrames(), text)?.location);
        return buffer.length;
      }
      case HOST_CALLS.writeStderr:
        this.system.writeStderr(this.#stderrDecoder.write(buffer));
        return buffer.length;
      case HOST_CALLS.startProcess:
        this.#reportUnsupported("starts the program", buffer);
        return 0;
      case HOST_CALLS.listen:
        this.system.reportListening();
        return 0;
      case HOST_CALLS.dial:
        this.#reportUnsupported("opens a socket to", buffer);
        return 0;
      default:
        return 0;
    }
  }
}
