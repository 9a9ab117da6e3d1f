/** Asks a workload's `generate` and `final` for requests, and validates them against its messages. */
import type { Operation } from "@gossip-glomers/history";
import type { OpSpec, Random } from "@gossip-glomers/simulator/workloads";
import { type Call, readCalls } from "./calls.ts";
import type { Definition, Messages, UncheckedFunction } from "./definition.ts";
import { encodeValue, type Payload } from "./operation-value.ts";
import { type Fields, findViolation, isPlainObject } from "./schema.ts";
import { quote, UserFunction } from "./user-code.ts";

/** A client's calls as a linked list, newest first. Generators are immutable, and a list is cheap to extend. */
export interface CallList {
  readonly last: Call;
  readonly earlier: CallList | null;
}

export interface Turn {
  readonly random: Random;
  readonly client: number;
  readonly index: number;
  readonly calls: CallList | null;
}

/** @throws {WorkloadError} if `generate` fails, is not deterministic, or returns an invalid request */
export function generateOperation({ generate, messages, locate }: Definition, turn: Turn): OpSpec {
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
  return toOperation(request, messages, caller);
}

export function generateFinalOperations(
  { messages, locate }: Definition,
  final: UncheckedFunction,
  operations: readonly Operation[],
  clientCount: number,
): readonly (readonly OpSpec[])[] {
  const caller = new UserFunction(locate, ["final"]);
  const history = readCalls(messages, operations);
  return Array.from({ length: clientCount }, (_, client) => {
    const requests = caller.callPure(
      () => final({ client, history: [...history] }),
      () => `client ${client} and a history of ${history.length} calls`,
    );
    if (!Array.isArray(requests))
      throw caller.mistake(`must return a list of requests, not ${quote(requests)}`);
    return requests.map((request) => ({ ...toOperation(request, messages, caller), final: true }));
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

function toOperation(request: unknown, messages: Messages, caller: UserFunction): OpSpec {
  const { type, ...payload } = isPlainObject(request) ? request : {};
  const message = typeof type === "string" ? messages.get(type) : undefined;
  if (message === undefined) {
    const types = [...messages.keys()].join(", ");
    throw caller.mistake(`returned ${quote(request)}, but a request needs a type, one of ${types}`);
  }
  assertFits(message.request, payload, (violation) =>
    caller.mistake(`returned ${quote(request)}, which breaks messages.${type}.request: ${violation}`),
  );
  return { f: message.type, value: encodeValue(message, payload) };
}

function assertFits(
  fields: Fields,
  payload: unknown,
  createError: (violation: string) => Error,
): asserts payload is Payload {
  const violation = findViolation({ kind: "object", fields }, payload);
  if (violation !== null) throw createError(`${violation.path.slice(1)} ${violation.message}`);
}
