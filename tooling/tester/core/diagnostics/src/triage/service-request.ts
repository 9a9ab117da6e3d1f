/**
 * Detects malformed requests to services, which the services themselves never report.
 *
 *     n0 → seq-kv   {"type":"compare_and_swap", …}     gets no reply
 *     n0 → seq-kv   {"type":"write","key":1,"val":5}   stores null
 *
 * Requests are checked against the protocol reference. Like the services, the check allows extra fields and
 * values of any type. Libraries rely on this leniency when they use one struct for every request type.
 */

import { type RpcReference, serviceReferences } from "@gossip-glomers/protocol/internal/reference";
import {
  bodyField,
  type ExactRecord,
  groupBy,
  isExactRecord,
  Journal,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { KEY_DOES_NOT_EXIST } from "../evidence/service-calls.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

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

interface MalformedRequest {
  readonly request: SendEvent;
  /** The request that was probably meant. */
  readonly rpc: RpcReference;
  readonly missingFields: readonly string[];
}

/** Returns one finding for each mistake, however many nodes made it. */
export function explainServiceRequests(run: Run): readonly Finding[] {
  const malformed: MalformedRequest[] = [];
  for (const message of run.messages.values()) {
    const mistake = checkRequest(run, message);
    if (mistake !== null) malformed.push(mistake);
  }
  const identify = ({ request, rpc, missingFields }: MalformedRequest) =>
    [request.dest, rpc.type, typeOf(request) === rpc.type, missingFields[0]].join(" ");
  return [...groupBy(malformed, identify).values()].flatMap((repetitions) => {
    const cases = repetitions.slice(0, 1).map((first) => explainRequest(run, first));
    return buildFindings(run, "malformed-request", "warning", cases, {
      omittedCount: repetitions.length - 1,
    });
  });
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
  return rpc.type === type && missingFields.length === 0 ? null : { request, rpc, missingFields };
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
  const reply = Journal.of(run).replyTo(request);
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

function explainRequest(run: Run, malformed: MalformedRequest): FindingCase {
  const { request, rpc, missingFields } = malformed;
  const { dest: service } = request;
  const node = senderOf(request);
  const type = typeOf(request);
  const [name = ""] = missingFields;
  const isTypeKnown = type === rpc.type;
  const headline = isTypeKnown
    ? phrase("service-request-lacks-field", { node, service, type, name })
    : phrase("service-type-unknown", { node, service, type: firstWords(type, 3) });
  const types = (RPCS_BY_SERVICE.get(service) ?? []).map((known) => known.type);
  return buildCase({
    headline,
    advice: [
      isTypeKnown
        ? phrase("advice-service-assumes-null")
        : phrase("advice-service-types", { service, types }),
      phrase("advice-service-reference", { service }),
    ],
    steps: listWitnessSteps(run, { rootCause: request, viewMessage: () => ({ focus: { on: "body" } }) }),
    details: [
      phrase("detail-sent-request", { text: truncateLine(printExactJson(request.body)) }),
      phrase("detail-expected-reply", { text: truncateLine(correctRequest(malformed)) }),
    ],
    // A service does not reply to a request of an unknown type.
    traits: { explainsWait: !isTypeKnown },
    at: request.at,
    node,
  });
}

/** Prints a corrected request with the node's own values. An ellipsis marks a missing or ambiguous value. */
function correctRequest({ request, rpc, missingFields }: MalformedRequest): string {
  const body = readBody(request);
  const unknownFields = listUnknownFields(body);
  const misnamed = missingFields.length === 1 && unknownFields.length === 1 ? unknownFields[0] : undefined;
  const fields = [`"type":"${rpc.type}"`];
  for (const name of ["msg_id", ...rpc.requestFields.map((field) => field.name)]) {
    const isMissing = missingFields.includes(name);
    const value = isMissing && misnamed !== undefined ? body[misnamed] : body[name];
    if (value !== undefined) fields.push(`"${name}":${printExactJson(value)}`);
    else if (isMissing) fields.push(`"${name}":…`);
  }
  return `{${fields.join(",")}}`;
}
