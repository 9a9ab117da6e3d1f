/**
 * Builds what the simulator needs to run a defined workload: the generators, and a client that sends one
 * request per operation.
 */

import { message as defineRpc, isRpcError, type Definition as Rpc } from "@gossip-glomers/protocol";
import {
  type Workload as Clients,
  type Completion,
  type Connection,
  eachThread,
  type Generator,
  type Invocation,
  milliseconds,
  type OpSpec,
  unfold,
} from "@gossip-glomers/simulator/workloads";
import { keyword, type Operation, type ReplyContract } from "@gossip-glomers/trace";
import { readCall } from "./calls.ts";
import { ENVELOPE_FIELDS, type Message, type Messages } from "./definition.ts";
import { decodeValue, encodeValue, type Payload } from "./operation-value.ts";
import {
  type CallList,
  type ClientDefinition,
  generateFinalOperations,
  generateOperation,
} from "./requests.ts";
import { findViolation, type Schema, sketchSchema } from "./schema.ts";

/** The same timeout as in lin-kv. It is short so that clients keep sending requests during a partition. */
const MIN_TIMEOUT_MS = 1000;
const TIMEOUT_IN_LATENCIES = 10;

export function createClients(definition: ClientDefinition, latencyMs: number): Clients {
  const { name, messages, final, timeoutMs } = definition;
  const readOnlyTypes = [...messages.values()].filter(({ isReadOnly }) => isReadOnly).map(({ type }) => type);
  return {
    name,
    // Keep a client's address after a timeout. A late reply then still has a valid recipient, and is not a
    // node fault.
    reusableClients: true,
    typeFirst: true,
    errors: { kind: "standard", idempotent: new Set(readOnlyTypes) },
    callTimeout: milliseconds(timeoutMs ?? Math.max(TIMEOUT_IN_LATENCIES * latencyMs, MIN_TIMEOUT_MS)),
    client: (connection) => ({ invoke: (invocation) => invoke(messages, connection, invocation) }),
    generator: () => generateMainPhase(definition),
    ...(final !== null && {
      finalGenerator: ({ concurrency }, history) =>
        followLists(generateFinalOperations(definition, final, history, concurrency)),
    }),
  };
}

async function invoke(
  messages: Messages,
  { call }: Connection,
  { f, value }: Invocation,
): Promise<Completion> {
  const message = messages.get(f);
  const request = message === undefined ? null : decodeValue(message, "request", value);
  if (message === undefined || request === null) {
    throw new TypeError(`${f}: the operation was not validated; this is a bug`);
  }
  try {
    const { body } = await call(toRpc(message), request);
    return { type: "ok", value: encodeValue(message, { ...omitReplyFields(message, request), ...body }) };
  } catch (error) {
    if (!isRpcError(error)) throw error;
    const declared = [...message.errors].find(([, code]) => code === error.code);
    if (declared === undefined) throw error;
    return { type: "fail", error: [keyword(declared[0]), error.text ?? null] };
  }
}

/**
 * Drops request fields that share a name with a reply field, before the caller merges request and reply.
 * Otherwise, if the reply omitted an optional field, the request's value would look like the node's answer.
 */
function omitReplyFields({ reply }: Message, request: Payload): Payload {
  return Object.fromEntries(Object.entries(request).filter(([name]) => !Object.hasOwn(reply, name)));
}

function toRpc({ type, reply }: Message): Rpc<Payload, Payload> {
  const envelope: Schema = { kind: "optional", of: { kind: "json" } };
  const fields = { ...reply, ...Object.fromEntries(ENVELOPE_FIELDS.map((name) => [name, envelope])) };
  return defineRpc(type, { checkReply: (body) => findViolation({ kind: "object", fields }, body) });
}

/** Describes the expected shape of each reply. Diagnostics show this shape next to a malformed reply. */
export function describeReplies(messages: Messages): ReplyContract {
  return new Map(
    [...messages.values()].map((message) => {
      const sketches = Object.entries(message.reply).map(([name, field]) => [
        name,
        { sketch: sketchSchema(field) },
      ]);
      return [message.type, { check: toRpc(message).checkReply, shape: Object.fromEntries(sketches) }];
    }),
  );
}

interface ClientState {
  /** The client's most recent invocation. */
  readonly invocation: Operation;
  readonly calls: CallList | null;
}

interface GeneratorState {
  readonly index: number;
  readonly clients: ReadonlyMap<number, ClientState>;
}

/** Calls `generate` to get a request for each idle client, and tracks every client's past calls. */
function generateMainPhase(definition: ClientDefinition): Generator {
  const initial: GeneratorState = { index: 0, clients: new Map() };
  return unfold(
    initial,
    ({ index, clients }, { random }, thread) => {
      const client = Number(thread);
      const calls = clients.get(client)?.calls ?? null;
      return [generateOperation(definition, { random, client, index, calls }), { index: index + 1, clients }];
    },
    (state, { thread, operation }) => {
      if (thread === "nemesis") return state;
      const next = recordOperation(definition.messages, state.clients.get(thread), operation);
      return { index: state.index, clients: new Map(state.clients).set(thread, next) };
    },
  );
}

function recordOperation(
  messages: Messages,
  client: ClientState | undefined,
  operation: Operation,
): ClientState {
  if (client === undefined || operation.type === "invoke") {
    return { invocation: operation, calls: client?.calls ?? null };
  }
  const last = readCall(messages, client.invocation, operation);
  return { invocation: client.invocation, calls: { last, earlier: client.calls } };
}

/** Lets each client perform the operations of its own list, one after another. */
function followLists(lists: readonly (readonly OpSpec[])[]): Generator {
  return eachThread(
    unfold(0, (position, _, thread) => {
      const operation = lists[Number(thread)]?.[position];
      return operation === undefined ? null : [operation, position + 1];
    }),
  );
}
