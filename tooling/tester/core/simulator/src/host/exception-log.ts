/**
 * Converts an exception reported by our library into log lines and trace data. The lines include only the
 * user's stack frames, so they are the same on every machine and host.
 */

import { isRpcError, type NodeException } from "@gossip-glomers/protocol";
import { describeException } from "@gossip-glomers/protocol/internal";
import { isFailedAssertion, type SourceLocation, type ThrownException } from "@gossip-glomers/trace";
import type { HostEvents } from "./host.ts";

/** Returns a thrown value's stack frames in the user's code, innermost first. */
export type LocateError = (thrown: unknown) => readonly SourceLocation[];

/** Matches Node's stack trace limit. Endless recursion would otherwise log thousands of frames. */
const MAX_FRAMES = 10;

export interface ExceptionLog {
  readonly lines: readonly string[];
  readonly thrown: ThrownException;
}

export function toExceptionLog(exception: NodeException, locateError: LocateError): ExceptionLog {
  const { error } = exception;
  const { request, invalidReply } = exception.origin === "handler" ? exception : {};
  const frames = locateError(error).slice(0, MAX_FRAMES);
  const texts = describeException(exception).split("\n");
  for (const { file, line } of frames) texts.push(`    at ${file}:${line}`);
  const noReply = isRpcError(error) ? error.noReply : undefined;
  const thrown: ThrownException = {
    origin: exception.origin,
    message: readFirstLine(error),
    frames,
    lineCount: texts.length,
    ...(typeof request?.id === "number" && { request: request.id }),
    ...(invalidReply && { invalidReply: { body: invalidReply.body, note: invalidReply.note } }),
    ...(noReply && { timedOutCall: { type: noReply.requestType, dest: noReply.dest } }),
  };
  return { lines: texts.map((text) => `ERROR ${text}`), thrown };
}

export function writeExceptionLog(events: HostEvents, node: string, { lines, thrown }: ExceptionLog): void {
  const [first = "", ...others] = lines;
  events.log(node, first, thrown);
  for (const line of others) events.log(node, line);
}

function readFirstLine(error: unknown): string {
  try {
    const text = String(error);
    if (text === "[object Object]") return String(JSON.stringify(error));
    const line = text.split("\n", 1).join("");
    // Some assertion errors inherit the name "Error", so only their class identifies them.
    const className = String(Object(error).constructor?.name);
    return isFailedAssertion(className) ? line.replace(/^Error\b/, className) : line;
  } catch {
    return "a value that cannot be converted to a string";
  }
}
