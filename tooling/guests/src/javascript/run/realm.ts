/**
 * The global scope of one process: a `vm` context, so that nodes share neither variables nor prototypes. This
 * keeps nodes apart and runs repeatable. It is no security boundary.
 */
import vm from "node:vm";
import {
  MessageChannel,
  type MessagePort,
  moveMessagePortToContext,
  receiveMessageOnPort,
} from "node:worker_threads";
import type { Timers } from "@gossip-glomers/simulator/host";
import { toUnixMs } from "@gossip-glomers/simulator/host";
import type { EventLoop } from "./event-loop.ts";
import type { ProcessParts } from "./process.ts";
import { getRandomStream } from "./random-streams.ts";
import { acceptThreadValues } from "./shared-types.ts";
import { REASONS } from "./unsupported.ts";

/**
 * Globals that all nodes share with the host, because they use no time or randomness. The list includes the
 * binary types so that `buffer instanceof Uint8Array` holds in the program. Importing `undici` requires
 * `Blob`, `File` and `MessagePort`.
 */
const SHARED_GLOBALS = [
  "AbortController",
  "ArrayBuffer",
  "Blob",
  "Buffer",
  "CustomEvent",
  "DOMException",
  "Event",
  "EventTarget",
  "File",
  "MessagePort",
  "ReadableStream",
  "TextDecoder",
  "TextDecoderStream",
  "TextEncoder",
  "TextEncoderStream",
  "TransformStream",
  "URL",
  "URLSearchParams",
  "Uint8Array",
  "WritableStream",
  "atob",
  "btoa",
];

/** Stack frames captured per error, before Node and simulator frames are filtered out. */
const STACK_TRACE_LIMIT = 30;

const GET_GLOBAL = new vm.Script("globalThis");

export class Realm {
  readonly global: typeof globalThis;
  readonly #context: vm.Context;
  /** A channel that ends in this realm. It is opened by the first `structuredClone`. */
  #channel: { readonly sender: MessagePort; readonly receiver: MessagePort } | null = null;

  constructor() {
    // `DONT_CONTEXTIFY` (Node 20.18 and later) makes access to globals much faster.
    this.#context = vm.createContext(Object(Reflect.get(vm, "constants")).DONT_CONTEXTIFY);
    this.global = GET_GLOBAL.runInContext(this.#context);
  }

  run(script: vm.Script): unknown {
    return script.runInContext(this.#context);
  }

  /** Adds Node's globals, and replaces the built-in sources of time and randomness. */
  install(parts: ProcessParts, timers: Timers, nodeGlobals: object): void {
    const { system, loop, streams, unsupported } = parts;
    const { global } = this;
    acceptThreadValues(global);
    compileWebAssemblyInline(Object(Reflect.get(global, "WebAssembly")), loop);
    for (const name of SHARED_GLOBALS) defineLazily(global, name, () => Reflect.get(globalThis, name));
    Object.assign(global, timers, nodeGlobals, {
      global,
      Date: createDate(global.Date, () => {
        system.noteWallReading();
        return Math.floor(toUnixMs(system.toWallTime(system.readClock())));
      }),
      AbortSignal: createAbortSignal(timers),
      queueMicrotask: (task: () => void) => queueMicrotask(() => loop.guard(task)),
      structuredClone: (value: unknown) => this.#clone(value),
      fetch: unsupported.createAsyncFunction("fetch", REASONS.network),
      WebSocket: unsupported.createFunction("WebSocket", REASONS.network),
      MessageChannel: unsupported.createFunction("MessageChannel", REASONS.background),
      BroadcastChannel: unsupported.createFunction("BroadcastChannel", REASONS.background),
    });

    // Copy the symbols that `using` needs, because Node 20 defines them only in the main realm.
    for (const name of ["dispose", "asyncDispose"]) {
      if (!(name in global.Symbol)) Reflect.set(global.Symbol, name, Reflect.get(Symbol, name));
    }

    const random = getRandomStream(parts, "Math.random");
    global.Math.random = () => random.float();
    global.Error.stackTraceLimit = STACK_TRACE_LIMIT;
    const { stringify } = global.JSON;
    global.JSON.stringify = (value: unknown, ...rest: unknown[]): string => {
      const text = Reflect.apply(stringify, undefined, [value, ...rest]);
      streams.noteSerialized(value, text);
      return text;
    };
    for (const name of ["wait", "waitAsync"]) {
      Reflect.set(global.Atomics, name, unsupported.createFunction(`Atomics.${name}`, REASONS.background));
    }
    const temporal: unknown = Reflect.get(global, "Temporal");
    if (temporal !== undefined)
      Reflect.set(Object(temporal), "Now", unsupported.createObject("Temporal.Now", REASONS.missing));
  }

  dispose(): void {
    this.#channel?.sender.close();
    this.#channel?.receiver.close();
  }

  /**
   * Clones into this realm. Objects from the thread's `structuredClone` would fail the program's `instanceof`
   * checks.
   */
  #clone(value: unknown): unknown {
    if (this.#channel === null) {
      const { port1, port2 } = new MessageChannel();
      this.#channel = { sender: port1, receiver: moveMessagePortToContext(port2, this.#context) };
    }
    this.#channel.sender.postMessage(value);
    return receiveMessageOnPort(this.#channel.receiver)?.message;
  }
}

/** Defines a global that loads on first use, as some of Node's do. Most programs need only a few. */
function defineLazily(target: object, name: string, load: () => unknown): void {
  const set = (value: unknown): unknown => {
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
    return value;
  };
  Object.defineProperty(target, name, { get: () => set(load()), set, configurable: true });
}

interface WebAssemblyApi {
  readonly Module: new (bytes: unknown) => object;
  readonly Instance: new (module: object, imports: unknown) => object;
  compile(bytes: unknown): Promise<object>;
  instantiate(source: unknown, imports: unknown): Promise<object>;
}

/**
 * Compiles synchronously, because V8's background compilation would finish at a machine-dependent virtual
 * time.
 */
function compileWebAssemblyInline(api: WebAssemblyApi, loop: EventLoop): void {
  const waitForNextTurn = () => new Promise<void>((resolve) => loop.defer(resolve));
  api.compile = async (bytes) => {
    const module = new api.Module(bytes);
    await waitForNextTurn();
    return module;
  };
  api.instantiate = async (source, imports) => {
    if (source instanceof api.Module) {
      await waitForNextTurn();
      return new api.Instance(source, imports);
    }
    const module = await api.compile(source);
    return { module, instance: new api.Instance(module, imports) };
  };
}

function createDate(original: DateConstructor, now: () => number): DateConstructor {
  original.now = now;
  const simulated = new Proxy(original, {
    apply: () => new original(now()).toString(),
    construct: (target, args, self) => Reflect.construct(target, args.length === 0 ? [now()] : args, self),
  });
  original.prototype.constructor = simulated;
  return simulated;
}

function createAbortSignal(timers: Timers): typeof AbortSignal {
  const timeout = (delayMs: number): AbortSignal => {
    const controller = new AbortController();
    const abort = (): void =>
      controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
    timers.setTimeout(abort, delayMs).unref();
    return controller.signal;
  };
  return new Proxy(AbortSignal, {
    get: (target, key) => (key === "timeout" ? timeout : Reflect.get(target, key)),
  });
}
