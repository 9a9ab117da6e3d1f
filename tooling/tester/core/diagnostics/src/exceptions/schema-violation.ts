/**
 * Checks a reply from the trace against its workload's schema. Returns any violation as structured data.
 *
 *     {"type": "read_ok", "value": [1]}   in broadcast
 *     → the field "messages" is missing, and "value" is extra
 *
 * The validators of the protocol package decide whether a reply is valid. They return only the path of their
 * first violation, which this file classifies.
 */

import type { WorkloadName } from "@gossip-glomers/protocol";
import { workloadContracts } from "@gossip-glomers/protocol/internal";
import {
  bodyField,
  clientRequests,
  ENVELOPE_FIELDS,
  type ExactJson,
  type ExpectedReply,
  isExactList,
  isExactRecord,
  perRun,
  type Run,
  type SendEvent,
  schemaView,
  typeOf,
} from "@gossip-glomers/trace";
import { parseJsonPointer } from "../wording/violations.ts";
import { REPLY_SHAPES, type ReplyShape } from "./reply-shapes.ts";

export type SchemaViolation =
  | { readonly problem: "wrong-type" }
  | { readonly problem: "missing-field" | "extra-field"; readonly field: string }
  /**
   * For `wrong-value`, `value` is the whole field. For `wrong-entry`, it is the collection that contains the
   * entry.
   */
  | { readonly problem: "wrong-value" | "wrong-entry"; readonly field: string; readonly value: ExactJson };

export interface InvalidReply {
  /** The problem that the headline names. */
  readonly violation: SchemaViolation;
  /** The fields that the reply should have. */
  readonly shape: ReplyShape;
  /** The name of an unexpected field in the reply. Set only if `violation` concerns a different field. */
  readonly additionalExtraField?: string;
}

/** Returns null if the reply is valid, or if the trace does not show which schema applies. */
export function findSchemaViolation(run: Run, request: SendEvent, reply: SendEvent): InvalidReply | null {
  const type = typeOf(request);
  // A custom workload supplies its own schemas.
  if (run.replies !== undefined) {
    const expected = run.replies.get(type);
    return expected === undefined ? null : checkReply(expected, type, reply);
  }
  const workloads = inferWorkloads(run);
  const results = workloads.map((workload) => {
    const ownShape = REPLY_SHAPES[workload][type] ?? {};
    const shape = workloads.length === 1 ? ownShape : omitEntries(ownShape);
    return checkReply({ shape, check: findDefinition(workload, type)?.checkReply ?? null }, type, reply);
  });
  // Several workloads can match, for example if the run contains only reads. The reply is valid if any of
  // them accepts it.
  return results.includes(null) ? null : (results[0] ?? null);
}

/**
 * Removes the expected format of collection entries from a shape. Two workloads can accept the same requests
 * but expect different entries in the reply.
 */
function omitEntries(shape: ReplyShape): ReplyShape {
  return Object.fromEntries(Object.entries(shape).map(([field, { sketch }]) => [field, { sketch }]));
}

/**
 * A run does not record its workload, so this function infers the candidates. A workload is a candidate if
 * its contract accepts every client request.
 */
const inferWorkloads = perRun((run: Run): readonly WorkloadName[] => {
  const requests = clientRequests(run).filter(({ request }) => typeOf(request) !== "init");
  return Object.keys(workloadContracts)
    .filter((name): name is WorkloadName => name in REPLY_SHAPES)
    .filter((workload) => requests.every(({ request }) => acceptsRequest(workload, request)));
});

function findDefinition(workload: WorkloadName, type: string) {
  return Object.values(workloadContracts[workload]).find((definition) => definition.type === type);
}

function acceptsRequest(workload: WorkloadName, request: SendEvent): boolean {
  const definition = findDefinition(workload, typeOf(request));
  if (definition === undefined) return false;
  // A definition without a validator accepts every request of its type.
  const violation = definition.checkRequest?.(schemaView(request.body)) ?? null;
  return violation === null;
}

function isExtraField(shape: ReplyShape, field: string): boolean {
  return !ENVELOPE_FIELDS.includes(field) && !Object.hasOwn(shape, field);
}

/**
 * Returns the reply's main violation plus any extra field, or null if the reply is valid. The validator alone
 * reports only the first violation.
 */
function checkReply(expected: ExpectedReply, type: string, reply: SendEvent): InvalidReply | null {
  const invalid = findFirstViolation(expected, type, reply);
  if (invalid === null) return null;
  const { violation, shape } = invalid;
  const fields = isExactRecord(reply.body) ? Object.entries(reply.body) : [];

  if (violation.problem === "missing-field") {
    // An extra field beside a missing one is probably the same field under a wrong name.
    const extra = fields.map(([name]) => name).find((name) => isExtraField(shape, name));
    return extra === undefined ? invalid : { ...invalid, additionalExtraField: extra };
  }
  if (violation.problem === "extra-field") {
    // An extra field is the mildest violation, so report any other violation first.
    const body = Object.fromEntries(fields.filter(([name]) => !isExtraField(shape, name)));
    const remaining = findFirstViolation(expected, type, { ...reply, body });
    return remaining === null ? invalid : { ...remaining, additionalExtraField: violation.field };
  }
  return invalid;
}

function findFirstViolation(
  { shape, check }: ExpectedReply,
  type: string,
  reply: SendEvent,
): InvalidReply | null {
  if (typeOf(reply) !== `${type}_ok`) return { shape, violation: { problem: "wrong-type" } };
  const pointer = check?.(schemaView(reply.body))?.path;
  if (pointer === undefined) return null;

  const [field = "", ...rest] = parseJsonPointer(pointer);
  const value = bodyField(reply, field);
  if (value === undefined) return { shape, violation: { problem: "missing-field", field } };
  if (isExtraField(shape, field)) {
    return { shape, violation: { problem: "extra-field", field } };
  }
  if (rest.length === 0) return { shape, violation: { problem: "wrong-value", field, value } };
  // Show the enclosing collection, because the wrong entry alone tells the user little.
  const collection = rest.slice(0, -1).reduce(getChild, value);
  return { shape, violation: { problem: "wrong-entry", field, value: collection } };
}

function getChild(parent: ExactJson, key: string): ExactJson {
  if (isExactList(parent)) return parent[Number(key)] ?? null;
  return isExactRecord(parent) ? (parent[key] ?? null) : null;
}
