/**
 * Finds the line of user code that sent a message, from the stack trace.
 *
 * The innermost frame is rarely the right one, because nearly every program writes through `send` and `reply`
 * helpers or a library. Helpers can have any name, so we detect them by behaviour. A call site is in a helper
 * if it sends several message types, such as `init_ok` and later `read_ok`.
 *
 * A reply that a handler returns gets no line here, because the handler has left the stack by the time of the
 * write. If the run fails, `script-recorder.ts` finds the `return` statement during the replay.
 */

import { readStack } from "@gossip-glomers/host/read-stack";
import type { SourceLocation } from "@gossip-glomers/trace";
import { type CompiledModule, findOrigin, type Origin } from "./program.ts";

/** Enough frames to reach user code through Node's console, its streams and a library. */
const MAX_FRAMES = 24;

/** Common names of functions that only forward a message, such as `send`, `replyTo` or `retryRPC`. */
const FORWARDER_NAME =
  /^[_#]?(sync|async|retry)?_?(send|reply|respond|rpc|write|print|output|log|serialize|encode)_?(message|msg|reply|response|rpc|request|body|json|line|error|raw|to|sync|async|out|stdout)?$/i;

/**
 * The library that `glomers new` copies into a project. Treated as a dependency, because functions such as
 * `cas` send on their caller's behalf.
 */
const TEMPLATE_LIBRARY = /(^|\/)maelstrom\.(mjs|ts)$/;

/** Matches a message type used for dispatch, as in `case "read"`, but not the type of an outgoing message. */
const DISPATCHED_TYPE = /(?:\bcase|==|\.(?:on|handle)\()\s*["'`][\w-]+["'`]/g;

/** Matches the object through which compiled code reaches an import, as in `_wiremjs.on.share`. */
const IMPORT_PREFIX = /^(_\w+)\.(?:default\.)?/;

/**
 * Marks the template library as a dependency, even inside a bundle. The entry module stays user code even if
 * it has the library's file name.
 */
export function markTemplateLibrary(modules: readonly CompiledModule[]): CompiledModule[] {
  return modules.map((module, index) => {
    if (module.origins === undefined) {
      return index > 0 && TEMPLATE_LIBRARY.test(module.path) ? { ...module, isDependency: true } : module;
    }
    const isOwn = (origin: Origin | undefined): boolean =>
      origin?.isDependency === false && !TEMPLATE_LIBRARY.test(origin.file);
    if (index === 0 && !module.origins.some(isOwn)) return module;
    const origins = module.origins.map((origin) => origin && { ...origin, isDependency: !isOwn(origin) });
    return { ...module, origins };
  });
}

interface Frame extends Origin {
  readonly module: CompiledModule;
  readonly site: NodeJS.CallSite;
}

/**
 * The call sites through which a process has sent messages. Kept per process, so that runs do not depend on
 * earlier runs.
 */
export class CallHistory {
  /** Maps each call site to the message type it sent, or to null if it sent several types. */
  readonly #types = new Map<string, string | null>();

  /** Records that these frames are sending `type`, and returns those that have also sent another type. */
  selectShared(frames: readonly Frame[], type: string): ReadonlySet<Frame> {
    const shared = new Set<Frame>();
    for (const frame of frames) {
      if (frame.isDependency) continue;
      const call = `${frame.module.path}:${frame.site.getPosition()}`;
      const earlierType = this.#types.get(call);
      const isShared = earlierType !== undefined && earlierType !== type;
      this.#types.set(call, isShared ? null : type);
      if (isShared) shared.add(frame);
    }
    return shared;
  }
}

export class SourceLocator {
  readonly #modulesByScriptName: Map<string, CompiledModule>;
  /** The lines of user modules, with `DISPATCHED_TYPE` matches removed. */
  readonly #lines: ReadonlyMap<CompiledModule, readonly string[]>;
  readonly #linesByError = new WeakMap<object, readonly SourceLocation[]>();

  constructor(programModules: readonly CompiledModule[]) {
    const modules = markTemplateLibrary(programModules);
    this.#modulesByScriptName = new Map(modules.map((module) => [getScriptName(module), module]));
    const ownModules = modules.filter(({ isDependency, format }) => !isDependency && format !== "json");
    this.#lines = new Map(
      ownModules.map((module) => [
        module,
        module.code.split("\n").map((line) => line.replace(DISPATCHED_TYPE, "")),
      ]),
    );
  }

  /** Registers a dynamically loaded module, so that its frames appear in stack traces. */
  addLateModule(module: CompiledModule): void {
    this.#modulesByScriptName.set(getScriptName(module), module);
  }

  /**
   * Returns the line that is sending a message now.
   * @param type - the type in the message's body, if it is known
   * @param isRecordable - whether a replay can record the process, and so find the line that returned a reply
   */
  locateSender(type: string | null, history: CallHistory, isRecordable = true): SourceLocation | undefined {
    const frames = this.#captureFrames();
    // A library may send a request long after the user's call, so look further up the stack.
    const isRequest = type !== null && type !== "error" && !type.endsWith("_ok");
    if (isRequest && frames.every(({ isDependency }) => isDependency)) {
      const distantCaller = this.#findDistantCaller();
      if (distantCaller !== undefined) return distantCaller;
    }
    const shared = type === null ? undefined : history.selectShared(frames, type);
    const requestType = type?.endsWith("_ok") ? type.slice(0, -"_ok".length) : undefined;
    const frameWithTypeLiteral = frames.find((frame) => this.#hasTypeLiteral(frame, type));
    const caller = frameWithTypeLiteral ?? findCaller(frames, shared, requestType);
    // A reply without a caller was returned by its handler. The remaining frames belong to the dispatcher.
    if (caller === undefined && requestType !== undefined && isRecordable) return undefined;
    // Otherwise, a helper's line is better than none.
    const ownFrame = caller ?? findCaller(frames) ?? frames.findLast(({ isDependency }) => !isDependency);
    return ownFrame === undefined ? undefined : toLocation(ownFrame);
  }

  /**
   * Describes the innermost frame. If that frame is in a dependency, adds the nearest user frame: " at
   * a.js:3, from b.js:1".
   */
  describeCaller(): string {
    const frames = this.#captureFrames();
    const [innermost] = frames;
    if (innermost === undefined) return "";
    const own = frames.find(({ isDependency }) => !isDependency);
    const origin = own === undefined || own === innermost ? "" : `, from ${formatLine(own)}`;
    return ` at ${formatLine(innermost)}${origin}`;
  }

  /** Formats only the program's stack frames, because Node and simulator frames differ between machines. */
  formatFrames(sites: readonly NodeJS.CallSite[] = captureCallSites()): string[] {
    return this.#selectFrames(sites).map((frame) => {
      const position = `${formatLine(frame)}:${frame.site.getColumnNumber()}`;
      const name = getWrittenName(frame);
      return name === "" ? position : `${name} (${position})`;
    });
  }

  /** Lists the program's lines on the whole stack, innermost first. */
  listStack(): readonly SourceLocation[] {
    return this.#selectFrames(captureCallSites(Number.POSITIVE_INFINITY));
  }

  /**
   * Lists the user's lines on the stack. Returns plain locations, because V8's `CallSite` objects would keep
   * the program's objects alive.
   */
  listOwnLines(): readonly SourceLocation[] {
    return this.#captureFrames()
      .filter(({ isDependency }) => !isDependency)
      .map(toLocation);
  }

  /**
   * Searches the full async stack for user code. A call such as `await kv.update(…)` sends requests from deep
   * inside a library, and sends more after each reply.
   */
  #findDistantCaller(): SourceLocation | undefined {
    const frames = this.#selectFrames(captureCallSites(Number.POSITIVE_INFINITY));
    const caller = frames.find(({ isDependency }) => !isDependency);
    return caller && toLocation(caller);
  }

  /** Must be called whenever V8 formats the stack of an error. */
  noteStack(error: object, sites: readonly NodeJS.CallSite[]): void {
    const ownFrames = this.#selectFrames(sites).filter(({ isDependency }) => !isDependency);
    this.#linesByError.set(error, ownFrames.map(toLocation));
  }

  /** Lists the user's lines in a thrown value's stack trace, innermost first. */
  locateError(thrown: unknown): readonly SourceLocation[] {
    // Read the stack to trigger `noteStack`, because V8 formats stacks lazily.
    return readStack(thrown) === "" ? [] : (this.#linesByError.get(Object(thrown)) ?? []);
  }

  /**
   * Whether the frame's line contains the message type as a literal. Such a line is not in a helper, because
   * helpers take the type as a parameter. "error" is excluded, because helpers like `replyError` hard-code
   * it.
   */
  #hasTypeLiteral({ module, site, isDependency }: Frame, type: string | null): boolean {
    if (isDependency || type === null || type === "error") return false;
    const line = this.#lines.get(module)?.[(site.getLineNumber() ?? 0) - 1];
    return line !== undefined && (line.includes(`"${type}"`) || line.includes(`'${type}'`));
  }

  /** Captures the current stack. Omits suspended async frames, such as a top-level `await serve()`. */
  #captureFrames(): Frame[] {
    return this.#selectFrames(captureCallSites()).filter(({ site }) => !isAwaiting(site));
  }

  #selectFrames(sites: readonly NodeJS.CallSite[]): Frame[] {
    const frames: Frame[] = [];
    for (const site of sites) {
      const module = this.#modulesByScriptName.get(site.getFileName() ?? "");
      const origin = module && findOrigin(module, site.getLineNumber() ?? 1);
      if (module === undefined || origin === undefined) continue;
      frames.push({ module, site, file: origin.file, line: origin.line, isDependency: origin.isDependency });
    }
    return frames;
  }
}

