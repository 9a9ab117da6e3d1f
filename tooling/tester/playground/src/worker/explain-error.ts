/** Formats errors from the user's code. Our libraries' errors are recognized by their fields. */
import { isInvalidJsonError } from "@gossip-glomers/kv-client";
import { isRpcError } from "@gossip-glomers/protocol";
import { type InvalidArgumentError, isInvalidArgumentError } from "@gossip-glomers/protocol/internal";
import { createStoppedRun, type LineNote, type StoppedRun } from "@gossip-glomers/report/play";
import { findPackageExporting, PACKAGE_NAMES } from "./packages.ts";
import { findSourceLines } from "./stack.ts";

/** These names would mean nothing to a user, so only the message is shown. */
const BUILT_IN_ERROR_NAMES = ["Error", "TypeError", "ReferenceError", "RangeError", "SyntaxError"];

/**
 * Matches the failing expression that JavaScriptCore quotes. It is removed because it would expose the
 * compiler's probes.
 */
const QUOTED_EXPRESSION = /\.? \((?:In|evaluating) '.*\)$/;

/** Describes an error in one line. */
export function describeError(error: unknown): string {
  if (isInvalidArgumentError(error)) return describeInvalidArgument(error);
  if (isInvalidJsonError(error) && error.source === "change" && Number.isNaN(error.received)) {
    return "The new value is NaN. A new key needs a default, as in `(total = 0) =>`";
  }
  const undeclaredName = findUndeclaredName(error);
  if (undeclaredName === "node") return "`node` is only available inside `server`";
  if (undeclaredName !== null) return `${undeclaredName} is not defined`;
  const isBuiltIn = error instanceof Error && BUILT_IN_ERROR_NAMES.includes(error.name);
  const [firstLine = ""] = (isBuiltIn ? error.message : String(error)).split("\n");
  return firstLine.replace(QUOTED_EXPRESSION, "");
}

function describeInvalidArgument({ argument, received }: InvalidArgumentError): string {
  switch (argument) {
    case "definition":
      return "Expected a message type, such as `broadcast.broadcast`. To send, pass (receiver, type, content)";
    case "dest":
      return `The destination must be one name, such as n1; it was ${String(received)}`;
    case "payload":
      return `Send an object such as { message }, not ${Array.isArray(received) ? "a list" : String(received)}`;
  }
}

/** A `ReferenceError` has the variable's name only in its message, which the JavaScript engine writes. */
function findUndeclaredName(error: unknown): string | null {
  if (!(error instanceof ReferenceError)) return null;
  const match =
    /^(\w+) is not defined$/.exec(error.message) ?? /^Can't find variable: (\w+)$/.exec(error.message);
  return match?.[1] ?? null;
}

export function createCodeErrorRun({ line, text }: LineNote): StoppedRun {
  return createStoppedRun(text, `It happened on line ${line}.`, line);
}

/** Explains an error that ended the run, such as one that the module threw while it was loaded. */
export function explainCrash(error: unknown): StoppedRun {
  const undeclaredName = findUndeclaredName(error);
  const packageName = undeclaredName === null ? null : findPackageExporting(undeclaredName);
  const importHint = packageName === null ? "" : `: import it from "${packageName}"`;
  const text = describeError(error) + importHint;
  const [line] = findSourceLines(error);
  return line === undefined ? createStoppedRun(text, "") : createCodeErrorRun({ line, text });
}

export function explainMissingFeature(error: Error): StoppedRun {
  const [line = null] = findSourceLines(error);
  const imports = `You can import ${PACKAGE_NAMES.join(", ")}, node:timers/promises and the random functions of node:crypto.`;
  const because = `${imports} For anything else, click “Download project” and continue in a terminal.`;
  return createStoppedRun(error.message, because, line);
}

export function explainUnhandledRejection(reason: unknown, code: string): StoppedRun {
  if (!isRpcError(reason) || reason.noReply?.reason !== "timeout") {
    const stopped = explainCrash(reason);
    return { ...stopped, headline: `Unhandled rejected promise: ${stopped.headline}` };
  }
  const { requestType, dest } = reason.noReply;
  return createStoppedRun(
    `The “${requestType}” request to ${dest} timed out, and nothing caught the error.`,
    "node.rpc throws if no reply comes, even on a retry. Catch the error, and call your function again from there.",
    // Search the source for the line. A timer rejected the promise, so the stack trace contains no user code.
    findOnlyRpcLine(code),
  );
}

/** Returns the line that calls `node.rpc`, or null unless there is exactly one. */
function findOnlyRpcLine(code: string): number | null {
  const hasCall = code.split("\n").map((text) => text.includes(".rpc("));
  const index = hasCall.indexOf(true);
  return index >= 0 && index === hasCall.lastIndexOf(true) ? index + 1 : null;
}
