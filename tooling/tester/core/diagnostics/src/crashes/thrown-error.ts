/**
 * Describes an error that a node logged: its message, and where it was raised. The node need not have exited.
 */
import {
  bodyField,
  type Run,
  type SendEvent,
  type SourceLocation,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { isFrameAt } from "../evidence/same-location.ts";
import { NODE_MISTAKE, type OwnTraits } from "../finding/traits.ts";
import { listEntries, listUserExceptions } from "../logs/entries.ts";
import { identifyError } from "../logs/logged-errors.ts";
import type { LoggedError } from "../logs/stack-trace.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Keeps a headline within two lines. */
const MAX_ERROR_WORDS = 11;

export function abbreviateLoggedError({ message }: LoggedError): string {
  return firstWords(message, MAX_ERROR_WORDS);
}

interface FrameDescription {
  readonly facts: readonly Phrase[];
  readonly lines: readonly SourceLocation[];
}

/** Names the innermost frame in user code, if there is one. */
export function describeFrame(node: string, error: LoggedError | null): FrameDescription {
  if (error === null || error.frame === null) return { facts: [], lines: [] };
  return { facts: [phrase("raised-at", { node, ...error.frame })], lines: [error.frame] };
}

/** The fields to add to a `FindingCase` when a logged error caused the failure. */
export interface ThrownError extends FrameDescription {
  readonly signature: string;
  readonly traits: OwnTraits | undefined;
}

export function describeThrownError(node: string, error: LoggedError): ThrownError {
  // Blame the node only if the error has a stack frame. A logged error without a frame may be just a timeout.
  const traits = error.frame === null ? undefined : NODE_MISTAKE;
  return { ...describeFrame(node, error), signature: identifyError(error), traits };
}

/**
 * Finds the logged exception behind an error reply. Libraries may catch a handler's exception, log it, and
 * reply with its message.
 */
export function locateErrorReply(run: Run, reply: SendEvent | undefined): ThrownError | undefined {
  const text = reply && bodyField(reply, "text");
  if (reply === undefined || typeof text !== "string" || text === "") return undefined;
  const [firstLine] = text.split("\n");
  const errors = listUserExceptions(listEntries(run, senderOf(reply)));
  const error = errors.find(({ message }) => message.endsWith(`: ${firstLine}`));
  return error?.frame ? describeThrownError(senderOf(reply), error) : undefined;
}

/** Says that the uncaught error came from the RPC `call`. */
export function describeFailedCall(call: SendEvent, frame: SourceLocation | null): Phrase {
  // Omit the line if the previous sentence already named it.
  const source = isFrameAt(frame, call.source) ? undefined : call.source;
  return phrase("call-error-uncaught", { type: typeOf(call), callee: call.dest, source: source ?? null });
}