function getScriptName({ debugInfo, path }: CompiledModule): string {
  return debugInfo?.file ?? path;
}

/**
 * Returns the innermost user frame after skipping libraries, forwarders and shared call sites.
 *
 * @param shared - the frames whose call sites have also sent other message types
 * @param requestType - for a reply such as `read_ok`, the type of its request
 */
function findCaller(
  frames: readonly Frame[],
  shared?: ReadonlySet<Frame>,
  requestType?: string,
): Frame | undefined {
  let caller: Frame | undefined;
  for (const frame of frames) {
    const name = frame.site.getFunctionName()?.split(".").at(-1) ?? "";
    // The handler for a `send` or `write` request is named like a forwarder, but is not one.
    const isHandler = name === requestType && shared?.has(frame) !== true;
    if (frame.isDependency) continue;
    if (FORWARDER_NAME.test(name) && !isHandler) {
      // Any candidate so far was a callback inside this forwarder.
      caller = undefined;
      continue;
    }
    if (shared?.has(frame) === true) {
      // If we have already found the handler, this shared frame is the dispatcher, so stop.
      if (caller !== undefined) break;
      continue;
    }
    caller ??= frame;
    // Keep looking past an anonymous function in the innermost frame's file. It may be a callback inside a
    // forwarder, as in `new Promise(() => …)`.
    if (name !== "" || frame.file !== frames[0]?.file) break;
  }
  return caller;
}

/** Returns a function's name without the import prefix that V8 infers from compiled code. */
function getWrittenName({ module, site }: Frame): string {
  const name = site.getFunctionName() ?? "";
  const [prefix, variable] = IMPORT_PREFIX.exec(name) ?? [];
  const isCompiled =
    prefix !== undefined && module.format !== "commonjs" && module.code.includes(`var ${variable} = `);
  return isCompiled ? name.slice(prefix.length) : name;
}

function isAwaiting(site: NodeJS.CallSite): boolean {
  return "isAsync" in site && typeof site.isAsync === "function" && site.isAsync() === true;
}

function toLocation({ file, line }: Origin): SourceLocation {
  return { file, line };
}

function formatLine({ file, line }: Frame): string {
  return `${file}:${line}`;
}

export function captureCallSites(maxFrames: number = MAX_FRAMES): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: readonly NodeJS.CallSite[] } = {};
  Error.prepareStackTrace = (_, sites) => sites;
  Error.stackTraceLimit = maxFrames;
  try {
    Error.captureStackTrace(holder, captureCallSites);
    return holder.stack ?? [];
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
    Error.stackTraceLimit = stackTraceLimit;
  }
}
