/** The operations on registers in a raw trace, with keys and values as the strings that claims have. */
import { type Datum, isVector } from "@gossip-glomers/history";
import type { OperationEffect, OperationSummary } from "../../../src/linearizability/claims.ts";
import { getOperation, listOperations, mayHaveExecuted, type RawOperation } from "../raw-operations.ts";
import {
  type Citing,
  cachePerTrace,
  mapRoles,
  type RawMessage,
  type RawTrace,
  toJson,
} from "../raw-trace.ts";

export interface RawCall extends RawOperation, OperationEffect {
  readonly key: string;
  readonly isOk: boolean;
}

export const listCalls: (raw: RawTrace) => readonly RawCall[] = cachePerTrace((raw) =>
  listOperations(raw).map(toCall),
);

/** Returns the call that a client's request belongs to. */
export function getCall(raw: RawTrace, request: RawMessage): RawCall {
  return toCall(getOperation(raw, request));
}

/** Names the calls whose requests a claim cites, in their order. */
export function citedCalls<Role extends string>(
  raw: RawTrace,
  claim: Citing,
  ...roles: readonly Role[]
): Record<Role, RawCall> {
  const requests = raw.cited(claim, ...roles);
  return mapRoles(roles, (role) => getCall(raw, requests[role]));
}

function toCall(operation: RawOperation): RawCall {
  const isOk = operation.end.type === "ok";
  const { f, value } = isOk ? operation.end : operation.invocation;
  const [key, argument] = isVector(value) ? value : [];
  const call = { ...operation, f, key: print(key), isOk };
  if (f === "read") return { ...call, found: print(argument), written: null };
  if (f === "write") return { ...call, found: null, written: print(argument) };
  const [from, to] = isVector(argument) ? argument : [];
  return { ...call, found: print(from), written: print(to) };
}

function print(value: Datum | undefined): string {
  return value === null || value === undefined ? "nothing" : toJson(value);
}

export function hasEffect(call: RawCall, { f, found, written }: OperationEffect): boolean {
  return call.f === f && call.found === found && call.written === written;
}

export function matchesSummary(
  raw: RawTrace,
  call: RawCall,
  key: string,
  summary: OperationSummary,
): boolean {
  return call.key === key && hasEffect(call, summary) && mayHaveExecuted(raw, call, summary.node);
}

/** The register's value just after a successful operation. */
export function valueAfter({ found, written }: RawCall): string | null {
  return written ?? found;
}

/** The other updates of the same key to `value`, whatever their outcome, that began before `call` ended. */
export function listUpdatesBefore(raw: RawTrace, call: RawCall, value: string | null): readonly RawCall[] {
  return listCalls(raw).filter(
    ({ request, key, written, invoked }) =>
      request !== call.request && key === call.key && written === value && invoked < call.completed,
  );
}

export function hasErrorName({ end }: RawCall, name: string): boolean {
  return end.type === "fail" && toJson(end.error).includes(`"${name}"`);
}
