/**
 * Validates and generates scripted operations for `defineWorkload` workloads. Used by `--at` and
 * `glomers explore`.
 */

import { type OpSpec, Random } from "@gossip-glomers/simulator/workloads";
import { type Datum, isRecord, printEdn } from "@gossip-glomers/trace";
import { InvalidValue } from "../../options/parsers.ts";
import type { Definition, Message } from "./definition.ts";
import { findKey } from "./model.ts";
import { decodeValue, sketchValue } from "./operation-value.ts";
import { generateOperation, toClientDefinition } from "./requests.ts";

/** @throws {InvalidValue} if the workload has no such operation, or the value has the wrong shape */
export function validateOperation({ name, messages }: Definition, f: string, value: Datum): void {
  const message = messages.get(f);
  if (message === undefined) {
    throw new InvalidValue(
      `Must be an operation of ${name}: ${[...messages.values()].map(sketch).join(", ")}`,
    );
  }
  if (decodeValue(message, "request", value) === null || hasSurplus(message, value)) {
    throw new InvalidValue(`Must have the form ${sketch(message)}, not ${f} ${printEdn(value)}`);
  }
}

/**
 * Whether the value has fields that the request type does not declare. Extra fields are allowed in a history,
 * but indicate a typo in a script.
 */
function hasSurplus({ request, reply }: Message, value: Datum): boolean {
  if (Object.keys(request).length === 0) return value !== null;
  const isMapOfFields = Object.keys({ ...request, ...reply }).length > 1 && isRecord(value);
  return isMapOfFields && Object.keys(value).some((name) => !Object.hasOwn(request, name));
}

function sketch(message: Message): string {
  const hasFields = Object.keys(message.request).length > 0;
  return hasFields ? `${message.type} ${sketchValue(message, message.request)}` : message.type;
}

/** Kept small, because each extra operation multiplies the number of orderings to explore. */
const MAX_PAIRS = 3;
const MAX_DRAWS = 200;

/**
 * Generates a pair of conflicting operations for each request type. To discover the types, we call `generate`
 * repeatedly, as if for a new client. To force conflicts, both operations in a pair share a seed, and all
 * pairs use the same key.
 */
export function listConflictingOperations(definition: Definition, nodeCount: number): readonly string[] {
  const pairs = new Map<string, readonly OpSpec[]>();
  const clients = toClientDefinition(definition);
  let sharedKey: unknown;
  for (let draw = 0; draw < MAX_DRAWS && pairs.size < MAX_PAIRS; draw++) {
    const random = Random.fromSeed(draw);
    const indices = [2 * pairs.size, 2 * pairs.size + 1];
    const pair = indices.map((index) =>
      generateOperation(clients, { random, client: index % nodeCount, index, calls: null }),
    );
    const [first] = pair;
    if (first === undefined || pairs.has(first.f)) continue;
    const key = findOperationKey(definition, first);
    if (pairs.size === 0) sharedKey = key;
    if (key === sharedKey) pairs.set(first.f, pair);
  }
  // Reads come last, where they can observe the effects of the others.
  const isReadOnly = ({ f }: OpSpec): number => Number(definition.messages.get(f)?.isReadOnly);
  const operations = [...pairs.values()].flat().toSorted((a, b) => isReadOnly(a) - isReadOnly(b));
  return operations.map(({ f, value }) => (value === null ? f : `${f} ${printEdn(value)}`));
}

function findOperationKey(definition: Definition, { f, value }: OpSpec): unknown {
  const message = definition.messages.get(f);
  const request = message === undefined ? null : decodeValue(message, "request", value);
  return request === null ? null : findKey(definition, f, request);
}
