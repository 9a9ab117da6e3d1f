/** Turns the operations of a history into calls, which is how a workload's code sees them. */
import { freezeDeeply, MalformedOperationError, readErrorName } from "@gossip-glomers/checkers";
import { type Operation, pairCalls } from "@gossip-glomers/trace";
import type { Message, Messages } from "./definition.ts";
import { decodeValue, type Payload, sketchValue } from "./operation-value.ts";

/** An untyped version of `Call` in `api.ts`. The fields are documented there. */
export interface Call {
  readonly type: string;
  readonly request: Payload;
  readonly outcome: "ok" | "fail" | "info";
  readonly reply: Payload | undefined;
  readonly error: string | undefined;
  readonly process: number;
  readonly start: number;
  readonly end: number;
  readonly startedAtMs: number;
  readonly endedAtMs: number;
  readonly isFinal: boolean;
}

const NANOSECONDS_PER_MS = 1e6;

/**
 * Returns the calls in the order of their invocations.
 *
 * @throws {MalformedOperationError} if an operation does not match the workload's message definitions
 */
export function readCalls(messages: Messages, history: readonly Operation[]): readonly Call[] {
  return pairCalls(history).map(({ invocation, completion }) => readCall(messages, invocation, completion));
}

/** @param completion - null if the operation never completed */
export function readCall(messages: Messages, invocation: Operation, completion: Operation | null): Call {
  const message = messages.get(invocation.f);
  if (message === undefined) {
    throw new MalformedOperationError(invocation, `that of ${[...messages.keys()].join(", ")}`);
  }
  const known = completion?.type === "ok" || completion?.type === "fail" ? completion : null;
  const isOk = known?.type === "ok";
  const definiteOutcome = isOk ? "ok" : "fail";
  return freezeDeeply({
    type: message.type,
    request: readPayload(message, "request", invocation),
    outcome: known === null ? "info" : definiteOutcome,
    reply: isOk ? readPayload(message, "reply", known) : undefined,
    error: known === null ? undefined : findDeclaredError(message, known),
    process: Number(invocation.process),
    start: invocation.index,
    end: known?.index ?? Number.POSITIVE_INFINITY,
    startedAtMs: invocation.time / NANOSECONDS_PER_MS,
    endedAtMs: (known?.time ?? Number.POSITIVE_INFINITY) / NANOSECONDS_PER_MS,
    isFinal: invocation.final === true,
  });
}

function readPayload(message: Message, side: "request" | "reply", operation: Operation): Payload {
  const payload = decodeValue(message, side, operation.value);
  if (payload !== null) return payload;
  const fields = side === "request" ? message.request : { ...message.request, ...message.reply };
  throw new MalformedOperationError(operation, sketchValue(message, fields));
}

/** Returns a failed operation's error name, or undefined if `errors` does not declare that name. */
export function findDeclaredError(
  { errors }: { readonly errors: { has(name: string): boolean } },
  completion: Operation,
): string | undefined {
  const name = completion.type === "fail" ? readErrorName(completion) : undefined;
  return name !== undefined && errors.has(name) ? name : undefined;
}
