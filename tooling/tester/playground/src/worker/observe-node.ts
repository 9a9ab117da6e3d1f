/**
 * Wraps the callbacks that the user's code registers on its node, to observe their errors and likely
 * mistakes.
 *
 * The wrappers must not change the run: its trace has to equal that of `glomers test --module`. So they
 * return a callback's own promise, since a derived promise would settle a microtask later.
 */
import { formatViolation, readOptionWarning } from "@gossip-glomers/diagnostics";
import type { simulatedGlobals } from "@gossip-glomers/engine";
import {
  type Contract,
  type Definition,
  type Handler,
  type Handlers,
  isRpcError,
  type Message,
  type Node,
  type RpcOptions,
  type Runtime,
} from "@gossip-glomers/protocol";

/** Receives events from the running code. */
export interface CodeObserver {
  /** A line is about to make a call or to return a value. */
  onLine(node: Node, line: number): void;
  /** The loop on this line begins an iteration. */
  onLoopIteration(line: number): void;
  /** A `catch` clause or callback of the code received an error. */
  onCaughtError(error: unknown): void;
  /** The code logged an error, and went on. */
  onLoggedError(error: unknown): void;
  /** An error escaped from a handler, a task of the node or a global timer. The node goes on. */
  onUncaughtError(error: unknown): void;
  /** An error escaped from an init hook, which ends the run. */
  onFatalError(error: unknown): void;
  /** The code used a feature that only the CLI supports. The error names the feature. */
  onMissingFeature(error: Error): void;
  /** The handler that begins on this line is about to run. */
  onHandlerCall(line: number): void;
  /** The callback of a global timer is about to run. */
  onTimerCall(): void;
  /**
   * The code did something that is legal but rarely intended. The line defaults to the one that is running.
   */
  onLikelyMistake(text: string, line?: number): void;
}

export const NULL_OBSERVER: CodeObserver = {
  onLine() {},
  onLoopIteration() {},
  onCaughtError() {},
  onLoggedError() {},
  onUncaughtError() {},
  onFatalError() {},
  onMissingFeature() {},
  onHandlerCall() {},
  onTimerCall() {},
  onLikelyMistake() {},
};

type AnyDefinition = Definition<object, object>;
type AnyHandler = Handler<AnyDefinition>;
type Timers = Pick<ReturnType<typeof simulatedGlobals>, "setTimeout" | "setInterval" | "setImmediate">;
type TimerTask = Parameters<Timers["setTimeout"]>[0];

export function observeNode(node: Node, code: string, observer: CodeObserver): void {
  observeHandlers(node, code, observer);
  observeTasks(node, observer);
  observeErrorLog(node.log, observer);
  observeUndefinedFields(node, observer);
  observeSends(node, observer);
  observeOptionWarnings(node, observer);
}

function observeOptionWarnings({ log }: Node, observer: CodeObserver): void {
  const { warn } = log;
  log.warn = (text, ...surplus) => {
    const warning = typeof text === "string" ? readOptionWarning(text) : null;
    if (warning !== null) observer.onLikelyMistake(warning);
    warn(text, ...surplus);
  };
}

/** Reports the errors that the code logs, as in `promise.catch(console.error)`. */
export function observeErrorLog(log: { error(...parts: never[]): void }, observer: CodeObserver): void {
  const { error } = log;
  log.error = (...parts) => {
    for (const part of parts) observer.onLoggedError(part);
    error(...parts);
  };
}

/**
 * Wraps the global timer functions to catch exceptions and rejections from their callbacks. The node logs the
 * error and continues, just as it does under `runServer`.
 */
export function observeTimers(timers: Timers, runtime: Runtime, observer: CodeObserver): Timers {
  const report = (error: unknown): void => {
    observer.onUncaughtError(error);
    runtime.reportException?.({ origin: "callback", error });
  };
  const wrap = (task: TimerTask): TimerTask => {
    // Do not wrap a non-function, so that the timer rejects it at once.
    if (typeof task !== "function") return task;
    return function (this: unknown, ...args) {
      observer.onTimerCall();
      try {
        const result: unknown = task.apply(this, args);
        if (result instanceof Promise) result.catch(report);
      } catch (error) {
        report(error);
      }
    };
  };
  return {
    setTimeout: (task, ...rest) => timers.setTimeout(wrap(task), ...rest),
    setInterval: (task, ...rest) => timers.setInterval(wrap(task), ...rest),
    setImmediate: (task, ...rest) => timers.setImmediate(wrap(task), ...rest),
  };
}

function observeHandlers(node: Node, code: string, observer: CodeObserver): void {
  const { on, serve } = node;
  const onError = (error: unknown): void => {
    // Throwing an RpcError is the normal way to send an error reply.
    if (!isRpcError(error)) observer.onUncaughtError(error);
  };
  // If the definition or handler is invalid, skip the wrapper, because the node throws a clearer error.
  const wrap = (definition: AnyDefinition | undefined, handler: AnyHandler): AnyHandler => {
    if (definition === undefined || typeof handler !== "function") return handler;
    const offset = code.indexOf(String(handler));
    // A library's handler is not in the source, but may call code that is.
    if (offset < 0) return reportErrors(handler, onError);
    const line = code.slice(0, offset).split("\n").length;
    return reportErrors(reportMistakes(definition, handler, line, observer), onError);
  };
  Object.assign(node, {
    on(definition: AnyDefinition, handler: AnyHandler): void {
      on.call(node, definition, wrap(definition, handler));
    },
    serve(contract: Contract, handlers: Handlers<Contract>): void {
      const wrapped = Object.entries(handlers).map(([type, handler]) => [
        type,
        wrap(contract?.[type], handler),
      ]);
      serve.call(node, contract, Object.fromEntries(wrapped));
    },
  });
}

