/** Asks a workload's `generate` and `final` for requests, and validates them against its messages. */

import type { OpSpec, Random } from "@gossip-glomers/simulator/workloads";
import type { Operation } from "@gossip-glomers/trace";
import { type Call, readCalls } from "./calls.ts";
import type { Definition, Messages, UncheckedFunction } from "./definition.ts";
import { encodeValue, type Payload } from "./operation-value.ts";
import { type Fields, findViolation, isPlainObject } from "./schema.ts";
import { quote, UserFunction } from "./user-code.ts";

/**
 * A client's calls as a linked list, newest first. Generators are immutable, and a list is cheap to extend.
 */
export interface CallList {
  readonly last: Call;
  readonly earlier: CallList | null;
}

export interface RequestContext {
  readonly random: Random;
  readonly client: number;
  readonly index: number;
  readonly calls: CallList | null;
}

/** A request that matches its message's schema. */
export interface ValidRequest {
  readonly type: string;
  readonly payload: Payload;
}

/** Returns a list of requests for each client. */
type ListFinalRequests = (
  history: readonly Call[],
  clientCount: number,
) => readonly (readonly ValidRequest[])[];

/** The part of a definition that clients need during a run. */
export interface ClientDefinition extends Pick<Definition, "name" | "messages" | "timeoutMs"> {
  readonly generate: (turn: RequestContext) => ValidRequest;
  readonly final: ListFinalRequests | null;
}

export function toClientDefinition(definition: Definition): ClientDefinition {
  const { name, messages, timeoutMs, final } = definition;
  return {
    name,
    messages,
    timeoutMs,
    generate: (turn) => callGenerate(definition, turn),
    final: final && ((history, clientCount) => callFinal(definition, final, history, clientCount)),
  };
}

export function generateOperation({ generate, messages }: ClientDefinition, turn: RequestContext): OpSpec {
  return toOperation(generate(turn), messages);
}

export function generateFinalOperations(
  { messages }: ClientDefinition,
  final: ListFinalRequests,
  operations: readonly Operation[],
  clientCount: number,
): readonly (readonly OpSpec[])[] {
  return final(readCalls(messages, operations), clientCount).map((requests) =>
    requests.map((request) => ({ ...toOperation(request, messages), final: true })),
  );
}

function toOperation({ type, payload }: ValidRequest, messages: Messages): OpSpec {
  const message = messages.get(type);
  if (message === undefined) throw new TypeError(`${type}: the request was not validated; this is a bug`);
  return { f: type, value: encodeValue(message, payload) };
}

/** @throws {WorkloadError} if `generate` fails, is not deterministic, or returns an invalid request */
function callGenerate({ generate, messages, locate }: Definition, turn: RequestContext): ValidRequest {
  const { random, client, index, calls } = turn;
  const caller = new UserFunction(locate, ["generate"]);
  const request = caller.callPure(
    () =>
      generate({
        // Recreate the stream here, so that a repeated call draws the same numbers.
        random: bindRandom(random.split("generate")),
        client,
        index,
        last: calls?.last,
        get calls() {
          return toArray(calls);
        },
      }),
    () => `client ${client}, index ${index} and last ${quote(calls?.last)}`,
  );
  return validateRequest(request, messages, caller);
}

function callFinal(
  { messages, locate }: Definition,
  final: UncheckedFunction,
  history: readonly Call[],
  clientCount: number,
): ReturnType<ListFinalRequests> {
  const caller = new UserFunction(locate, ["final"]);
  return Array.from({ length: clientCount }, (_, client) => {
    const requests = caller.callPure(
      () => final({ client, history: [...history] }),
      () => `client ${client} and a history of ${history.length} calls`,
    );
    if (!Array.isArray(requests))
      throw caller.mistake(`must return a list of requests, not ${quote(requests)}`);
    return requests.map((request) => validateRequest(request, messages, caller));
  });
}

/** Exposes only the documented methods of `random`. The methods are bound, so users can destructure them. */
function bindRandom(random: Random): Pick<Random, "integer" | "float" | "choice" | "shuffle"> {
  return {
    integer: (bound) => random.integer(bound),
    float: () => random.float(),
    choice: (items) => random.choice(items),
    shuffle: (items) => random.shuffle(items),
  };
}

function toArray(calls: CallList | null): readonly Call[] {
  const newestFirst: Call[] = [];
  for (let rest = calls; rest !== null; rest = rest.earlier) newestFirst.push(rest.last);
  return newestFirst.reverse();
}

function validateRequest(request: unknown, messages: Messages, caller: UserFunction): ValidRequest {
  const { type, ...payload } = isPlainObject(request) ? request : {};
  const message = typeof type === "string" ? messages.get(type) : undefined;
  if (message === undefined) {
    const types = [...messages.keys()].join(", ");
    throw caller.mistake(`returned ${quote(request)}, but a request needs a type, one of ${types}`);
  }
  assertFits(message.request, payload, (violation) =>
    caller.mistake(`returned ${quote(request)}, which breaks messages.${type}.request: ${violation}`),
  );
  return { type: message.type, payload };
}

function assertFits(
  fields: Fields,
  payload: unknown,
  createError: (violation: string) => Error,
): asserts payload is Payload {
  const violation = findViolation({ kind: "object", fields }, payload);
  if (violation !== null) throw createError(`${violation.path.slice(1)} ${violation.message}`);
}
