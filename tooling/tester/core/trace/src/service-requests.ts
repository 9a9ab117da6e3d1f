/**
 * Detects malformed requests to services, which the services themselves never report.
 *
 *     n0 → seq-kv   {"type":"compare_and_swap", …}     gets no reply
 *     n0 → seq-kv   {"type":"write","key":1,"val":5}   stores null
 *
 * Requests are checked against the protocol reference. Like the services, the check allows extra fields and
 * values of any type. Libraries rely on this leniency when they use one struct for every request type.
 *
 * This is a separate entry point, so that the main one does not load the reference.
 */

import { type RpcReference, serviceReferences } from "@gossip-glomers/protocol/internal/reference";
import { type ExactRecord, isExactRecord } from "./exact-json.ts";
import { MessageIndex } from "./model/message-index.ts";
import { bodyField, type Run, typeOf } from "./model/run.ts";
import type { SendEvent } from "./trace/events.ts";

const RPCS_BY_SERVICE: ReadonlyMap<string, readonly RpcReference[]> = new Map(
  Object.entries(serviceReferences).map(([service, { rpcs }]) => [service, rpcs]),
);

const KNOWN_FIELDS: ReadonlySet<string> = new Set([
  "type",
  "msg_id",
  "in_reply_to",
  ...[...RPCS_BY_SERVICE.values()]
    .flat()
    .flatMap(({ requestFields }) => requestFields.map(({ name }) => name)),
]);

const CREATE_FIELD = "create_if_not_exists";

const KEY_DOES_NOT_EXIST = 20;

export interface MalformedRequest {
  readonly request: SendEvent;
  /** The request that was probably meant. */
  readonly rpc: RpcReference;
  readonly missingFields: readonly string[];
  readonly unknownFields: readonly string[];
  /** The request types that the service supports. */
  readonly serviceTypes: readonly string[];
}

export function findMalformedRequests(run: Run): readonly MalformedRequest[] {
  const malformed: MalformedRequest[] = [];
  for (const message of run.messages.values()) {
    const mistake = checkRequest(run, message);
    if (mistake !== null) malformed.push(mistake);
  }
  return malformed;
}

function checkRequest(run: Run, request: SendEvent): MalformedRequest | null {
  const rpcs = RPCS_BY_SERVICE.get(request.dest);
  if (rpcs === undefined) return null;
  const type = typeOf(request);
  // Ignore replies sent to a service. Some nodes reply to the service's own replies, and that is harmless.
  if (type === "error" || type.endsWith("_ok")) return null;
  const body = readBody(request);
  const rpc = rpcs.find((known) => known.type === type) ?? findClosestRpc(rpcs, body);
  if (rpc === undefined) return null;

  const unknownFields = listUnknownFields(body);
  const absent = listRequiredFields(rpc).filter((name) => body[name] === undefined);
  // A cas may omit `from` if it only creates the key, because there is no old value to compare.
  const isCreation = body[CREATE_FIELD] === true && unknownFields.length === 0;
  const missingFields = absent.filter((name) => !(isCreation && name === "from"));
  // Detect a misspelt `create_if_not_exists`: the cas sets an unknown flag instead, and failed because the
  // key did not exist.
  const hasUnknownFlag = unknownFields.some((name) => body[name] === true);
  if (
    rpc.type === "cas" &&
    body[CREATE_FIELD] === undefined &&
    hasUnknownFlag &&
    wasKeyMissing(run, request)
  ) {
    missingFields.push(CREATE_FIELD);
  }
  if (rpc.type === type && missingFields.length === 0) return null;
  return { request, rpc, missingFields, unknownFields, serviceTypes: rpcs.map((known) => known.type) };
}

function readBody({ body }: SendEvent): ExactRecord {
  return isExactRecord(body) ? body : {};
}

function listRequiredFields({ requestFields }: RpcReference): readonly string[] {
  return requestFields.filter(({ isOptional }) => !isOptional).map(({ name }) => name);
}

function listUnknownFields(body: ExactRecord): readonly string[] {
  return Object.keys(body).filter((name) => !KNOWN_FIELDS.has(name));
}

function wasKeyMissing(run: Run, request: SendEvent): boolean {
  const reply = MessageIndex.of(run).replyTo(request);
  return reply !== undefined && bodyField(reply, "code") === KEY_DOES_NOT_EXIST;
}

/**
 * Guesses which RPC the node meant. Each candidate scores a point per required field found in the body. We
 * assume that each unknown field is a misspelling of one missing field. Any unknown or missing fields left
 * over cost points.
 */
function findClosestRpc(rpcs: readonly RpcReference[], body: ExactRecord): RpcReference | undefined {
  const score = (rpc: RpcReference): number => {
    const required = listRequiredFields(rpc);
    const sharedCount = required.filter((name) => body[name] !== undefined).length;
    return sharedCount - Math.abs(required.length - sharedCount - listUnknownFields(body).length) / 2;
  };
  return rpcs.toSorted((a, b) => score(b) - score(a))[0];
}
