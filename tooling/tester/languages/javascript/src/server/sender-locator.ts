/**
 * Finds the line of user code that sent each message, for nodes that use our library.
 *
 * That is the innermost user frame on the stack. V8's async stack traces include awaiting functions, so later
 * requests from `await kv.update(…)` also map to that call. A reply is sent after its handler returns, so it
 * maps to the handler's first line.
 */
import { isAbsolute, relative, sep } from "node:path";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import type { Contract, Definition, Message, Node } from "@gossip-glomers/protocol";
import type { SenderLocator } from "@gossip-glomers/simulator";
import type { Envelope } from "@gossip-glomers/simulator/host";
import { isExactRecord, parseStack, type SourceLocation } from "@gossip-glomers/trace";
import { readIfPresent } from "@gossip-glomers/trace/file-system";

/** Enough frames to reach user code through the host, `protocol` and `kv-client`. */
const MAX_FRAMES = 40;

/** Packages and build output, which the user cannot edit. */
const NON_USER_FOLDERS: ReadonlySet<string> = new Set(["..", "node_modules", "dist"]);

/** Matches `read: …`, `read(…) {` and `read,` at the start of a line. */
const PROPERTY_NAME = /^\s*(?:async\s+)?["']?([\w-]+)["']?\s*[:,(]/;

/** Says where the source of a server is. All paths are absolute. */
export interface SourceRoot {
  /** The folder that contains the user's files. */
  readonly folder: string;
  /** The working directory. Paths in reports are relative to it. */
  readonly directory: string;
  /** Extra files that count as user code regardless of their location, such as a build's original sources. */
  readonly otherFiles?: readonly string[];
}

interface Frame {
  readonly path: string;
  readonly location: SourceLocation;
}

export function isUserFile(path: string, folder: string): boolean {
  const segments = relative(folder, path).split(sep);
  return isAbsolute(path) && !segments.some((segment) => NON_USER_FOLDERS.has(segment));
}

export function isSourceFile(path: string, { folder, otherFiles }: SourceRoot): boolean {
  return isUserFile(path, folder) || otherFiles?.includes(path) === true;
}

/** Call this before the server registers its handlers. */
export function createSenderLocator(node: Node, root: SourceRoot): SenderLocator {
  const handlersByType = new Map<unknown, SourceLocation>();
  /** The location of each request's handler, keyed by the request's `src` and `msg_id`. */
  const handlersByRequest = new Map<string, SourceLocation>();
  /** Cached, because most stack traces repeat and parsing is slow. */
  const callsByStack = new Map<string, Frame | undefined>();

  observeCalls(node, "on", root, (call, { type }: Definition<object, object>) => {
    handlersByType.set(type, call.location);
  });
  observeCalls(node, "serve", root, (call, contract: Contract) => {
    for (const [name, { type }] of Object.entries(contract)) {
      handlersByType.set(type, findProperty(call, name) ?? call.location);
    }
  });

  function noteDelivery({ src, body }: Envelope): void {
    if (!isExactRecord(body) || typeof body.msg_id !== "number") return;
    const handler = handlersByType.get(body.type);
    if (handler !== undefined) handlersByRequest.set(`${src} ${body.msg_id}`, handler);
  }

  function locateSender({ dest, body }: Message): SourceLocation | undefined {
    const stack = captureStack(locateSender);
    if (!callsByStack.has(stack)) callsByStack.set(stack, findUserFrame(stack, root));
    return callsByStack.get(stack)?.location ?? handlersByRequest.get(`${dest} ${body.in_reply_to}`);
  }

  return { noteDelivery, locateSender };
}

/**
 * Wraps a node method, so that each call from user code passes its call site and first argument to `observe`.
 */
function observeCalls(
  node: Node,
  method: "on" | "serve",
  root: SourceRoot,
  observe: (call: Frame, argument: never) => void,
): void {
  const original = node[method];
  const observed = (argument: never, ...rest: readonly unknown[]): void => {
    Reflect.apply(original, node, [argument, ...rest]);
    // Drop async frames. During setup, they lead back to the test that awaits `simulate`.
    const [synchronousStack = ""] = captureStack(observed).split("    at async ");
    const call = findUserFrame(synchronousStack, root);
    if (call !== undefined) observe(call, argument);
  };
  Reflect.set(node, method, observed);
}

/**
 * Returns the stack above `callee`. Uses the string form, because test runners apply source maps only to that
 * form.
 */
function captureStack(callee: CallableFunction): string {
  const { stackTraceLimit } = Error;
  const holder: { stack?: string } = {};
  Error.stackTraceLimit = MAX_FRAMES;
  Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return holder.stack ?? "";
}

function findUserFrame(stack: string, root: SourceRoot): Frame | undefined {
  for (const { file: path, line } of parseStack(stack)) {
    if (isSourceFile(path, root)) return { path, location: { file: toUserPath(path, root.directory), line } };
  }
  return undefined;
}

/**
 * Finds a handler's line by scanning the source of the `serve` call, because functions do not expose their
 * location.
 */
function findProperty({ path, location }: Frame, name: string): SourceLocation | undefined {
  const lines = readIfPresent(path)
    .split("\n")
    .slice(location.line - 1);
  const [first = ""] = lines;
  const indentation = first.search(/\S/);
  // Lines that are indented further belong to the body of a handler.
  let propertyIndentation = Number.POSITIVE_INFINITY;
  for (const [offset, text] of lines.entries()) {
    const start = text.search(/\S/);
    // The call has ended.
    if (offset > 0 && start >= 0 && start <= indentation) break;
    if (start > propertyIndentation) continue;
    if (offset > 0 && start >= 0) propertyIndentation = start;
    if (PROPERTY_NAME.exec(text)?.[1] === name) return { file: location.file, line: location.line + offset };
  }
  return undefined;
}
