/**
 * Clients' operations on registers, joined with what the trace shows of them.
 *
 * The checker describes each operation by the value that it must find, and the value that it leaves:
 *
 *     operation          expected     written
 *     read of 3          3            undefined
 *     write of 5         undefined    5
 *     cas from 3 to 5    3            5
 *     cas from 3 to 3    3            undefined
 *
 * This folder calls writes and cas *updates*.
 */
import { effectOf, formatValue, type RegisterOp } from "@gossip-glomers/checkers";
import {
  type Call,
  type Datum,
  exchangeOf,
  isVector,
  lazily,
  type Operation,
  pairCalls,
  perRun,
  type Run,
  type SendEvent,
  type TracePosition,
} from "@gossip-glomers/trace";
import { mayCarry } from "../evidence/carriers.ts";
import { findHandling, type Handling, nameHandler } from "../evidence/handling.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { StepMarks } from "../steps/steps.ts";
import type { WitnessOperation } from "../steps/witness-operation.ts";
import type { OperationSummary } from "../wording/phrases/linearizability.ts";

/**
 * `invokedAt` and `completedAt` are positions in the trace, or indices in the history if there is no trace.
 * `completedAt` is infinite unless the operation succeeded.
 */
export interface RegisterCall extends RegisterOp {
  readonly f: string;
  readonly key: Datum;
  /** The value that a write or a cas asked for, even if it failed or changed nothing. Null for a read. */
  readonly newValue: Datum;
  readonly outcome: Operation["type"];
  readonly invocation: Operation;
  /** The completion, or the invocation if the history has no completion. */
  readonly end: Operation;
  readonly request: SendEvent | undefined;
  readonly reply: SendEvent | undefined;
  /**
   * Returns null if the run has no trace. Computed lazily, because tracing forwarded requests is slow and
   * rarely needed.
   */
  readonly findHandling: () => Handling | null;
}

/** The first operation that cannot be linearized, and a minimal set of operations that contradict it. */
export interface Conflict {
  /** All operations on the key, failed ones included. */
  readonly history: readonly RegisterCall[];
  /** The operations that contradict `unlinearizable`, in completion order. */
  readonly partners: readonly RegisterCall[];
  readonly unlinearizable: RegisterCall;
}

/**
 * Lists the run's operations in invocation order. Each operation's value must have the form
 * `[key, argument]`.
 */
export const listRegisterCalls: (run: Run) => readonly RegisterCall[] = perRun((run) => {
  const positions = new Map<number, TracePosition>();
  for (const [position, event] of run.events.entries()) {
    if (event.kind === "op") positions.set(event.op.index, position);
  }
  return pairCalls(run.history).map((call) => toRegisterCall(run, call, positions));
});

function toRegisterCall(
  run: Run,
  { invocation, completion }: Call,
  positions: ReadonlyMap<number, TracePosition>,
): RegisterCall {
  const locate = ({ index }: Operation) => positions.get(index) ?? index;
  const outcome = completion?.type ?? "info";
  const end = completion ?? invocation;
  const { f, value } = outcome === "ok" ? end : invocation;
  const [key = null, argument = null] = isVector(value) ? value : [];
  const effect = effectOf(f, argument);
  const { request, reply } = exchangeOf(run, end.index);
  return {
    f,
    key,
    expected: effect?.expected,
    written: effect?.written,
    newValue: readNewValue(f, argument),
    outcome,
    invocation,
    end,
    invokedAt: locate(invocation),
    completedAt: outcome === "ok" ? locate(end) : Number.POSITIVE_INFINITY,
    request,
    reply,
    findHandling: lazily(() => findHandling(run, end)),
  };
}

function readNewValue(f: string, argument: Datum): Datum {
  if (f === "read") return null;
  return f === "cas" && isVector(argument) ? (argument[1] ?? null) : argument;
}

/** Whether a call is an update that succeeded, or whose outcome is unknown. */
export function mayHaveWritten({ written, outcome }: RegisterCall): boolean {
  return written !== undefined && outcome !== "fail";
}

export function summarizeCall(
  run: Run,
  { f, expected = null, newValue, end }: RegisterCall,
): OperationSummary {
  return {
    node: nameHandler(run, end),
    f,
    found: f === "write" ? null : formatValue(expected),
    written: f === "read" ? null : formatValue(newValue),
  };
}

/**
 * Selects what the diagram shows for a call. If the outcome is unknown, there is no reply, so it shows only
 * the invocation.
 */
export function describeCall(
  { outcome, invocation, end }: RegisterCall,
  reply: StepMarks = {},
): WitnessOperation {
  return { operation: outcome === "info" ? invocation : end, reply };
}

/** Whether any fields of a message equal the update's key and new value, which may be a coincidence. */
export function mayCarryUpdate(message: SendEvent, { key, newValue }: RegisterCall): boolean {
  return mayCarry(message, [key, newValue]);
}

/**
 * Whether a message between nodes contains the update's key and new value. Searches only the fields that may
 * carry client-written values.
 */
export function carriesUpdate(run: Run, message: SendEvent, { key, newValue }: RegisterCall): boolean {
  const flow = ValueFlow.of(run);
  return flow
    .possiblyIn(message)
    .some((written) => written === flow.writtenValues.find(newValue, String(key)));
}