function observeTasks(node: Node, observer: CodeObserver): void {
  const { after, every, onInit } = node;
  const { onUncaughtError, onFatalError } = observer;
  node.after = (ms, task, ...surplus) =>
    after.call(node, ms, reportErrors(task, onUncaughtError), ...surplus);
  node.every = (ms, task, options) => every.call(node, ms, reportErrors(task, onUncaughtError), options);
  node.onInit = (hook) => onInit.call(node, reportErrors(hook, onFatalError));
}

/** Wraps a callback so that `onError` sees what it throws or rejects with. The error still propagates. */
function reportErrors<Args extends unknown[], Result>(
  callback: (...args: Args) => Result,
  onError: (error: unknown) => void,
): (...args: Args) => Result {
  return (...args) => {
    try {
      const result = callback(...args);
      if (result instanceof Promise) result.catch(onError);
      return result;
    } catch (error) {
      onError(error);
      throw error;
    }
  };
}

/** Wraps a handler to notice when it reads a field that the request lacks, or returns an invalid reply. */
function reportMistakes(
  definition: AnyDefinition,
  handler: AnyHandler,
  line: number,
  observer: CodeObserver,
): AnyHandler {
  const { type, replyType } = definition;
  // If the reply needs no payload, a handler may return a non-object such as a number. The node ignores that
  // value.
  const needsPayload = definition.checkReply?.({ type: replyType, in_reply_to: 0 }) !== null;
  const optionalFields = findFieldsWithDefaults(handler);
  const readField = (request: object, field: string | symbol): unknown => {
    // JavaScript itself looks for `then` and `toJSON` when a request is returned or serialized.
    const isReadByCode = typeof field === "string" && field !== "then" && field !== "toJSON";
    if (isReadByCode && !(field in request) && !optionalFields.has(field)) {
      const fields = Object.keys(request).map((name) => `\`${name}\``);
      observer.onLikelyMistake(`${type} has no \`${field}\`; it has ${fields.join(", ") || "nothing"}`);
    }
    return Reflect.get(request, field);
  };
  const checkReply = (reply: unknown): void => {
    const isObject = typeof reply === "object" && reply !== null && !Array.isArray(reply);
    if (reply === undefined || isObject || !needsPayload) return;
    const description = Array.isArray(reply) ? "a list" : String(reply);
    observer.onLikelyMistake(`\`${type}\` returned ${description}. Return an object, or nothing`, line);
  };
  return (request, context) => {
    observer.onHandlerCall(line);
    const reply = handler(new Proxy(request, { get: readField }), context);
    if (reply instanceof Promise) reply.then(checkReply, () => {});
    else checkReply(reply);
    return reply;
  };
}

/**
 * Returns the fields that have defaults, as in `{ hops = 0 }`. The handler expects that these may be missing.
 */
function findFieldsWithDefaults(handler: AnyHandler): ReadonlySet<string> {
  const [parameters = ""] = String(handler).split(")");
  return new Set(parameters.match(/\w+(?=\s*=[^>])/g));
}

/**
 * Reports likely mistakes in the arguments of `send` and `rpc`. The node itself rejects only arguments that
 * it cannot send at all.
 */
function observeSends(node: Node, observer: CodeObserver): void {
  const { send, rpc } = node;
  const check = (method: string, definition: AnyDefinition, payload: object | undefined): void => {
    const mistake = findMistakeInSend(method, definition, payload);
    if (mistake !== null) observer.onLikelyMistake(mistake);
  };
  Object.assign(node, {
    send(dest: string, definition: AnyDefinition, payload: object, ...surplus: []): void {
      send.call(node, dest, definition, payload, ...surplus);
      check("send", definition, payload);
    },
    rpc(dest: string, definition: AnyDefinition, payload: object, options?: RpcOptions): Promise<object> {
      const reply = rpc.call(node, dest, definition, payload, options);
      check("rpc", definition, payload);
      return reply;
    },
  });
}

function findMistakeInSend(method: string, definition: AnyDefinition, payload: object = {}): string | null {
  // Skip a definition without a type, because the node already reports that mistake.
  if (typeof definition?.type !== "string") return null;
  const { type, replyType, checkRequest } = definition;
  if (replyType === undefined) {
    const content = Object.keys(definition).filter((field) => field !== "type");
    if (content.length === 0) return null;
    return `node.${method} takes (receiver, type, content): pass a message type, and then { ${content.join(", ")} }`;
  }
  // Skip non-object content, which the node reports, and undefined fields, which `observeUndefinedFields`
  // reports.
  const isObject = typeof payload === "object" && payload !== null && !Array.isArray(payload);
  if (!isObject || Object.values(payload).includes(undefined)) return null;
  const violation = checkRequest?.({ ...payload, type }) ?? null;
  if (violation === null) return null;
  return `The receiver will reject this ${type}: ${formatViolation(violation)}`;
}

/**
 * Reports undefined fields in sent messages, as when a helper is called without an argument. JSON silently
 * drops them.
 */
function observeUndefinedFields({ runtime }: Node, observer: CodeObserver): void {
  const { send } = runtime;
  Object.assign(runtime, {
    send(message: Message): void {
      const { type, ...payload } = message.body;
      for (const [field, value] of Object.entries(payload)) {
        if (value !== undefined) continue;
        observer.onLikelyMistake(`${type} is sent without \`${field}\``);
      }
      send.call(runtime, message);
    },
  });
}
