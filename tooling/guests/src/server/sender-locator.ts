/**
 * Finds the author's line behind each message of a node on our library.
 *
 * That is the author's innermost frame on the stack. V8 adds the functions that await the running one, so the
 * later requests of `await kv.update(…)` lead to that call, too. A reply is sent when its handler's frame is
 * gone, and gets the line on which the handler begins.
 */
import { readFileSync } from "node:fs";
import { isAbsolute, relative, sep } from "node:path";
import { isExactRecord, parseStack, type SourceLocation } from "@gossip-glomers/history";
import type { Contract, Definition, Message, Node } from "@gossip-glomers/protocol";
import type { SenderLocator } from "@gossip-glomers/simulator";
import type { Envelope } from "@gossip-glomers/simulator/host";
import { toUserPath } from "../files.ts";

/** Enough to get from the host through `protocol` and `kv-client` to the author's code. */
const MAX_FRAMES = 40;

/** Packages and the output of builds. Nobody can fix a line there. */
const FOREIGN_FOLDERS: ReadonlySet<string> = new Set(["..", "node_modules", "dist"]);

/** Matches `read: …`, `read(…) {` and `read,` at the start of a line. */
const PROPERTY_NAME = /^\s*(?:async\s+)?["']?([\w-]+)["']?\s*[:,(]/;

/** Says where the source of a server is. All paths are absolute. */
export interface SourceRoot {
  /** The folder of the author's files. */
  readonly folder: string;
  /** The working directory, from which reports name the files. */
  readonly directory: string;
  /** Files that are the author's wherever they are, such as the sources of a build. */
  readonly otherFiles?: readonly string[];
}

interface Frame {
  readonly path: string;
  readonly location: SourceLocation;
}

export function isAuthorsFile(path: string, folder: string): boolean {
  const segments = relative(folder, path).split(sep);
  return isAbsolute(path) && !segments.some((segment) => FOREIGN_FOLDERS.has(segment));
}

export function isSourceFile(path: string, { folder, otherFiles }: SourceRoot): boolean {
  return isAuthorsFile(path, folder) || otherFiles?.includes(path) === true;
}

/** Call this before the server registers its handlers. */
export function createSenderLocator(node: Node, root: SourceRoot): SenderLocator {
  const handlersByType = new Map<unknown, SourceLocation>();
  /** By the sender and `msg_id` of a request. */
  const handlersByRequest = new Map<string, SourceLocation>();
  /** Most messages share their stack with many others, and parsing one is slow. */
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
    if (!callsByStack.has(stack)) callsByStack.set(stack, findAuthorsFrame(stack, root));
    return callsByStack.get(stack)?.location ?? handlersByRequest.get(`${dest} ${body.in_reply_to}`);
  }

  return { noteDelivery, locateSender };
}

/** After each call of a method by the author's code, passes that call and its first argument to `observe`. */
function observeCalls(
  node: Node,
  method: "on" | "serve",
  root: SourceRoot,
  observe: (call: Frame, argument: never) => void,
): void {
  const original = node[method];
  const observed = (argument: never, ...rest: readonly unknown[]): void => {
    Reflect.apply(original, node, [argument, ...rest]);
    // During a node's setup, the test that awaits `simulate` is on the stack, too.
    const [synchronousStack = ""] = captureStack(observed).split("    at async ");
    const call = findAuthorsFrame(synchronousStack, root);
    if (call !== undefined) observe(call, argument);
  };
  Reflect.set(node, method, observed);
}

/** Returns the callers of `callee` as text, because test runners apply their source maps only to the text. */
function captureStack(callee: CallableFunction): string {
  const { stackTraceLimit } = Error;
  const holder: { stack?: string } = {};
  Error.stackTraceLimit = MAX_FRAMES;
  Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return holder.stack ?? "";
}

function findAuthorsFrame(stack: string, root: SourceRoot): Frame | undefined {
  for (const { file: path, line } of parseStack(stack)) {
    if (isSourceFile(path, root)) return { path, location: { file: toUserPath(path, root.directory), line } };
  }
  return undefined;
}

/** Finds a handler in the object that a call of `serve` passes. A function cannot tell where it was written. */
function findProperty({ path, location }: Frame, name: string): SourceLocation | undefined {
  const lines = readLines(path).slice(location.line - 1);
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

function readLines(path: string): readonly string[] {
  try {
    return readFileSync(path, "utf8").split("\n");
  } catch {
    // A source map may name a file that does not exist.
    return [];
  }
}
